/**
 * Counts the suspended runs that a deploy or a rollback affects, by their function or DAG.
 */
import type { BundleImported } from '@stormglass/contract';
import { isNoteId } from '@stormglass/runtime';
import type { Catalog } from '../catalog/catalog.ts';
import { areEqualDags, areEqualFunctions } from '../catalog/equal-versions.ts';
import { type Lookup, reachOf } from '../catalog/invoked-names.ts';
import type { Definition, Program } from '../protocol/program.ts';
import { LISTED_LENGTH_MAX, type RunRecord } from '../protocol/run-record.ts';
import { type Cohort, digestOfProgram } from '../runs/cohorts.ts';
import { refit } from '../runs/refit.ts';
import type { SuspendedStore } from '../runs/suspended-store.ts';
import { isRecord } from '../service/json-values.ts';
import type { Batch } from './batch-writer.ts';
import { unlessEmpty } from './import-plan.ts';

type Changes = Pick<Batch, 'functions' | 'dags' | 'removed'>;
type Count = NonNullable<BundleImported['waitingRuns']>[number];

const PAGE = 500;

export function lookupAfter(catalog: Catalog, { functions, dags, removed }: Changes): Lookup {
  const after = <Draft extends { readonly name: string }, T>(
    changes: readonly { readonly draft: Draft }[],
    gone: readonly string[] = [],
    named: (name: string) => T | undefined,
  ) => {
    const drafts = new Map(changes.map(({ draft }) => [draft.name, { ...draft, version: 0 }]));
    return (name: string) => drafts.get(name) ?? (gone.includes(name) ? undefined : named(name));
  };
  return {
    function: after(functions, removed?.functions, catalog.functions.named),
    dag: after(dags, removed?.dags, catalog.dags.named),
  };
}

const newestOf = (catalog: Catalog, program: Program): Definition | undefined =>
  catalog.of(program.kind).newest(program) ?? catalog.of(program.kind).named(program.name);

/**
 * Whether the change replaces or deletes a part of the program, or anything that those parts currently run.
 */
function isConcerned(catalog: Catalog, after: Lookup, program: Program): boolean {
  const parts = [
    newestOf(catalog, program),
    ...program.subDags.map((reference) => catalog.dags.newest(reference)),
    ...program.functions.map((reference) => catalog.functions.newest(reference)),
  ];
  return parts.some((part) => {
    if (part === undefined) return false;
    const { dags, functions } = reachOf(part, catalog.lookup());
    return (
      dags.some((dag) => after.dag(dag.name) !== dag) ||
      functions.some((fn) => after.function(fn.name) !== fn)
    );
  });
}

/** Whether the change restores exactly the code that the program has, as a rollback may. */
async function isRestored(catalog: Catalog, after: Lookup, program: Program): Promise<boolean> {
  const target = newestOf(catalog, program);
  const next = target && after[program.kind](target.name);
  if (next === undefined) return false;
  const { dags, functions } = reachOf(next, after);
  const [ownDags, ownFunctions] = await Promise.all([
    Promise.all([program, ...program.subDags].map((one) => catalog.dags.version(one))),
    Promise.all(program.functions.map((reference) => catalog.functions.version(reference))),
  ]);
  return (
    dags.every((dag) => ownDags.some((own) => own?.name === dag.name && areEqualDags(own, dag))) &&
    functions.every((fn) =>
      ownFunctions.some((own) => own?.name === fn.name && areEqualFunctions(own, fn)),
    )
  );
}

const entriesOf = (value: unknown): [string, unknown][] =>
  isRecord(value) ? Object.entries(value) : [];

/** The arguments of a delayed start, by node; `undefined` for any other run. */
async function valuesOfStart(store: SuspendedStore, run: RunRecord) {
  if (!isNoteId(run.id) || (run.waits?.length ?? 0) > 0) return undefined;
  // A listed record has only the beginning of long arguments, so load the full record.
  if (run.arguments.length > LISTED_LENGTH_MAX)
    return (await store.load(run.id))?.request.arguments;
  const args: unknown = JSON.parse(run.arguments || '{}');
  const byNode = entriesOf(run.program.kind === 'dag' ? args : { [run.program.name]: args });
  return new Map(byNode.map(([node, values]) => [node, new Map(entriesOf(values))]));
}

export async function countWaitingRuns(
  { catalog, suspended }: { readonly catalog: Catalog; readonly suspended: SuspendedStore },
  changes: Changes,
): Promise<BundleImported['waitingRuns']> {
  const { functions, dags, removed } = changes;
  const replaces = [...functions, ...dags].some(({ before }) => before !== undefined);
  if (!replaces && (removed?.functions.length ?? 0) + (removed?.dags.length ?? 0) === 0)
    return undefined;
  const after = lookupAfter(catalog, changes);
  const byProgram = new Map<string, boolean>();
  const matches = ({ program }: RunRecord): boolean => {
    const known = byProgram.get(program.text) ?? isConcerned(catalog, after, program);
    byProgram.set(program.text, known);
    return known;
  };
  const samples = await suspended.newestOfEach(() => true);
  const spared = new Set(
    samples.flatMap((run) => (matches(run) ? [] : digestOfProgram(run.program.text))),
  );
  const isOf = ({ digest }: Cohort): boolean => !spared.has(digest);
  const counts = new Map<string, Count>();
  const restored = new Map<string, boolean>();
  for (let before: number | undefined; before !== 0;) {
    const { runs, reached } = await suspended.list({ before, isOf, matches }, PAGE);
    for (const run of runs) {
      const { kind } = run.program;
      const { name } = newestOf(catalog, run.program) ?? run.program;
      const [values, next] = [await valuesOfStart(suspended, run), after[kind](name)];
      const fits = values && next && refit<unknown>(values, next, after, { isByPort: true }).ok;
      const { text } = run.program;
      if (!restored.has(text)) restored.set(text, await isRestored(catalog, after, run.program));
      if (values === undefined && restored.get(text) === true) continue;
      const path = `${kind}s/${name}`;
      const count = counts.get(path) ?? { name: path, suspended: 0, starts: 0, unfitStarts: 0 };
      counts.set(path, count);
      if (values === undefined) count.suspended += 1;
      else count[fits === true ? 'starts' : 'unfitStarts'] += 1;
    }
    before = reached;
  }
  return unlessEmpty([...counts.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1)));
}
