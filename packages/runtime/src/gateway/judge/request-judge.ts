/**
 * Holds each keyed request of one run against the earlier ones, and says what becomes of it
 * (docs/internals/runs.md#the-judge).
 */
import { type Failure, tagOfText } from '@stormglass/core';
import { MISMATCH_WAIT_MS } from '../../limits.ts';
import type { Intent, ResponseRecord } from '../../ports/fetch-service.ts';
import type { Timers } from '../../ports/timers.ts';
import {
  attemptTagOf,
  type JudgeTerms,
  type KeyedRequest,
  type RequestClaim,
  type StoppedRequest,
} from '../../protocol/values/keyed-requests.ts';
import {
  type FetchOutcome,
  type FetchRequest,
  previewOf,
  type RequestKey,
} from '../../protocol/values/outbound.ts';
import { judgeRequest, type Known, type Mismatch, type Verdict } from './judge-request.ts';
import { KeyedRequests } from './keyed-requests.ts';
import { failureOfStopped, stoppedRequestOf } from './mismatch-texts.ts';

export type Ruling =
  | { readonly type: 'send'; readonly keyed: Intent['keyed'] }
  /** The call gets the recorded outcome of its own request. */
  | { readonly type: 'replay'; readonly claim: RequestClaim | undefined }
  | {
      readonly type: 'lend';
      readonly claim: RequestClaim | undefined;
      readonly earlier: Known;
      readonly response: FetchOutcome;
    }
  | { readonly type: 'stop'; readonly failure: Failure }
  | { readonly type: 'restart' };

interface ToDescribe {
  readonly request: FetchRequest;
  readonly key: RequestKey;
  readonly host: string;
  /** The URL of the last safe request to that host. */
  readonly question: string | undefined;
  readonly digestOf: (request: FetchRequest) => string;
}

export const recordOfClaim = (claim: RequestClaim): Omit<ResponseRecord, 'outcome'> => ({
  key: `claim ${tagOfText(JSON.stringify(claim))}`,
  ordinal: 0,
  claim,
});

export class RequestJudge {
  readonly requests: KeyedRequests;
  readonly #terms: JudgeTerms;
  readonly #timers: Timers;
  /** The requests that an attempt has made again before it restarted for a wrongly taken response. */
  readonly #reserved = new Set<string>();
  readonly #waiting = new Set<() => void>();
  #stopped: { readonly attempt: number; readonly request: StoppedRequest } | undefined;

  constructor(terms: JudgeTerms, saved: readonly ResponseRecord[], timers: Timers) {
    this.#terms = terms;
    this.#timers = timers;
    this.requests = new KeyedRequests(terms.earlier);
    this.requests.noteSaved(saved);
  }

  describe({ request, key, host, question, digestOf }: ToDescribe): KeyedRequest {
    const { text, hasCallKey, inContent, call, retriedIn } = key;
    const blank = (part: string): string =>
      inContent.reduce((all, one) => all.replaceAll(one, ''), part);
    const { method, url, body, isBase64Encoded } = request;
    const stops = this.#terms.onMismatch === 'stop';
    return {
      call,
      method,
      url: previewOf(url),
      idempotencyKey: previewOf(text),
      body: stops && body !== undefined && !isBase64Encoded ? previewOf(body) : undefined,
      host,
      digest: digestOf(
        inContent.length === 0
          ? request
          : { ...request, url: blank(url), body: body && blank(body) },
      ),
      exactDigest: inContent.length === 0 ? undefined : digestOf(request),
      key: tagOfText(`${host.toLowerCase()} ${text}`),
      hasCallKey,
      question: question && tagOfText(question),
      retriedIn,
      keepsResponse: stops || undefined,
    };
  }

  /**
   * `undefined` unless the run would stop at this request as things stand. Calls that run side by side send
   * in any order, so the request that it collides with may be about to come, or to be answered. The promise
   * resolves when that has happened, or after `MISMATCH_WAIT_MS`.
   */
  whenSettled(
    request: KeyedRequest,
    attempt: number,
    isGone: () => boolean,
  ): Promise<void> | undefined {
    if (!this.wouldStop(request, attempt)) return undefined;
    return new Promise((resolve) => {
      const end = (): void => {
        cancel();
        this.#waiting.delete(look);
        resolve();
      };
      const look = (): void => {
        if (isGone() || !this.wouldStop(request, attempt)) end();
      };
      const onDue = (): void => {
        const { kind, earlier } = this.#obstacleOf(request, attempt) ?? {};
        if (kind !== 'moved' || earlier?.isUnderWay !== true || isGone()) end();
        else cancel = this.#timers.after(MISMATCH_WAIT_MS, onDue);
      };
      let cancel = this.#timers.after(MISMATCH_WAIT_MS, onDue);
      this.#waiting.add(look);
    });
  }

  wouldStop(request: KeyedRequest, attempt: number): boolean {
    return this.#obstacleOf(request, attempt) !== undefined;
  }

  /** Call after a request has left, been answered or been given up. */
  lookAgain(): void {
    for (const look of this.#waiting) look();
  }

  /** For a request without a recorded outcome. One that is to be sent must be noted in the same turn. */
  rule(request: KeyedRequest, attempt: number): Ruling {
    const verdict = this.#verdictOf(request, attempt);
    if (verdict.type === 'taken') return this.#restartFor(verdict.earlier, attempt);
    if (verdict.type === 'fits' || this.#terms.onMismatch === 'send') {
      const doubt = verdict.type === 'misfit' ? verdict.doubt : undefined;
      const { kind, earlier } = doubt ?? verdict.mismatch ?? {};
      const sent = { ...request, mismatch: kind && { kind, of: earlier?.id } };
      return { type: 'send', keyed: { attempt: this.tagOf(attempt), request: sent } };
    }
    const { mismatch, response } = verdict;
    const { earlier } = mismatch;
    if (response !== undefined && earlier !== undefined)
      return {
        type: 'lend',
        claim: this.#claim(earlier, request, attempt, { how: 'lent', lentTo: request.key }),
        earlier,
        response,
      };
    const stopped = stoppedRequestOf(request, mismatch);
    if (this.#stopped?.attempt !== attempt) this.#stopped = { attempt, request: stopped };
    return { type: 'stop', failure: failureOfStopped(stopped) };
  }

  /**
   * The name under which the call at `path` finds its recorded responses. An item with an `eachKey` takes its
   * key to another position, so its path may stand for another item in a new attempt. A run that sends what
   * does not fit goes by the path all the same, and is marked.
   */
  placeOf(path: string, { hasCallKey, key }: KeyedRequest): string {
    return this.#terms.onMismatch === 'stop' && hasCallKey ? `=${key}` : path;
  }

  /** For a call that repeats its own request, which had this ordinal. A drawn key does not matter. */
  ruleOnReplay(
    ordinal: number,
    by: Pick<KeyedRequest, 'call' | 'retriedIn'> &
      Partial<Pick<KeyedRequest, 'key' | 'hasCallKey'>>,
    attempt: number,
  ): Ruling {
    const own = this.requests.sentAs(ordinal);
    if (own === undefined) return { type: 'replay', claim: undefined };
    this.requests.noteCall(this.tagOf(attempt), by.call);
    if (this.requests.standingOf(own, this.tagOf(attempt)) === 'lent')
      return this.#restartFor(own, attempt);
    const isOfOtherCall = own.hasCallKey && by.hasCallKey === true && by.key !== own.key;
    const lentTo = isOfOtherCall ? by.key : undefined;
    return { type: 'replay', claim: this.#claim(own, by, attempt, { how: 'repeated', lentTo }) };
  }

  /** A safe request has been sent, and answered. */
  onAsked(url: string, attempt: number): RequestClaim[] {
    const tag = this.tagOf(attempt);
    return this.requests
      .openAfter(tagOfText(url), tag)
      .map(({ id }) => ({ attempt: tag, of: id, call: '', how: 'asked' }) as const)
      .filter((claim) => this.requests.noteClaim(claim));
  }

  /** A try may make no keyed request, by which the judge would learn of it. */
  onNextTry(call: string, attempt: number): RequestClaim {
    const claim = { attempt: this.tagOf(attempt), of: '', call, how: 'next-try' } as const;
    this.requests.noteClaim(claim);
    return claim;
  }

  stoppedIn(attempt: number): StoppedRequest | undefined {
    return this.#stopped?.attempt === attempt ? this.#stopped.request : undefined;
  }

  tagOf(attempt: number): string {
    return attemptTagOf(this.#terms.tryNumber, attempt);
  }

  #obstacleOf(request: KeyedRequest, attempt: number): Mismatch | undefined {
    if (this.#terms.onMismatch === 'send') return undefined;
    const verdict = this.#verdictOf(request, attempt);
    if (verdict.type !== 'misfit' || verdict.response !== undefined) return undefined;
    return verdict.mismatch.earlier && verdict.mismatch;
  }

  #verdictOf(request: KeyedRequest, attempt: number): Verdict {
    const tag = this.tagOf(attempt);
    this.requests.noteCall(tag, request.call);
    return judgeRequest(request, {
      ...this.requests.earlierOf(request, tag),
      isReserved: ({ id }) => this.#reserved.has(id),
    });
  }

  /** Also reserves the equal requests that have come so far, or each would cost a restart of its own. */
  #restartFor(taken: Known, attempt: number): Ruling {
    const { withDigest, standingOf } = this.requests.earlierOf(taken, this.tagOf(attempt));
    this.#reserved.add(taken.id);
    for (const one of withDigest)
      if (one.committed === undefined && standingOf(one) === 'repeated') this.#reserved.add(one.id);
    return { type: 'restart' };
  }

  /** `undefined` if the records say so already. */
  #claim(
    { id }: Known,
    { call, retriedIn }: Pick<RequestKey, 'call' | 'retriedIn'>,
    attempt: number,
    { how, lentTo }: Pick<RequestClaim, 'how' | 'lentTo'>,
  ): RequestClaim | undefined {
    const claim = { attempt: this.tagOf(attempt), of: id, call, retriedIn, how, lentTo } as const;
    return this.requests.noteClaim(claim) ? claim : undefined;
  }
}
