/**
 * Finds the warnings for saving DAGs, both about those DAGs and about the nodes of other DAGs that run them.
 */
import type { DagWarning } from '@stormglass/contract';
import {
  dagsCalledBy,
  edgeWarningsOf,
  type FunctionDefinition,
  ineffectiveOfDag,
  signaturesOf,
  subDagTraitsOf,
  subDagWarningsOf,
  timeoutWarningsOf,
  withSubDags,
} from '@stormglass/core';
import type { ControlPorts } from '../ports/ports.ts';
import { mapInSlices } from '../service/map-in-slices.ts';
import type { DagDraft, FunctionDraft } from './drafts.ts';
import { warningsOfErrorTypes } from './error-types.ts';
import { invokes } from './invoked-names.ts';
import { warningsOfCall, warningsOfNode } from './setting-warnings.ts';

const WARNINGS_PER_DAG_MAX = 50;

interface Saving {
  /** Valid DAGs. */
  readonly saved: readonly DagDraft[];
  /** All DAGs that remain in the space. A DAG in `saved` overrides the entry of the same name. */
  readonly present: readonly DagDraft[];
  readonly functionOf: (name: string) => FunctionDefinition | undefined;
  /** The functions that may invoke a saved DAG, unless they get warnings of their own. */
  readonly callers?: readonly FunctionDraft[];
}

const unusedSettingsOf = (...at: Parameters<typeof warningsOfNode>) =>
  warningsOfNode(...at).map((detail) => ({ node: at[1].id, detail }));

export async function findDagWarnings(
  turns: ControlPorts['turns'],
  { saved, present, functionOf, callers = [] }: Saving,
): Promise<DagWarning[]> {
  const all = new Map([...present, ...saved].map((dag) => [dag.name, dag]));
  const dagOf = (name: string): DagDraft | undefined => all.get(name);
  const signatureOf = signaturesOf(functionOf, dagOf);
  const names = new Set(saved.map(({ name }) => name));
  const reached = new Set(names);
  for (const [name, dag] of withSubDags(all.keys(), dagOf))
    if (dagsCalledBy(dag).some((inner) => reached.has(inner))) reached.add(name);
  const concerned = [...reached].flatMap((name) => dagOf(name) ?? []);
  const isAsked = (outer: DagDraft, inner: string): boolean =>
    names.has(outer.name) || reached.has(inner);
  const asked = new Set(
    concerned.flatMap((dag) => dagsCalledBy(dag).filter((inner) => isAsked(dag, inner))),
  );
  const traits = new Map(
    await mapInSlices(
      turns,
      [...asked].flatMap((name) => dagOf(name) ?? []),
      (dag) => [dag.name, subDagTraitsOf(dag, signatureOf, dagOf)] as const,
    ),
  );
  const ofSettings = (dag: DagDraft): string[] =>
    (dag.limits === undefined || functionOf(dag.name) !== undefined ? [] : callers)
      .filter((one) => invokes(one, dag.name))
      .flatMap((one) => warningsOfCall(one.name, dag));
  const lists = await mapInSlices(turns, concerned, (dag) => {
    const ofEdges = names.has(dag.name) ? edgeWarningsOf(dag, signatureOf) : [];
    const found = [
      ...(names.has(dag.name) ? [...ineffectiveOfDag(dag), ...warningsOfErrorTypes(dag)] : []),
      ...ofEdges.map((edge) => ({ ...edge, isOfEdges: true })),
      ...(names.has(dag.name) ? timeoutWarningsOf(dag, dagOf) : []),
      ...(names.has(dag.name) ? ofSettings(dag) : []).map((detail) => ({ detail })),
      ...subDagWarningsOf(dag, (inner) => (isAsked(dag, inner) ? traits.get(inner) : undefined)),
      ...dag.nodes.flatMap((node) => {
        if (node.dag !== undefined)
          return isAsked(dag, node.dag) ? unusedSettingsOf(dag, node, dagOf(node.dag)) : [];
        return node.function !== undefined && names.has(dag.name)
          ? unusedSettingsOf(dag, node, functionOf(node.function))
          : [];
      }),
    ];
    const more = found.length - WARNINGS_PER_DAG_MAX;
    return [
      ...found.slice(0, WARNINGS_PER_DAG_MAX),
      ...(more > 0 ? [{ detail: `There are ${more} more warnings.` }] : []),
    ].map((one) => ({ dag: dag.name, ...one }));
  });
  return lists.flat();
}
