/**
 * Retries the newest run of a family (docs/internals/runs.md#families-and-handlers). Any machine binds
 * the request, and the controller decides whether it starts a run.
 */
import { fail, type Failure, type InvocationId, type Result, succeed } from '@stormglass/core';
import { failureOfRefusal, type RequestIdentity } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { HistoryPort } from '../ports/run-history.ts';
import { unlessAborted } from '../ports/within.ts';
import { hasRunEnded } from '../protocol/run-record.ts';
import { RETRY_RUN, type RetryAnswer, type RetryRequest } from '../protocol/run-topics.ts';
import { type BoundRequest, withFreshSession } from '../runs/bound-request.ts';
import type { InvocationService } from '../runs/invocation-service.ts';
import { retryIdOf } from '../runs/retry-links.ts';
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
  detail: 'It was cancelled after it had failed, which has ended its family. Start a new run.',
};

export const forgottenRetry = (id: InvocationId): Failure => ({
  type: 'invocation-not-found',
  detail: `The run has been retried as ${id}, which is no longer known here.`,
});

export class Retries {
  readonly #deps: RetriesDependencies;
  /** Set in a cluster, whose machines outlive their term. */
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

  async #decide({
    newest,
    bound,
    identity,
    isAsync,
    actor,
  }: RetryRequest): Promise<Result<RetryAnswer>> {
    if (bound === undefined) return this.#answerOf(newest, identity, isAsync);
    const { name } = (await this.#deps.runs.find(newest)) ?? {};
    const started = await this.#start(newest, await this.#withOrigin({ ...bound, name }), {
      identity,
      isAsync,
      actor,
    });
    return started?.submitted ?? this.#answerOf(retryIdOf(newest), identity, isAsync);
  }

  /** The failure triggers take a retry as they take the first run of its family. */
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
   * `undefined` if another request has been first. The failed run's turn lasts until its retry is durable.
   */
  #start(
    failed: InvocationId,
    bound: BoundRequest,
    { identity, isAsync, actor }: Pick<RetryRequest, 'identity' | 'isAsync' | 'actor'>,
  ) {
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
      const submitted = invocations.submit(succeed(request), identity, isAsync, {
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
    // The request that has started the run gets its first answer, which the history may have masked.
    const first = identity && (await invocations.submit(fail(forgotten), identity, false));
    const isNew = first === undefined || (!first.ok && first.failure === forgotten);
    return isNew ? succeed({ status: 'joined', run }) : first;
  }

  /** A link goes once neither of its runs can be found, and no wait of the family can be resumed. */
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
