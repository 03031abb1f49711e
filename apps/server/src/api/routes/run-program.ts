/**
 * The graph and the sources that a run ran, from its draft or from the catalog's versions.
 */
import type { InvocationProgram } from '@stormglass/contract';
import type { Catalog, RunRecord } from '@stormglass/control';
import type { Dag, FunctionOf, Parameter } from '@stormglass/core';
import { turns } from '@stormglass/node';
import type { DraftDetails } from './bind-draft.ts';
import { dagDetailOf } from './dags.ts';
import { functionDetailOf } from './functions.ts';

const detailsOf = ({ draft }: RunRecord): DraftDetails =>
  draft === undefined ? { functions: [] } : JSON.parse(draft.details);

export async function loadGraph(
  catalog: Catalog,
  run: RunRecord,
): Promise<Pick<Dag, 'nodes' | 'edges'>> {
  const { program } = run;
  if (program.kind === 'function')
    return { nodes: [{ id: program.name, function: program.name }], edges: [] };
  return detailsOf(run).dag ?? (await catalog.dags.version(program)) ?? { nodes: [], edges: [] };
}

/** The parameters of the functions that a run calls. */
export async function signaturesOfRun({ functions }: Catalog, run: RunRecord): Promise<FunctionOf> {
  const known = new Map<string, { readonly parameters: readonly Parameter[] } | undefined>();
  for (const reference of run.program.functions)
    known.set(reference.name, await functions.version(reference));
  for (const { name, parameters, optional } of detailsOf(run).functions)
    known.set(name, {
      parameters: parameters.map((parameter) => ({
        name: parameter,
        required: !optional.includes(parameter),
      })),
    });
  return (name) => known.get(name);
}

export async function loadSources(
  { dags, functions }: Catalog,
  run: RunRecord,
): Promise<InvocationProgram> {
  const { program } = run;
  const drafted = detailsOf(run);
  const dag = program.kind === 'dag' ? await dags.version(program) : undefined;
  const details: InvocationProgram['functions'] = [];
  for (const reference of program.functions) {
    if (turns.isSliceOver()) await turns.nextTurn();
    const definition = await functions.version(reference);
    const newest = functions.newest(reference);
    const draft = drafted.functions.find(({ name }) => name === reference.name);
    if (draft !== undefined) {
      const published = newest ?? functions.named(draft.name);
      const current = published && { name: published.name, version: published.version };
      details.push({ ...draft, current });
    }
    if (definition === undefined) continue;
    const current = newest && {
      name: newest.name,
      version: newest.version,
      behind: await functions.changes.since(reference.version, newest),
    };
    details.push({
      ...functionDetailOf(definition),
      name: reference.name,
      current,
      isInvoked: reference.isInvoked,
    });
  }
  const subDags: NonNullable<InvocationProgram['subDags']> = [];
  for (const reference of program.subDags) {
    const subDag = await dags.version(reference);
    if (subDag !== undefined) subDags.push({ ...dagDetailOf(subDag), name: reference.name });
  }
  return {
    dag: drafted.dag ?? (dag && { ...dagDetailOf(dag), name: program.name }),
    subDags: subDags.length > 0 ? subDags : undefined,
    functions: details,
  };
}
