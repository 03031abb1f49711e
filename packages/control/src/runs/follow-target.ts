/**
 * Chooses the versions for an accepted run that has not fixed any: the newest, if its arguments and the keys
 * of its requests fit them, and otherwise those that the arguments were bound to.
 */
import { type Dag, fail, type Failure, type Result, succeed } from '@stormglass/core';
import type { BroughtDefinitions } from '@stormglass/runtime';
import { dagOfTarget, fitRetry, hasCallAt, treeOf } from './renamed-nodes.ts';
import type { InvocationTarget } from '../protocol/program.ts';
import type { RunCatalog } from './kept-programs.ts';
import { refit } from './refit.ts';
import type { Run } from './run.ts';
import type { Binding } from './step.ts';

export interface Followed extends Pick<Binding, 'target' | 'program' | 'arguments'> {
  /** The definitions to run in place of the newest. */
  readonly earlier?: BroughtDefinitions;
}

/** `undefined` if the target is deleted, for which the scheduler refuses the run. */
type Outcome = Result<Followed> | undefined;

async function earlierOr(catalog: RunCatalog, run: Run, otherwise: Outcome): Promise<Outcome> {
  const { saved, program } = run;
  // The archive has no drafts, and a dry run must not become one that can be suspended.
  if (saved.request?.definitions !== undefined || saved.isDryRun === true) return otherwise;
  const earlier = await catalog.earlierDefinitionsOf(program, saved.startedAtMs);
  return earlier === undefined ? otherwise : succeed({ target: saved.target, program, earlier });
}

interface Tries {
  /** The paths of the run's own calls that have sent an unsafe request. */
  readonly senders: readonly string[];
  /** The DAGs with which it may have sent, once they are loaded. Those of its record come first. */
  readonly versions?: readonly (readonly Dag[])[];
}

/** Whether a deploy must leave the run's keys as they are. */
const hasKeysInUse = ({ saved }: Run, senders: readonly string[]): boolean =>
  (saved.request?.family ?? senders[0]) !== undefined;

/** A DAG and its sub-DAGs. No function is read, since the archive may have lost a version of one. */
async function dagsOf(
  catalog: RunCatalog,
  { target, program }: Pick<Followed, 'target' | 'program'>,
  drafts: BroughtDefinitions | undefined,
): Promise<Dag[]> {
  const subDags = program.subDags.map(async (reference) => {
    const { name } = reference;
    const dag =
      drafts?.dags.find((one) => one.name === name) ?? (await catalog.dags.version(reference));
    return dag === undefined ? [] : [{ ...dag, name }];
  });
  return [dagOfTarget(target), ...(await Promise.all(subDags)).flat()];
}

/**
 * A run that follows a deploy is not saved for that, so after a crash its record may lack a sender. Then
 * each later version that has the sender counts.
 */
async function versionsThatSent(
  catalog: RunCatalog,
  { program, saved }: Run,
  senders: readonly string[],
): Promise<Required<Tries>['versions']> {
  const { target, request } = saved;
  const recorded = await dagsOf(catalog, { target, program }, request?.definitions);
  const unknown = senders.filter((path) => !hasCallAt(treeOf(recorded), path));
  const versions = [recorded];
  if (unknown.length === 0 || target.kind !== 'dag') return versions;
  for (const reference of [program, ...program.subDags]) {
    const { name } = reference;
    const isDraft = request?.definitions?.dags.some((one) => one.name === name) === true;
    const newest = isDraft ? 0 : (catalog.dags.newest(reference)?.version ?? 0);
    for (let version = reference.version + 1; version < newest; version += 1) {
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
    'A deploy has replaced a node that had committed or sent a request, and the version with that node ' +
    'is not kept. Look at what the run has done before you retry it.',
};

/** `undefined` unless the target may repeat, with new keys, what the run or its family has done. */
function insteadOfRepeating(
  catalog: RunCatalog,
  run: Run,
  target: InvocationTarget,
  { senders, versions }: Required<Tries>,
): Outcome | Promise<Outcome> {
  const { family, given = new Map(), definitions } = run.saved.request ?? {};
  const { nameOf } = catalog;
  const now = { dag: dagOfTarget(target), dagOf: catalog.lookup(definitions).dag, nameOf };
  const [recorded = [], ...later] = versions;
  // A sender that the target has keeps its keys, but one that only a later version had may not.
  const isGone = (path: string): boolean =>
    !hasCallAt(treeOf(recorded), path) && !hasCallAt(now, path);
  const gone = senders.filter(isGone);
  if (gone.some((path) => !later.some((dags) => hasCallAt(treeOf(dags), path))))
    return fail(REPEATS_WORK);
  const repeatsGone = (dags: readonly Dag[]): boolean =>
    !fitRetry({}, { dags: [...dags], senders: gone }, new Map(), now).ok;
  if (later.some(repeatsGone)) return fail(REPEATS_WORK);
  const past = { dags: [...recorded], family, senders: [...senders] };
  if (fitRetry({}, past, given, now).ok) return undefined;
  // The recorded version lacks such a sender, so it may repeat its work too.
  return gone.length > 0 ? fail(REPEATS_WORK) : earlierOr(catalog, run, fail(REPEATS_WORK));
}

/** A promise only if the archive is needed, so that no change of the catalog comes before the run is sent. */
export function follow(catalog: RunCatalog, run: Run, tries: Tries): Outcome | Promise<Outcome> {
  const { request, waiting } = run.saved;
  const drafts = request?.definitions;
  // A draft names its parts as they were called when it was sent.
  const isBrought = drafts !== undefined && run.program.version === 0;
  const target = isBrought ? run.saved.target : catalog.targetOf(run.program);
  const isDelayed = waiting?.startAtMs !== undefined;
  // Deleting a target ends its queue, but what was promised for a later time is kept.
  if (target === undefined) return isDelayed ? earlierOr(catalog, run, undefined) : undefined;
  const program = catalog.programOf(target, drafts);
  if (program.text === run.program.text || request === undefined)
    return succeed({ target, program });
  const find = catalog.lookup(drafts);
  const definition = target.kind === 'dag' ? target.dag : find.function(target.name);
  const fitting = { isByPort: isDelayed, given: request.given };
  const fitted = definition && refit(request.arguments, definition, find, fitting);
  if (fitted?.ok === false) return earlierOr(catalog, run, fail(fitted.failure));
  const { senders, versions } = tries;
  if (versions === undefined && hasKeysInUse(run, senders))
    return versionsThatSent(catalog, run, senders).then((found) =>
      follow(catalog, run, { senders, versions: found }),
    );
  return (
    (versions && insteadOfRepeating(catalog, run, target, { senders, versions })) ??
    succeed({ target, program, arguments: isDelayed ? fitted?.value : undefined })
  );
}

/**
 * The DAGs that an unpinned run takes to its scheduler if its keys are in use. The scheduler would find
 * its DAG by name, and so take a version that was deployed after `follow` had looked.
 */
export function checkedDagsOf(
  catalog: RunCatalog,
  run: Run,
  senders: readonly string[],
  followed: Outcome,
): Promise<BroughtDefinitions> | undefined {
  const { target, request } = run.saved;
  if (followed === undefined || target.kind !== 'dag' || !hasKeysInUse(run, senders))
    return undefined;
  // A run that is sent to its machine once more stays with its record if the newest version does not fit.
  const isNewest = followed.ok && followed.value.earlier === undefined;
  const checked = isNewest ? followed.value : { target, program: run.program };
  const drafts = request?.definitions;
  return dagsOf(catalog, checked, drafts).then((dags) => ({
    dags,
    functions: drafts?.functions ?? [],
  }));
}
