/**
 * Cancels a run that has failed (docs/internals/runs.md#families-and-handlers). The run's record is in the
 * history, and its failure handler gets the same state that a retry would start from.
 */
import { problemOf } from '@stormglass/contract';
import {
  allLevels,
  cancellationAfter,
  type Failure,
  handlerValuesOf,
  type InvocationId,
  withCanceller,
} from '@stormglass/core';
import {
  EMPTY_REQUEST_LOG,
  listOfRequests,
  resultsOfCalls,
  withRemedyOfEnd,
} from '@stormglass/runtime';
import * as z from 'zod';
import type { Catalog } from '../catalog/catalog.ts';
import { jsonOrNothing } from '../effects/traced-run.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import { keySourceOf, type RunRecord } from '../protocol/run-record.ts';
import type { PastRun } from '../protocol/run-topics.ts';
import type { InvocationService } from '../runs/invocation-service.ts';
import { KeyedAccount } from '../runs/keyed-account.ts';
import { withCredentials } from './rerun.ts';

interface Dependencies {
  readonly cluster: Pick<ControlCluster, 'client' | 'space'>;
  readonly catalog: Catalog;
  readonly invocations: InvocationService;
  readonly runs: {
    readonly find: (id: InvocationId) => Promise<RunRecord | undefined>;
    readonly findPast: (id: InvocationId) => Promise<PastRun | null>;
    readonly mayLackRequests: (run: RunRecord) => Promise<boolean>;
  };
}

const firstFailure = z.object({ detail: z.string(), hasCommitted: z.literal(true).optional() });

const NOT_KEPT: Failure = {
  type: 'result-not-kept',
  detail:
    'The history lacks the arguments, the results or the requests that its "onFailure" ' +
    'handler would receive.',
};

function cancellationOf({ output }: RunRecord): Failure {
  const first = firstFailure.safeParse(jsonOrNothing(output.join(''))).data;
  return cancellationAfter(first ?? { detail: '' });
}

/** The record of a failed run, as it is shown after its cancellation. */
export const asCancelled = (run: RunRecord, handledBy: InvocationId | undefined): RunRecord => ({
  ...run,
  status: 'cancelled',
  output: [JSON.stringify(problemOf(cancellationOf(run)))],
  related: handledBy === undefined ? run.related : { ...run.related, handledBy },
});

/** Whether the run has failed, and is neither retried nor handled. */
export const isUnsettled = ({ status, retriedBy, related }: RunRecord): boolean =>
  status === 'failed' && (retriedBy ?? related?.handledBy) === undefined;

/** Uses the handler of the newest version, because a retry would also run that version. */
function onFailureOf(catalog: Catalog, run: RunRecord, past: PastRun) {
  if (run.isDryRun === true || run.related?.handles !== undefined) return undefined;
  const target = catalog.targetOf(run.program);
  return target === undefined ? past.dags?.[0]?.onFailure : catalog.onFailureOf(target);
}

/** Holds the run's lock until the cancellation is durable, so that no retry can start in between. */
export async function cancelFailed(
  { cluster, catalog, invocations, runs }: Dependencies,
  id: InvocationId,
  caller: InvocationId | undefined,
): Promise<Failure | undefined> {
  const { table, store, handlers, concerns } = invocations.accepted;
  const [run, found] = [await runs.find(id), await runs.findPast(id)];
  const past = found && withCredentials(found, invocations.masking.unseal);
  const settled: Failure = { type: 'already-handled', detail: 'It has been retried or handled.' };
  if (run === undefined || past === null || !isUnsettled(run)) return settled;
  const onFailure = onFailureOf(catalog, run, past);
  const given = past.kind === 'function' ? new Map() : past.given;
  const values =
    onFailure &&
    handlerValuesOf(onFailure, {
      invocation: id,
      failure: withCanceller(cancellationOf(run), caller),
      arguments: past.arguments || '{}',
      results: resultsOfCalls(given ?? new Map()),
      requests: listOfRequests(past.requestLog ?? EMPTY_REQUEST_LOG, keySourceOf(run)),
    });
  // A handler that finds no results would assume that there is nothing to undo, so refuse if any are missing.
  const lacksRequests =
    catalog.takesRequests(onFailure) &&
    (past.requestLog === undefined || (await runs.mayLackRequests(run)));
  if (values && (given === undefined || lacksRequests || run.lacksArguments === true))
    return NOT_KEPT;
  const consistency = allLevels.find((level) => level === run.consistency) ?? 'lww';
  const handling = onFailure && values && { failed: id, onFailure, values, consistency, depth: 1 };
  const isTakenOn =
    run.isDryRun === true || (handling !== undefined && catalog.takesRequests(onFailure));
  const end = { attempts: 0, hasFailed: true, receipts: [] };
  const open = isTakenOn ? [] : new KeyedAccount(cluster, past.keyedRequests, [], end).openMarks();
  const marks = withRemedyOfEnd(open, { hasHandler: handling !== undefined });
  return table.withRun(id, async () => {
    if ((await store.retries.sequelOf(id)) !== undefined) return settled;
    // Save the concerns first, so that a crash cannot remove the run from *To do* without recording them.
    if (marks.length > 0) await concerns.noteMarks(id, { marks }, true);
    await handlers.acceptWith(handling, (handler) => store.retries.entriesOfCancelled(id, handler));
    return undefined;
  });
}
