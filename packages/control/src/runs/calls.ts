/**
 * Runs synchronous calls, whose caller waits for the result and receives any fault. Nothing is saved for them
 * here.
 */
import { fail, InFlightMap, type InvocationId, type Result, succeed } from '@stormglass/core';
import {
  type InvocationAnswer,
  isOpenTimeOut,
  isPlatformFault,
  type RequestIdentity,
  withRemedyOfEnd,
} from '@stormglass/runtime';
import type { Unrecorded } from '../ports/masking.ts';
import type { AcceptedRuns, AcceptedRunsDependencies } from './accepted-runs.ts';
import { type BoundRequest, type CallAnswer, forClient, requestOf } from './bound-request.ts';
import {
  type Arrival,
  BUG,
  failedAnswer,
  type FailureOfCall,
  type InvocationRecord,
  withFailureOfCall,
} from './invocation-record.ts';
import { isMarked, withoutMarks } from './concerns.ts';
import { lineOfMark, logLines } from './keyed-account.ts';
import { segmentOf } from './run.ts';
import type { RunRecords } from './run-records.ts';
import { nominalStartOf } from '../protocol/run-record.ts';

export interface CallOptions {
  /** A call whose caller hangs up before it has begun is dropped. */
  readonly onClose?: ((listener: () => void) => () => void) | undefined;
  /** Called when the call has started. */
  readonly onRun?: ((id: InvocationId) => void) | undefined;
  readonly unrecorded?: Unrecorded | undefined;
  readonly failureOf?: FailureOfCall | undefined;
}

/** The state of a request when its caller is answered. A run that has been suspended counts as accepted. */
export type Submission =
  | {
      readonly status: 'accepted';
      readonly invocation: InvocationId;
      /** An earlier request with the same idempotency key has started the run. */
      readonly isReplayed?: true;
    }
  | { readonly status: 'ended' | 'replayed'; readonly answer: CallAnswer };

export const acceptedBefore = (invocation: InvocationId): Submission => ({
  status: 'accepted',
  invocation,
  isReplayed: true,
});

/** @param answer absent if the run continues without its caller */
export function submissionOf(id: InvocationId, answer: InvocationAnswer | undefined): Submission {
  if (answer === undefined) return { status: 'accepted', invocation: id };
  const isOwn = answer.invocation === id;
  if (answer.checkpoint === undefined) return { status: isOwn ? 'ended' : 'replayed', answer };
  return isOwn ? { status: 'accepted', invocation: id } : acceptedBefore(answer.invocation);
}

/**
 * Whether the scheduler had no room for the call. Nine in ten calls may end this way, so no run is recorded.
 */
const isRefusal = (answer: InvocationAnswer): boolean =>
  answer.attempts === 0 && answer.failure?.type === 'overloaded';

export class SynchronousCalls {
  readonly #deps: AcceptedRunsDependencies;
  readonly #records: RunRecords;
  readonly #accepted: AcceptedRuns;
  readonly #pending = new InFlightMap<InvocationId, Promise<InvocationAnswer | undefined>>();
  /** The pending calls that have failed, while their handlers are started. */
  readonly #failed = new Set<InvocationId>();
  /** The pending calls that have inherited requests, and that a duplicate may join. */
  readonly #heirs = new Map<InvocationId, BoundRequest>();

  constructor(deps: AcceptedRunsDependencies, records: RunRecords, accepted: AcceptedRuns) {
    this.#deps = deps;
    this.#records = records;
    this.#accepted = accepted;
  }

  get size(): number {
    return this.#pending.size;
  }

  get ids(): readonly InvocationId[] {
    return [...this.#pending.keys()];
  }

  /** Resolves when the call has ended; `undefined` if it does not run. */
  whenSettled(id: InvocationId): Promise<InvocationAnswer | undefined> | undefined {
    return this.#pending.get(id);
  }

  /** Whether the call runs and has no answer yet, so that it can still become an accepted run. */
  isUnanswered(id: InvocationId): boolean {
    return this.#pending.has(id) && !this.#failed.has(id);
  }

  /** Adds what the pending call has inherited from earlier runs to the request of a duplicate. */
  withInherited(id: InvocationId, duplicate: BoundRequest): BoundRequest {
    const heir = this.#heirs.get(id);
    if (heir === undefined) return duplicate;
    const { firstRun, nominalStartMs, keyedRequests } = heir;
    const related = { ...heir.related, ...duplicate.related };
    return { ...duplicate, firstRun, nominalStartMs, keyedRequests, related };
  }

  /**
   * Runs a call. If `identity` is set, the caller must hold its lock, which is released when the call ends.
   */
  async run(
    request: BoundRequest,
    arrival: Arrival,
    identity: RequestIdentity | undefined,
    { unrecorded, failureOf, onRun, onClose }: CallOptions,
  ): Promise<Result<Submission>> {
    const { cluster, masking } = this.#deps;
    const { id } = arrival;
    if (unrecorded !== undefined) masking.beginRun(id, unrecorded);
    if (identity !== undefined && request.keyedRequests !== undefined) this.#heirs.set(id, request);
    const pending = this.#execute(this.#records.track(request, arrival), request, identity, {
      unrecorded,
      failureOf,
    });
    this.#pending.set(id, pending);
    onRun?.(id);
    const stopListening = onClose?.(() => {
      // Do not abandon the call if a duplicate request was answered with 202 and made it an accepted run.
      if (!this.#accepted.table.isBusy(id)) cluster.gateway.abandon(id);
    });
    const answer = await pending;
    // If an accepted run continues after the call's timeout, leave it to that run to end the masking.
    if (answer === undefined || segmentOf(this.#accepted.table.get(id)) === undefined)
      masking.endRun(id);
    stopListening?.();
    if (answer?.failure !== undefined && isRefusal(answer)) return fail(answer.failure);
    return succeed(submissionOf(id, answer));
  }

  /** Executes the call. An unexpected error becomes the failure `internal`. */
  async #execute(
    record: InvocationRecord,
    request: BoundRequest,
    identity: RequestIdentity | undefined,
    { unrecorded, failureOf }: CallOptions,
  ): Promise<InvocationAnswer | undefined> {
    const { cluster, facts, onBug, onSettled } = this.#deps;
    const { table, dispatch, handlers, concerns } = this.#accepted;
    const { id } = record;
    let answer: InvocationAnswer;
    let handledBy: InvocationId | undefined;
    const release = identity && cluster.client.outbound.retain(id);
    try {
      const requestLog = handlers.requestLogOf(request);
      const logged = requestLog === request.requestLog ? request : { ...request, requestLog };
      const invoked = await cluster.gateway.invokeUnlocked(
        requestOf(this.#deps, id, logged, identity, {
          nominalStartMs: nominalStartOf(record),
          seed: record.seed,
        }),
      );
      if (request.warnings !== undefined && invoked.invocation === id)
        this.#accepted.warnInLog(request.warnings, invoked);
      if (isMarked(invoked)) await concerns.noteMarks(id, invoked, false);
      if (invoked.invocation === id) {
        this.#deps.onAnswered?.(record, invoked, false);
        const noting = concerns.noteLostWork(id, invoked, { isAccepted: false });
        if (noting !== undefined) await noting;
      }
      if (identity !== undefined && release !== undefined) {
        const { records, hasStreamed } = release();
        const {
          type: _type,
          request: _request,
          watched: _watched,
          grounds: _grounds,
          ...unsaved
        } = invoked;
        const { isUnrecorded = false, requestLog: _requestLog, ...reply } = unsaved;
        const isKeyFree = isUnrecorded && request.usesUpKey?.(reply) === false;
        if (isUnrecorded && !isKeyFree && !isPlatformFault(reply.failure))
          await cluster.gateway.recordAnswer(identity, withoutMarks(reply));
        // A duplicate that is answered with 202 turns the call into an accepted run. Wait until that is
        // saved.
        while (table.isBusy(id) && table.get(id) === undefined)
          await table.withRun(id, async () => 0);
        const run = table.get(id);
        const mayContinue =
          run !== undefined && isOpenTimeOut(reply) && reply.invocation === id && !hasStreamed;
        // The run must inherit the call's request records, or it would resend those requests without marking
        // them.
        if (mayContinue && (await facts?.adopt(id, records)) !== false) {
          // Record the answer, because a free key would let a duplicate start a second run beside this one.
          if (isKeyFree) await cluster.gateway.recordAnswer(identity, withoutMarks(reply));
          void this.#accepted.answer(run, reply, 'call-timed-out');
          return forClient(cluster, withFailureOfCall(invoked, failureOf));
        }
        if (run !== undefined) {
          const settled = table.whenSettled(id);
          void this.#accepted.answer(run, reply);
          return await settled;
        }
        cluster.gateway.idempotency.release(identity.key, isKeyFree ? undefined : reply);
      }
      answer = forClient(cluster, withFailureOfCall(invoked, failureOf));
      if (answer.failure !== undefined && answer.invocation === id) {
        this.#failed.add(id);
        handledBy = await handlers.startOfCall(
          { ...request, requestLog: invoked.requestLog },
          answer,
          unrecorded,
        );
        // The handler undoes the requests, so a redelivery has to send them again.
        if (handledBy !== undefined && requestLog !== undefined)
          this.#deps.inherited?.clear(request.related?.deliveryKey);
        const end = { failure: answer.failure, hasHandler: handledBy !== undefined };
        const marks = invoked.openMarks && withRemedyOfEnd(invoked.openMarks, end);
        if (marks !== undefined && handlers.leavesRequests(request, end, false)) {
          if (request.trace) logLines(cluster, id, invoked, marks.map(lineOfMark));
          await concerns.noteMarks(id, { marks }, false);
        }
      }
    } catch (error) {
      onBug(error);
      // Await, because a bug may be thrown before the call is registered as pending, and it must not end
      // before that.
      answer = await Promise.resolve(failedAnswer(record, BUG));
    } finally {
      release?.();
      this.#pending.delete(id);
      this.#failed.delete(id);
      this.#heirs.delete(id);
      dispatch.startQueued();
    }
    if (isRefusal(answer)) {
      this.#records.delete(id);
      return answer;
    }
    const isDuplicate = answer.invocation !== id;
    const own = isDuplicate ? { ...answer, invocation: id } : answer;
    try {
      const ended =
        handledBy === undefined ? record : { ...record, related: { ...record.related, handledBy } };
      onSettled(this.#records.end(ended, own, isDuplicate), false);
    } catch (error) {
      // The invocation has taken effect, so its answer stands.
      onBug(error);
    }
    return answer;
  }
}
