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
  /** The DAGs with which it was accepted, once they are loaded. */
  readonly dags?: readonly Dag[];
}

/** Only the DAGs are read, since the archive may have lost a version of a function. */
async function dagsBefore(catalog: RunCatalog, { program, saved }: Run): Promise<readonly Dag[]> {
  const drafts = saved.request?.definitions?.dags ?? [];
  const subDags = program.subDags.map(async (reference) => {
    const { name } = reference;
    const dag = drafts.find((one) => one.name === name) ?? (await catalog.dags.version(reference));
    return dag === undefined ? [] : [{ ...dag, name }];
  });
  return [dagOfTarget(saved.target), ...(await Promise.all(subDags)).flat()];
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
  { senders, dags }: Required<Tries>,
): Outcome | Promise<Outcome> {
  const { family, given = new Map(), definitions } = run.saved.request ?? {};
  const { nameOf } = catalog;
  const now = { dag: dagOfTarget(target), dagOf: catalog.lookup(definitions).dag, nameOf };
  // A run that follows a deploy is not saved for that, so after a crash its record may lack the sender.
  if (senders.some((path) => !hasCallAt(treeOf(dags), path) && !hasCallAt(now, path)))
    return fail(REPEATS_WORK);
  const fitted = fitRetry({}, { dags: [...dags], family, senders: [...senders] }, given, now);
  return fitted.ok ? undefined : earlierOr(catalog, run, fail(REPEATS_WORK));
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
  const { senders, dags } = tries;
  if (dags === undefined && (request.family ?? senders[0]) !== undefined)
    return dagsBefore(catalog, run).then((found) => follow(catalog, run, { senders, dags: found }));
  return (
    (dags && insteadOfRepeating(catalog, run, target, { senders, dags })) ??
    succeed({ target, program, arguments: isDelayed ? fitted?.value : undefined })
  );
}
