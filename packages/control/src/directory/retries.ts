/**
 * Retries the newest run of a family (docs/internals/runs.md#families-and-handlers). Any machine binds
 * the request, and the controller decides whether it starts a run.
 */
import {
  fail,
  type Failure,
  type InvocationId,
  type Result,
  segmentOfId,
  succeed,
} from '@stormglass/core';
import {
  failureOfRefusal,
  keyAfterFailure,
  type RequestIdentity,
  type StoreEntry,
} from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { HistoryPort } from '../ports/run-history.ts';
import { unlessAborted, within } from '../ports/within.ts';
import { decodeDeliveryKey, hasTakenEvent } from '../protocol/delivery-key.ts';
import { hasRunEnded } from '../protocol/run-record.ts';
import { RETRY_RUN, type RetryAnswer, type RetryRequest } from '../protocol/run-topics.ts';
import { type BoundRequest, withFreshSession } from '../runs/bound-request.ts';
import type { InvocationService, SubmitOptions } from '../runs/invocation-service.ts';
import { retryIdOf } from '../runs/retry-links.ts';
import { sleep } from '../service/repeat.ts';
import type { RunDirectory } from './run-directory.ts';

interface RetriesDependencies {
  readonly cluster: ControlCluster;
  readonly invocations: InvocationService;
  readonly runs: RunDirectory;
  readonly history: HistoryPort;
  readonly isFailureTrigger: (name: string) => boolean;
}

export const NO_CONTROLLER: Failure = {
  type: 'unavailable',
  detail: 'The controller cannot be reached. Try again.',
};

const FAMILY_ENDED: Failure = {
  type: 'already-handled',
  detail: 'It was cancelled after it failed, so it cannot be retried any more. Start a new run.',
};

const supersededBy = (run: InvocationId): Failure => ({
  type: 'already-handled',
  detail:
    `The run ${run} had the same idempotency key, and already did this run's work. No retry ` +
    'was started.',
});

const COMMITTED_ANYWAY: Failure = {
  type: 'already-handled',
  detail: 'It committed, although its caller got a failure. A retry would repeat its work.',
};

const deliveryInProgress = (run: InvocationId): Failure => ({
  type: 'unavailable',
  detail: `The run ${run} has the same idempotency key, and has not ended. Try again when it has.`,
});

/** How long a retry waits for another run that holds the key of its delivery. */
const KEY_WAIT_MS_MAX = 30_000;
/** The poll interval while a key's holder is not a run yet, and so has no end to wait for. */
const KEY_POLL_MS = 10;

type Caller = Pick<RetryRequest, 'identity' | 'isAsync' | 'actor'>;

type SubmitRetry<T> = (
  request: BoundRequest,
  options: SubmitOptions & { readonly id: InvocationId; readonly savedWith: readonly StoreEntry[] },
) => Promise<Result<T>>;

export const forgottenRetry = (id: InvocationId): Failure => ({
  type: 'invocation-not-found',
  detail: `The run has been retried as ${id}, which is no longer known here.`,
});

export class Retries {
  readonly #deps: RetriesDependencies;
  /** Set in a cluster, where a machine keeps running after its term as controller has ended. */
  #term: AbortSignal | undefined;

  constructor(deps: RetriesDependencies) {
    this.#deps = deps;
    const { invocations, history } = deps;
    const { sequels, cancelled } = invocations.accepted.store.retries;
    sequels.retain({
      history,
      keepersOf: (id) => [id, retryIdOf(id)],
      isInUse: (id) => this.#isLinkInUse(id),
      dependents: cancelled,
      signal: invocations.scope.signal,
    });
  }

  /** Answers the other machines until the term ends. */
  serve(term: AbortSignal): void {
    const decide = (request: RetryRequest): Promise<Result<RetryAnswer>> =>
      this.#decide(request).catch((error: unknown) => fail(failureOfRefusal(error)));
    this.#deps.cluster.machines.calls.serve(RETRY_RUN, decide, term);
    this.#term = term;
  }

  async retry(request: RetryRequest): Promise<Result<RetryAnswer>> {
    const { cluster, invocations } = this.#deps;
    if (invocations.accepted.isLeading) {
      const decided = this.#decide(request);
      return this.#term ? unlessAborted(this.#term, decided, () => fail(NO_CONTROLLER)) : decided;
    }
    const controller = cluster.machines.controller();
    const answer =
      controller === undefined
        ? undefined
        : await cluster.machines.calls.call(controller, RETRY_RUN, request);
    return answer ?? fail(NO_CONTROLLER);
  }

  async #decide({ newest, bound, ...caller }: RetryRequest): Promise<Result<RetryAnswer>> {
    const { cluster, invocations, runs } = this.#deps;
    const { identity, isAsync } = caller;
    if (bound === undefined) return this.#answerOf(newest, identity, isAsync);
    const { firstRun = newest, deliveryKey } = bound.related ?? {};
    const family = await invocations.accepted.store.retries.familyFrom(firstRun);
    const started = identity && (await runs.retryRequests.startedBy(identity, family));
    if (started !== undefined)
      return started.ok ? this.#answerOf(started.value, undefined, isAsync) : started;
    const { name } = (await runs.find(newest)) ?? {};
    const retry = await this.#withOrigin({ ...bound, name });
    if (deliveryKey === undefined) return this.#startWithOwnKey(newest, retry, caller);
    // Neither case starts a run. Both get the response of an earlier request.
    const isRepeat =
      family[0] !== newest ||
      (identity && (await cluster.gateway.recall(identity.key))) !== undefined;
    if (isRepeat || (await runs.supersessions.isTakenByOther(deliveryKey)))
      return this.#startWithOwnKey(newest, retry, caller);
    const superseded = await runs.supersessions.find(newest, deliveryKey);
    if (superseded !== undefined) return fail(supersededBy(superseded.by));
    return this.#startWithDeliveryKey(newest, retry, deliveryKey, caller);
  }

  async #startWithOwnKey(
    failed: InvocationId,
    retry: BoundRequest,
    { identity, isAsync, actor }: Caller,
  ): Promise<Result<RetryAnswer>> {
    const started = await this.#start(failed, retry, actor, (request, options) =>
      this.#deps.invocations.submit(succeed(request), identity, isAsync, options),
    );
    return started?.submitted ?? this.#answerOf(retryIdOf(failed), identity, isAsync);
  }

  /**
   * The retry takes the key that the next redelivery would take, so the commit lets only one of them take
   * effect (docs/internals/runs.md#redeliveries).
   */
  async #startWithDeliveryKey(
    failed: InvocationId,
    retry: BoundRequest,
    deliveryKey: string,
    { identity, isAsync, actor }: Caller,
  ): Promise<Result<RetryAnswer>> {
    const { cluster, invocations, runs } = this.#deps;
    const { scope } = invocations;
    const first = decodeDeliveryKey(deliveryKey);
    const deadlineMs = cluster.ports.nowMs() + KEY_WAIT_MS_MAX;
    for (let { key } = first; !scope.signal.aborted;) {
      const shared = { ...first, key };
      const started = await this.#start(failed, retry, actor, (request, options) => {
        const ofRequest = identity ? [runs.retryRequests.entryOf(options.id, identity)] : [];
        const savedWith = [...options.savedWith, ...ofRequest];
        return invocations.submitIfKeyIsFree(request, shared, isAsync, { ...options, savedWith });
      });
      if (started === undefined) return this.#answerOf(retryIdOf(failed), undefined, isAsync);
      const submitted = await started.submitted;
      if (!submitted.ok) return submitted;
      const { value } = submitted;
      if (value.status === 'key-locked') {
        const leftMs = deadlineMs - cluster.ports.nowMs();
        if (leftMs <= 0) return fail(deliveryInProgress(value.holder));
        const ended = invocations.whenSettled(value.holder);
        await (ended ? within(scope.timers, leftMs, ended) : sleep(scope, KEY_POLL_MS));
      } else if (value.status === 'key-recorded') {
        const { answer } = value;
        if (hasTakenEvent(answer)) {
          if (!(await runs.supersessions.isOfFamily(answer, retry.related?.firstRun ?? failed)))
            return fail(supersededBy(segmentOfId(answer.invocation).run));
          // The retry continues from a checkpoint of its own family.
          if (answer.checkpoint === undefined) return fail(COMMITTED_ANYWAY);
        }
        key = keyAfterFailure(first.key, answer.invocation);
      } else return succeed(value);
    }
    return fail(NO_CONTROLLER);
  }

  /** Marks a retry with its origin, so that failure triggers treat it like the first run of its family. */
  async #withOrigin(bound: BoundRequest): Promise<BoundRequest> {
    const { runs, invocations, isFailureTrigger } = this.#deps;
    const { firstRun, handles } = bound.related ?? {};
    const [first, failed] = await Promise.all(
      [firstRun, handles].map(async (id) => (id === undefined ? undefined : runs.find(id))),
    );
    const isOfAlert =
      invocations.accepted.notices.isOfAlert(firstRun) ||
      [first, failed].some((run) => run?.trigger !== undefined && isFailureTrigger(run.trigger));
    if (!isOfAlert && failed === undefined) return bound;
    return { ...bound, note: { handled: failed?.program.id, isOfAlert } };
  }

  /**
   * Starts the retry, holding the failed run's lock until the retry is durable. Resolves to `undefined` if
   * another request started it first.
   */
  #start<T>(
    failed: InvocationId,
    bound: BoundRequest,
    actor: string | undefined,
    submit: SubmitRetry<T>,
  ): Promise<{ readonly submitted: Promise<Result<T>> } | undefined> {
    const { invocations, runs } = this.#deps;
    const { table, store } = invocations.accepted;
    return table.withRun(failed, async () => {
      const sequel = await store.retries.sequelOf(failed);
      if (sequel?.retriedBy !== undefined) return undefined;
      if (sequel !== undefined) return { submitted: Promise.resolve(fail(FAMILY_ENDED)) };
      const kept = await store.ends.unusedValuesOf(failed);
      // The run must see what the callers of `cloud.resume` have committed.
      const hasCaller = kept?.values().some(({ caller }) => caller !== undefined) === true;
      const request = hasCaller ? withFreshSession(bound) : bound;
      const { promise: durable, resolve } = Promise.withResolvers<unknown>();
      const id = retryIdOf(failed);
      const ofActor = actor === undefined ? [] : [runs.actors.entryOfRetry(id, actor)];
      const submitted = submit(request, {
        kept,
        id,
        savedWith: [store.retries.entryOf(failed), ...ofActor],
        onRun: resolve,
      });
      await Promise.race([durable, submitted]);
      return { submitted };
    });
  }

  /** The answer of a retry that another request has started. */
  async #answerOf(
    id: InvocationId,
    identity: RequestIdentity | undefined,
    isAsync: boolean,
  ): Promise<Result<RetryAnswer>> {
    const { invocations, runs } = this.#deps;
    if (!isAsync && !invocations.isHeldUp(id)) await invocations.whenSettled(id);
    const run = await runs.find(id);
    const forgotten = forgottenRetry(id);
    if (run === undefined) return fail(forgotten);
    if (isAsync || !hasRunEnded(run)) return succeed({ status: 'joined', run });
    // If this request started the run, return the original response, because the history's copy may be
    // masked.
    const first = identity && (await invocations.submit(fail(forgotten), identity, false));
    const isNew = first === undefined || (!first.ok && first.failure === forgotten);
    return isNew ? succeed({ status: 'joined', run }) : first;
  }

  /** A link can be deleted once neither of its runs can be found and no wait in the family can be resumed. */
  async #isLinkInUse(id: InvocationId): Promise<boolean> {
    const { invocations, runs } = this.#deps;
    const [newest] = await invocations.accepted.store.retries.familyFrom(id);
    return (
      (await invocations.isUnfinished(newest)) ||
      invocations.find(newest) !== undefined ||
      ((await runs.find(id)) ?? (await runs.find(retryIdOf(id)))) !== undefined
    );
  }
}
