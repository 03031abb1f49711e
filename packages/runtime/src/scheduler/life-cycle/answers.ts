/**
 * Builds an invocation's answer, with its session token, and sends it to the gateway.
 */
import {
  emptySession,
  encodeSessionToken,
  type Failure,
  hasChanges,
  isDistinct,
  localFailure,
  localName,
  type MachineId,
  markOfSecret,
  responderAmong,
  type Session,
  sessionTokenSteps,
} from '@stormglass/core';
import { isOpenTimeOut, isSuccessfulAnswer } from '../../idempotency/request-identity.ts';
import { KEYS_PER_TURN_MAX } from '../../limits.ts';
import type { Ports } from '../../ports/ports.ts';
import { keptGiven } from '../../protocol/values/item-results.ts';
import type { InvocationAnswer } from '../../protocol/values/request-identity.ts';
import type { Pieces } from '../../turns/pieces.ts';
import { reportingNodes } from '../state/attempt.ts';
import { brokenBy, type ExternalEffects } from '../state/external-effects.ts';
import {
  type Invocation,
  isSentAgain,
  isUnrecorded,
  judgeTermsOf,
  lostWithRequests,
  mayHaveSent,
} from '../state/invocation.ts';
import { dropsWrites } from './error-responses.ts';
import { keptFamily } from '../../protocol/values/family-keys.ts';
import { NO_KEYED_REQUESTS } from '../../protocol/values/keyed-requests.ts';
import { keptRequestLog, withSegmentRequests } from '../../protocol/values/request-log.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { lostWorkIn } from '../../protocol/values/receipts.ts';
import { invokedVersionsOf } from '../registry/plan.ts';

export interface AnswersOptions {
  readonly ports: Ports;
  readonly pieces: Pieces;
  readonly clusterStart: () => number | undefined;
  readonly hasEngine: boolean;
  readonly machine: MachineId | undefined;
}

export class Answers {
  readonly #options: AnswersOptions;

  constructor(options: AnswersOptions) {
    this.#options = options;
  }

  /**
   * Builds the answer of a successful run. `then` runs synchronously unless the session is so large that
   * encoding its token takes several event-loop turns.
   */
  ofSuccess(
    invocation: Invocation,
    session: Session,
    then: (answer: InvocationAnswer) => void,
  ): void {
    const { pieces } = this.#options;
    const clusterStart = this.#options.clusterStart();
    const withToken = (token: string): void =>
      then(this.#answerOf(invocation, token, undefined, session));
    const { token } = invocation.attempt.results;
    if (token !== undefined) withToken(token);
    else if (session.causalContext.size + session.readRequirements.size <= KEYS_PER_TURN_MAX)
      withToken(encodeSessionToken(session, clusterStart));
    // Start in a later event-loop turn, because this turn has already processed the session's writes.
    else pieces.later(() => pieces.run(sessionTokenSteps(session, clusterStart), withToken));
  }

  /**
   * Builds the answer of a run that succeeds without committing. The session token is returned as it arrived,
   * or as `cloud.commit()` left it. If the token named the dropped writes, later reads would wait for them
   * forever.
   * @param standing the session, if none of its writes were dropped; its receipts then count as committed
   */
  ofUncommitted(invocation: Invocation, standing?: Session): InvocationAnswer {
    const { id, attempt, level, request } = invocation;
    const { committedSession } = attempt.commits;
    const session = committedSession ?? emptySession(id, attempt.number, level);
    const token =
      (committedSession === undefined ? request.sessionToken : undefined) ??
      encodeSessionToken(session, this.#options.clusterStart());
    return this.#answerOf(invocation, token, undefined, standing);
  }

  ofFailure(invocation: Invocation, failure: Failure): InvocationAnswer {
    const local = localFailure(invocation.plan.space, failure);
    const reported =
      invocation.externalEffects.commit === undefined ? local : { ...local, hasCommitted: true };
    const answer = this.#answerOf(invocation, '', reported);
    const lostValidations = isSentAgain(invocation, failure)
      ? lostWithRequests(invocation)
      : undefined;
    return lostValidations === undefined ? answer : { ...answer, lostValidations };
  }

  /**
   * Builds the provisional answer that is saved with a `cloud.commit()`. It becomes final if this machine is
   * lost.
   */
  ofCommit(
    invocation: Invocation,
    commit: NonNullable<ExternalEffects['commit']>,
    session: Session,
  ): InvocationAnswer {
    const failure = { ...brokenBy({ commit }, 'Its server was lost.'), hasCommitted: true };
    const runsOn = this.#options.machine ?? '';
    const receipts = this.#receiptsOf(invocation, session);
    return {
      ...this.#answerOf(invocation, '', failure),
      ...(receipts && { receipts }),
      commit: { ...commit, runsOn },
    };
  }

  /**
   * Emits `invocation.finished`, unless the run continues, and replies to the gateway.
   * @param answer this invocation's answer, or the earlier answer for the same idempotency key
   */
  send(
    invocation: Invocation,
    answer: InvocationAnswer,
    { sent, requests, keyedRequests }: Partial<MessageOf<'scheduler.outbound-ended'>> = {},
  ): void {
    const { id, request, attempt } = invocation;
    const { ports } = this.#options;
    const { failure } = answer;
    // A stored answer's duration excludes the commit. A request that the client can retry has digests and
    // must get the same answer each time; all other durations include the commit.
    const isRepeatable = (request.identity?.digests.size ?? 0) > 0;
    const nowUs = ports.clock.nowUs();
    const elapsedUs = nowUs - invocation.time.startedUs;
    const durationUs = isRepeatable ? answer.durationUs : elapsedUs;
    const { time: path, committingUs = nowUs } = attempt;
    const watched = failure === undefined && answer.invocation === id ? attempt.watched : undefined;
    const requestLog =
      request.requestLog &&
      withSegmentRequests(request.requestLog, requests, {
        invocation: id,
        isCommitted: (answer.checkpoint ?? answer.commit) !== undefined,
      });
    if (request.trace && !isSentAgain(invocation, failure) && answer.checkpoint === undefined) {
      ports.events.emit({
        kind: 'invocation.finished',
        space: request.space,
        invocation: id,
        status: statusOf(failure),
        durationUs,
        attempts: attempt.number,
        heardFrom: failure === undefined ? undefined : reportingNodes(attempt),
        error:
          failure === undefined
            ? undefined
            : { type: failure.type, detail: failure.detail, node: failure.node },
        ...(failure && { ...keptGiven(request.given), ...keptFamily(request.family, sent) }),
        ...(failure === undefined && request.hold && keptFamily(request.family)),
        ...(failure && keptRequestLog(requestLog)),
        ...((failure ?? request.hold?.send) !== undefined && keptKeyed(invocation, keyedRequests)),
        ...(watched && { watched: [...watched] }),
        ...(failure === undefined &&
          answer.invocation === id &&
          dropsWrites(invocation) && { dropped: true }),
      });
    }
    ports.transport.send(request.from, {
      type: 'invoked',
      request: request.request,
      ...answer,
      // An accepted run continues after another try has timed out, and must not reuse an attempt number.
      ...(request.isAccepted === true && isOpenTimeOut(answer) && { attempts: attempt.number }),
      durationUs,
      time: path && { elapsedUs, commitUs: nowUs - committingUs, path },
      nodeTimes: attempt.nodeTimes,
      ...(requestLog !== undefined && (failure ?? answer.checkpoint) && { requestLog }),
      ...(watched && {
        watched,
        grounds: new Map(Array.from(attempt.grounds ?? [], ([key, tag]) => [localName(key), tag])),
      }),
      ...(isUnrecorded(invocation, failure !== undefined) && { isUnrecorded: true }),
      ...(failure?.type === 'overloaded' && {
        refusal: failure.node === undefined ? 'queue' : 'instances',
      }),
      ...(this.#options.hasEngine && {
        isReadOnly: request.identity === undefined && !attempt.commits.hasCommitted,
      }),
    });
  }

  #receiptsOf(invocation: Invocation, committed: Session | undefined): string[] | undefined {
    const { receipts } = committed ?? {};
    const hasLostWork = receipts !== undefined && lostWorkIn(receipts.keys()).length > 0;
    const isNeeded = hasLostWork || judgeTermsOf(invocation) || invocation.request.replay;
    return isNeeded ? [...(receipts?.keys() ?? [])] : undefined;
  }

  #answerOf(
    invocation: Invocation,
    sessionToken: string,
    failure: Failure | undefined,
    committed?: Session,
  ): InvocationAnswer {
    const { id, level, attempt, time, workers, request } = invocation;
    const { commit } = invocation.externalEffects;
    const { only } = request;
    const receipts = this.#receiptsOf(invocation, committed ?? attempt.commits.committedSession);
    const { responders } = invocation.plan;
    const checkpoint = failure === undefined ? attempt.results.checkpoint : undefined;
    const results = only === undefined ? attempt.results.values() : attempt.results.valuesOf(only);
    const hasOtherSinks =
      only === undefined ? attempt.results.hasOtherSinks : only.length > Math.max(1, results.size);
    const hasResults = checkpoint === undefined && !attempt.isUnconfirmed;
    const answer: InvocationAnswer = {
      invocation: id,
      consistency: level,
      attempts: attempt.number,
      durationUs: this.#options.ports.clock.nowUs() - time.startedUs,
      results: hasResults ? withoutSecrets(results, request) : new Map(),
      ...(hasOtherSinks && { hasOtherSinks: true }),
      ...(responders && { responder: responderAmong(results, responders) }),
      ...(checkpoint && { checkpoint }),
      ...(checkpoint === undefined && isVoid(invocation, committed, failure) && { isVoid: true }),
      ...(commit && { commit: { id: commit.id, number: commit.number + 1 } }),
      ...(request.tryNumber !== undefined && { tryNumber: request.tryNumber }),
      ...(receipts && { receipts }),
      ...(invocation.usedSeed && { usedSeed: true }),
      ...(invocation.plan.invoked && { invoked: invokedVersionsOf(invocation.plan) }),
      sessionToken,
      failure,
      workers,
    };
    return request.sharesKey === true &&
      !attempt.commits.anyMayHaveWritten &&
      leavesKeyFree(answer, committed)
      ? { ...answer, leavesKeyFree: true }
      : answer;
  }
}

/**
 * A delivery that neither succeeds nor commits leaves the idempotency key unused, so that the sender's next
 * delivery can still run.
 */
const leavesKeyFree = (answer: InvocationAnswer, committed: Session | undefined): boolean =>
  (answer.checkpoint ?? answer.commit) === undefined &&
  (committed === undefined || !hasChanges(committed)) &&
  !isSuccessfulAnswer(answer);

/**
 * Builds the `keyedRequests` field. It is set, even if empty, whenever the run may have sent a request,
 * because otherwise the keyed requests of a run that sent requests count as unknown.
 */
function keptKeyed(
  invocation: Invocation,
  reported: string | undefined,
): { keyedRequests?: string } {
  const text = reported ?? invocation.request.keyedRequests;
  if (text !== undefined) return { keyedRequests: text };
  return mayHaveSent(invocation) ? { keyedRequests: NO_KEYED_REQUESTS } : {};
}

/**
 * Whether the run had no effect at all. Only HTTP endpoints need to know, in two cases: the sender received
 * its 202 before the function could reject the request, or the run failed and the caller may be at fault.
 */
const isVoid = (
  invocation: Invocation,
  committed: Session | undefined,
  failure: Failure | undefined,
): boolean =>
  (invocation.request.isAccepted === true || failure !== undefined) &&
  invocation.request.isOfEndpoint === true &&
  // A segment after a wait continues the work of earlier ones.
  invocation.request.isTokenBinding !== true &&
  invocation.externalEffects.hasEffects === undefined &&
  !mayHaveSent(invocation) &&
  (committed === undefined || !hasChanges(committed));

/**
 * Masks secrets in an accepted run's results. Those results are saved in storage, and only the history shows
 * them.
 */
function withoutSecrets(
  results: InvocationAnswer['results'],
  { isAccepted, secrets }: Invocation['request'],
): InvocationAnswer['results'] {
  if (isAccepted !== true || secrets === undefined) return results;
  const masked = new Map(results);
  for (const [name, value] of secrets) {
    const text = JSON.stringify(value.trim()).slice(1, -1);
    for (const [sink, json] of isDistinct(value) ? masked : [])
      masked.set(sink, json?.replaceAll(text, markOfSecret(name)));
  }
  return masked;
}

const statusOf = (failure: Failure | undefined): 'succeeded' | 'failed' | 'cancelled' => {
  if (failure === undefined) return 'succeeded';
  return failure.type === 'cancelled' ? 'cancelled' : 'failed';
};
