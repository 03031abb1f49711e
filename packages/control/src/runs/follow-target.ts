/**
 * Chooses the versions for an accepted run that has not pinned any. It gets the newest versions if its
 * arguments and the keys of its requests fit them, and otherwise the versions that its arguments were bound
 * to.
 */
import {
  type Dag,
  dagsCalledBy,
  fail,
  type Failure,
  functionsCalledBy,
  type Result,
  succeed,
  withSubDags,
} from '@stormglass/core';
import type { BroughtDefinitions } from '@stormglass/runtime';
import type { Lookup } from '../catalog/invoked-names.ts';
import { dagOfTarget, fitRetry, hasCallAt, type RetryTarget, treeOf } from './renamed-nodes.ts';
import type { InvocationTarget } from '../protocol/program.ts';
import type { RunCatalog } from './kept-programs.ts';
import { refit } from './refit.ts';
import type { Run } from './run.ts';
import type { Binding } from './step.ts';

export interface Followed extends Pick<Binding, 'target' | 'program' | 'arguments'> {
  /** The definitions to run in place of the newest. */
  readonly earlier?: BroughtDefinitions;
  /**
   * The newest definitions, if the run's keys are in use. They are sent with the run, because its scheduler
   * would otherwise look them up by name and might get a version deployed in the meantime.
   */
  readonly checked?: BroughtDefinitions | undefined;
}

/** `undefined` if the target has been deleted, in which case the scheduler refuses the run. */
type Outcome = Result<Followed> | undefined;

interface Tries {
  /** The paths of the run's own calls that have sent an unsafe request. */
  readonly senders: readonly string[];
  /**
   * Once loaded, the DAG versions with which the run may have sent requests. The versions in its record come
   * first.
   */
  readonly versions?: readonly (readonly Dag[])[];
}

/** Whether a deploy must leave the run's keys as they are. */
export const hasKeysInUse = ({ saved }: Run, senders: readonly string[]): boolean =>
  (saved.request?.family ?? senders[0]) !== undefined;

/** Only the DAGs are read, since the archive may have lost a version of a function. */
async function dagsBefore(catalog: RunCatalog, { program, saved }: Run): Promise<readonly Dag[]> {
  const drafts = saved.request?.definitions?.dags ?? [];
  const subDags = program.subDags.map(async (reference) => {
    const { name } = reference;
    const dag =
      drafts.find((draft) => draft.name === name) ?? (await catalog.dags.version(reference));
    return dag === undefined ? [] : [{ ...dag, name }];
  });
  return [dagOfTarget(saved.target), ...(await Promise.all(subDags)).flat()];
}

/**
 * The DAG versions with which the run may have sent requests. A run is not saved when it switches to a new
 * deploy, so after a crash its record may lack a sending node. Every later version that has that node then
 * counts.
 */
async function versionsThatSent(
  catalog: RunCatalog,
  run: Run,
  senders: readonly string[],
): Promise<Required<Tries>['versions']> {
  const { target, request } = run.saved;
  const recorded = await dagsBefore(catalog, run);
  const unknown = senders.filter((path) => !hasCallAt(treeOf(recorded), path));
  const versions = [recorded];
  if (unknown.length === 0 || target.kind !== 'dag') return versions;
  for (const reference of [run.program, ...run.program.subDags]) {
    const { name } = reference;
    const isDraft = request?.definitions?.dags.some((dag) => dag.name === name) === true;
    const newest = isDraft ? 0 : (catalog.dags.newest(reference)?.version ?? 0);
    for (let version = reference.version + 1; version <= newest; version += 1) {
      const later = await catalog.dags.version({ ...reference, version });
      const dags = recorded.map((one) => (later && one.name === name ? { ...later, name } : one));
      if (unknown.some((path) => hasCallAt(treeOf(dags), path))) versions.push(dags);
    }
  }
  return versions;
}

const REPEATS_WORK: Failure = {
  type: 'retry-does-not-fit',
  detail:
    'A deploy replaced a node that had committed or sent a request, and the version with ' +
    'that node is no longer stored. Look at what the run has done before you retry it.',
};

/**
 * Whether the target may repeat the work of a sending node that is in neither the target nor the run's
 * record.
 */
function mayRepeatUnrecorded({ senders, versions = [] }: Tries, target: RetryTarget): boolean {
  const [recorded = [], ...later] = versions;
  const gone = senders.filter(
    (path) => !hasCallAt(treeOf(recorded), path) && !hasCallAt(target, path),
  );
  return (
    gone.some((path) => !later.some((dags) => hasCallAt(treeOf(dags), path))) ||
    later.some((dags) => !fitRetry({}, { dags: [...dags], senders: gone }, new Map(), target).ok)
  );
}

async function earlierOr(
  catalog: RunCatalog,
  run: Run,
  tries: Tries,
  otherwise: Outcome,
): Promise<Outcome> {
  const { saved, program } = run;
  // The archive has no drafts, and a dry run must not become one that can be suspended.
  if (saved.request?.definitions !== undefined || saved.isDryRun === true) return otherwise;
  const recorded = { ...treeOf(tries.versions?.[0] ?? []), nameOf: catalog.nameOf };
  if (mayRepeatUnrecorded(tries, recorded)) return fail(REPEATS_WORK);
  const earlier = await catalog.earlierDefinitionsOf(program, saved.startedAtMs);
  return earlier === undefined ? otherwise : succeed({ target: saved.target, program, earlier });
}

/** Whether the target may repeat, with new keys, what the run or its family has done. */
function mayRepeat(catalog: RunCatalog, run: Run, target: InvocationTarget, tries: Tries): boolean {
  const [recorded] = tries.versions ?? [];
  if (recorded === undefined) return false;
  const { family, given = new Map(), definitions } = run.saved.request ?? {};
  const { nameOf } = catalog;
  const now = { dag: dagOfTarget(target), dagOf: catalog.lookup(definitions).dag, nameOf };
  const past = { dags: [...recorded], family, senders: [...tries.senders] };
  return mayRepeatUnrecorded(tries, now) || !fitRetry({}, past, given, now).ok;
}

/** The DAG with its sub-DAGs and the functions of their nodes. */
function definitionsOf(dag: Dag, find: Lookup): BroughtDefinitions {
  const dags = [dag, ...withSubDags(dagsCalledBy(dag), find.dag).values()];
  const names = [...new Set(dags.flatMap(functionsCalledBy))];
  return { dags, functions: names.flatMap((name) => find.function(name) ?? []) };
}

/**
 * Chooses the versions. Returns a promise only if the archive is needed, so that normally the catalog cannot
 * change before the run is sent.
 */
export function follow(catalog: RunCatalog, run: Run, tries: Tries): Outcome | Promise<Outcome> {
  const { request, waiting } = run.saved;
  const drafts = request?.definitions;
  // A draft uses the names that its parts had when it was sent.
  const isBrought = drafts !== undefined && run.program.version === 0;
  const target = isBrought ? run.saved.target : catalog.targetOf(run.program);
  const program = target && catalog.programOf(target, drafts);
  const isChanged = program?.text !== run.program.text;
  const { senders } = tries;
  const hasKeys = hasKeysInUse(run, senders);
  if (isChanged && hasKeys && tries.versions === undefined)
    return versionsThatSent(catalog, run, senders).then((versions) =>
      follow(catalog, run, { senders, versions }),
    );
  const isDelayed = waiting?.startAtMs !== undefined;
  // Deleting a target drops its queued runs, but a delayed start still runs with its earlier versions.
  if (target === undefined || program === undefined)
    return isDelayed ? earlierOr(catalog, run, tries, undefined) : undefined;
  const find = catalog.lookup(drafts);
  const checked = hasKeys && target.kind === 'dag' ? definitionsOf(target.dag, find) : undefined;
  if (!isChanged || request === undefined) return succeed({ target, program, checked });
  const definition = target.kind === 'dag' ? target.dag : find.function(target.name);
  const fitting = { isByPort: isDelayed, given: request.given };
  const fitted = definition && refit(request.arguments, definition, find, fitting);
  if (fitted?.ok === false) return earlierOr(catalog, run, tries, fail(fitted.failure));
  if (mayRepeat(catalog, run, target, tries))
    return earlierOr(catalog, run, tries, fail(REPEATS_WORK));
  return succeed({ target, program, checked, arguments: isDelayed ? fitted?.value : undefined });
}
