/**
 * Reads the original of a copy from a space or from a lesson.
 */
import { dagBody } from '@stormglass/contract';
import {
  type Catalog,
  draftOf,
  type FunctionDraft,
  idOf,
  notFound,
  type Original,
  reachOf,
  SPACE_BOUNDS,
} from '@stormglass/control';
import {
  type Dag,
  fail,
  handlerNodeOf,
  type OnFailure,
  type Result,
  succeed,
} from '@stormglass/core';
import { installationOf, type Lesson } from '@stormglass/lessons';
import type { FunctionAnalyzer } from '../adapters/functions/function-analyzer.ts';
import { keysOfDag } from './dag-keys.ts';
import type { SpaceServices } from './space-services.ts';

const RECENT_RUNS = 20;

interface OriginalOptions {
  readonly withData?: boolean | undefined;
  /** Adds the callees of `cloud.invoke`, in no order. Not for a copy, which may rename its parts. */
  readonly withInvoked?: boolean;
}

/** The DAG's parts, the handlers that it or they name, and the parts of those. Each DAG follows its own. */
function partsWithHandlers(
  catalog: Catalog,
  dag: Dag,
  withInvoked: boolean,
): ReturnType<Catalog['partsOf']> {
  const nodes = [...dag.nodes];
  for (const seen = new Set<OnFailure>(); ;) {
    const whole = { ...dag, nodes };
    const { dags, functions } = withInvoked
      ? reachOf(whole, catalog.lookup())
      : catalog.partsOf(whole);
    const named = [dag, ...dags, ...functions].flatMap(({ onFailure }) => onFailure ?? []);
    const unseen = named.filter((one) => !seen.has(one));
    if (unseen.length === 0)
      return { dags: dags.filter(({ name }) => name !== dag.name), functions };
    for (const original of unseen) seen.add(original);
    nodes.push(...unseen.map(handlerNodeOf));
  }
}

export async function originalOfDag(
  services: SpaceServices,
  name: string,
  { withData = false, withInvoked = false }: OriginalOptions,
): Promise<Result<Original>> {
  const { catalog, runs, examples } = services;
  const dag = catalog.dags.find(name);
  if (dag === undefined) return fail(notFound('dag', name));
  const { dags: subDags, functions } = partsWithHandlers(catalog, dag, withInvoked);
  const targets = [{ kind: 'dag', ids: [idOf(dag)] }] as const;
  const { runs: recent } = await runs.list({ targets }, RECENT_RUNS);
  // A dry run may be of one node, and then has that node's arguments.
  const newest = recent.find(({ isDryRun }) => isDryRun !== true);
  const sources = functions.flatMap(({ source, files = {} }) => [source, ...Object.values(files)]);
  // A listed run has only the beginning of long arguments.
  const text = (newest && (await runs.find(newest.id)))?.arguments ?? '';
  const inputs: Original['arguments'] =
    text === '' || text.length > SPACE_BOUNDS.bodyBytes
      ? examples.list.find((example) => example.dag === dag.name)?.arguments
      : JSON.parse(text);
  const defaults = [dag, ...subDags].flatMap(({ nodes }) =>
    nodes.map((node) => node.arguments ?? {}),
  );
  const keys = withData
    ? await keysOfDag(services, { recent, sources, inputs, defaults })
    : succeed([]);
  if (!keys.ok) return keys;
  return succeed({ dag, subDags, functions, keys: keys.value, arguments: inputs });
}

export async function originalOfLesson(
  lesson: Lesson,
  analyze: FunctionAnalyzer,
  withData: boolean,
): Promise<Result<Original>> {
  const installation = installationOf(lesson);
  if (installation === undefined)
    return fail({ type: 'dag-not-found', detail: `The lesson ${lesson.id} has no DAG to copy.` });
  const functions: FunctionDraft[] = [];
  for (const { name, source } of installation.functions) {
    const analyzed = await analyze({ name, source, version: 0 });
    if (!analyzed.ok) return analyzed;
    functions.push(analyzed.value.definition);
  }
  const { dag, data } = installation;
  const keys = data.map(({ key, value }) => ({ key, value: JSON.stringify(value) }));
  return succeed({
    dag: draftOf(dag.name, dagBody.parse(dag)),
    subDags: [],
    functions,
    keys: withData ? keys : [],
  });
}
