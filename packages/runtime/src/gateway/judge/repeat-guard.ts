/**
 * Keeps a restarted or retried run from making another service act twice, or not at all
 * (docs/internals/runs.md#the-repeat-guard).
 *
 * A service recognizes a repeated request by its idempotency key. That works only if the repeat has the same
 * key and the same content, and a second attempt may read other data than the first:
 *
 *   1. Attempt 1 sends POST /pay with key k0 for Ann. The service charges her.
 *   2. The attempt fails. Before the retry, Ben is put in front of Ann in the list.
 *   3. The retry sends key k0 for Ben. The service takes it for a repeat, and never charges him.
 *   4. The retry sends key k1 for Ann. The service takes it for a new payment, and charges her again.
 *
 * So every unsafe request is compared with the earlier requests of its run before it is sent.
 * keyed-requests.ts records those requests, request-state.ts says what became of each, and compare-request.ts
 * makes the comparison.
 * This class turns the result into a `Decision`. With `onMismatch: "stop"`, the request of step 3 stops the
 * run, and a request like that of step 4 gets the earlier response without being sent. With `"send"`, both
 * are sent and the run is marked for a person to look at.
 *
 * Invariant: once a request's effect is `acted`, it never changes. A later error for a repeat does not undo
 * what the service did the first time.
 *
 * Tests: repeat-guard.test.ts covers the decisions, compare-request.test.ts each branch of the comparison,
 * and keyed-requests.test.ts the outcomes.
 */
import { type Failure, hashOfText, pathOfCallName, tagOfText } from '@stormglass/core';
import { MISMATCH_WAIT_MS } from '../../limits.ts';
import type { Intent, ResponseRecord } from '../../ports/fetch-service.ts';
import type { Timers } from '../../ports/timers.ts';
import { digitsOf } from '../../protocol/values/drawn-uuids.ts';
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
  idempotencyHeaderOf,
  previewOf,
  type RequestKey,
} from '../../protocol/values/outbound.ts';
import { compareRequest, type Comparison, hasOwnKey, type Mismatch } from './compare-request.ts';
import {
  type EarlierRequest,
  idOfRequest,
  keyAtHost,
  storedUseOf,
  type Use,
} from './earlier-request.ts';
import { KeyedRequests } from './keyed-requests.ts';
import { failureOfStopped, stoppedRequestOf } from './mismatch-texts.ts';
import { receiptOfLookup } from './receipts.ts';
import { isInFlight } from './request-state.ts';

export type Decision =
  /** With `idempotencyKey`, the request is sent with that in place of its own. */
  | {
      readonly type: 'send';
      readonly keyed: Intent['keyed'];
      readonly idempotencyKey?: string | undefined;
    }
  /** The call gets the recorded outcome of its own request. */
  | { readonly type: 'replay'; readonly claim: RequestClaim | undefined }
  /** The call gets the response to an equal request of an earlier run, try or call. */
  | {
      readonly type: 'reuse';
      readonly claim: RequestClaim | undefined;
      readonly earlier: EarlierRequest;
      readonly response: FetchOutcome;
    }
  | { readonly type: 'stop'; readonly failure: Failure }
  /** The attempt has reused a response for the wrong request. */
  | { readonly type: 'restart' };

/** The request of a call that receives an earlier outcome. For a harmless host, only `call` is set. */
type Claimant = Pick<KeyedRequest, 'call'> & Partial<KeyedRequest>;

interface ToDescribe {
  readonly request: FetchRequest;
  readonly key: RequestKey;
  /** Names the segment and the attempt. */
  readonly origin: string;
  readonly host: string;
  /** The URL of the last safe request to that host. */
  readonly lookup: string | undefined;
  readonly digestOf: (request: FetchRequest) => string;
}

/** Up to eight characters, without the closing quote of a structured header. */
const END_OF_KEY = /[^"]{0,8}(?="?$)/u;

const NOT_FOUND = new Set([404, 410]);

export const recordOfClaim = (claim: RequestClaim): Omit<ResponseRecord, 'outcome'> => ({
  key: `claim ${tagOfText(JSON.stringify(claim))}`,
  ordinal: 0,
  claim,
});

export class RepeatGuard {
  readonly requests: KeyedRequests;
  readonly #terms: JudgeTerms;
  readonly #timers: Timers;
  /** The requests that an attempt had repeated before it restarted because of a wrong reuse. */
  readonly #expectedAgain = new Set<string>();
  /** The paths of the calls that had reused those responses. */
  readonly #wrongReusers = new Set<string>();
  /** The attempt and the digest of each URL that was last answered with "not found". */
  readonly #notFound = new Set<string>();
  /** By `key`, the idempotency keys that {@link describe} has put in place of a request's own. */
  readonly #newKeys = new Map<string, string>();
  #keylessRequests = 0;
  readonly #waiting = new Set<() => void>();
  #stopped:
    | { readonly attempt: number; readonly request: StoppedRequest; readonly at: Mismatch }
    | undefined;

  constructor(terms: JudgeTerms, saved: readonly ResponseRecord[], timers: Timers) {
    this.#terms = terms;
    this.#timers = timers;
    this.requests = new KeyedRequests(terms.earlier);
    this.requests.noteSaved(saved);
  }

  /**
   * A checkpoint may have committed another call that reused the response to this very request. The two are
   * then separate operations, and no restart can take the response back. The service would treat the request
   * as a repeat, so it is described and sent under a new key, which is the same in every attempt.
   */
  describe(toDescribe: ToDescribe): KeyedRequest {
    const { request, key } = toDescribe;
    const described = this.#describe(toDescribe);
    const same = this.requests.get(idOfRequest(described));
    if (same?.committedUse !== 'response-reused') return described;
    // Other runs may use a key of the author's too, and would derive the same new key from it.
    if (hasOwnKey(described) || idempotencyHeaderOf(request) === '') return described;
    // Only the end changes, because a service may require a UUID or limit the length.
    const text = key.text.replace(END_OF_KEY, digitsOf(hashOfText(same.key)));
    this.#newKeys.set(keyAtHost(described.host, text), text);
    return this.describe({ ...toDescribe, key: { ...key, text } });
  }

  #describe({ request, key, origin, host, lookup, digestOf }: ToDescribe): KeyedRequest {
    const { text, hasCallKey, inContent, idempotencyKeys, call, retriedIn, keyPath } = key;
    const isKeyless = text === '';
    if (isKeyless) this.#keylessRequests += 1;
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
      key: keyAtHost(host, isKeyless ? `\n${origin} ${this.#keylessRequests}` : text),
      isKeyless: isKeyless || undefined,
      isOnce: request.once,
      keyPath,
      hasCallKey,
      idempotencyKeys,
      question: lookup && tagOfText(lookup),
      retriedIn,
      // Also with "send", since the run's retry may have "stop".
      keepsResponse: true,
    };
  }

  /**
   * Lets a request wait if it would currently stop the run, and otherwise returns `undefined`. Parallel calls
   * send in any order, so the conflicting request may be about to be repeated or answered. The promise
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
        const { kind, earlier } = this.#conflictOf(request, attempt) ?? {};
        const mayBeAnswered =
          kind === 'moved' && earlier !== undefined && isInFlight(earlier.state);
        if (!mayBeAnswered || isGone()) end();
        else cancel = this.#timers.after(MISMATCH_WAIT_MS, onDue);
      };
      let cancel = this.#timers.after(MISMATCH_WAIT_MS, onDue);
      this.#waiting.add(look);
    });
  }

  wouldStop(request: KeyedRequest, attempt: number): boolean {
    return this.#conflictOf(request, attempt) !== undefined;
  }

  /** Rechecks the waiting requests. Call after a request has been sent, answered or abandoned. */
  lookAgain(): void {
    for (const look of this.#waiting) look();
  }

  /**
   * Decides about a request that has no recorded outcome. If it is to be sent, the caller must record that in
   * the same event-loop turn.
   * @param conflictKey as in `JudgeTerms`
   */
  decide(request: KeyedRequest, attempt: number, conflictKey?: string): Decision {
    const comparison = this.#compare(request, attempt);
    if (comparison.type === 'wrong-reuse') return this.#restartFor(comparison.earlier, attempt);
    if (comparison.type === 'answered') {
      const { earlier, response } = comparison;
      const claim = this.#claim(earlier, request, attempt, 'repeated', undefined);
      return { type: 'reuse', claim, earlier, response };
    }
    if (comparison.type === 'allowed' || this.#terms.onMismatch === 'send') {
      const afterDoubt = comparison.type === 'conflict' ? comparison.afterDoubt : undefined;
      const { kind, earlier } = afterDoubt ?? comparison.mismatch ?? {};
      const sent = { ...request, mismatch: kind && { kind, of: earlier?.id } };
      return this.#send(
        sent,
        attempt,
        comparison.type === 'allowed' ? comparison.repeats : undefined,
      );
    }
    const { mismatch, response } = comparison;
    const { earlier } = mismatch;
    if (response !== undefined && earlier !== undefined)
      return {
        type: 'reuse',
        claim: this.#claim(earlier, request, attempt, 'response-reused', request.key),
        earlier,
        response,
      };
    const stopped = stoppedRequestOf(request, mismatch, conflictKey);
    if (this.#stopped?.attempt !== attempt)
      this.#stopped = { attempt, request: stopped, at: mismatch };
    return {
      type: 'stop',
      failure: failureOfStopped(stopped, earlier?.id === idOfRequest(request)),
    };
  }

  #send(request: KeyedRequest, attempt: number, repeats: EarlierRequest | undefined): Decision {
    const keyedOf = (sent: KeyedRequest) => ({ attempt: this.tagOf(attempt), request: sent });
    if (repeats === undefined)
      return {
        type: 'send',
        keyed: keyedOf(request),
        idempotencyKey: this.#newKeys.get(request.key),
      };
    const { key, idempotencyKey } = repeats;
    if (request.isKeyless === true) return { type: 'send', keyed: keyedOf({ ...request, key }) };
    const keyed = keyedOf({ ...request, key, idempotencyKey, lentTo: request.key });
    return { type: 'send', keyed, idempotencyKey };
  }

  /**
   * The name under which the call at `path` looks up its recorded responses. An item with an `eachKey` keeps
   * its key when it changes position, so its path may refer to another item in a new attempt. With `"stop"`,
   * the name is therefore the call key. With `"send"`, the path is used anyway, and the run is marked. A key
   * chosen by the author is part of the name.
   */
  placeOf(path: string, request: KeyedRequest): string {
    const { hasCallKey, key } = request;
    if (hasCallKey) return this.#terms.onMismatch === 'stop' ? `=${key}` : path;
    return hasOwnKey(request) ? `${path}=${key}` : path;
  }

  /**
   * Decides about a call that repeats its own request, which had this ordinal. A package-generated key may
   * differ.
   */
  decideReplay(ordinal: number, by: Claimant, attempt: number): Decision {
    const own = this.requests.sentAs(ordinal);
    if (own === undefined) return { type: 'replay', claim: undefined };
    this.requests.noteCall(this.tagOf(attempt), by.call);
    const claim = this.requests.claimOn(own, this.tagOf(attempt));
    if (claim?.use === 'response-reused' && claim.reusedByKey !== by.key)
      return this.#restartFor(own, attempt);
    const isOfOtherCall = own.hasCallKey && by.hasCallKey === true && by.key !== own.key;
    const reusedByKey = isOfOtherCall ? by.key : undefined;
    return { type: 'replay', claim: this.#claim(own, by, attempt, 'repeated', reusedByKey) };
  }

  /** Call when a safe request has been sent and answered. */
  onLookup(url: string, attempt: number, status: number): RequestClaim[] {
    const tag = this.tagOf(attempt);
    if (NOT_FOUND.has(status)) this.#notFound.add(`${tag} ${tagOfText(url)}`);
    else this.#notFound.delete(`${tag} ${tagOfText(url)}`);
    return this.requests
      .openAfter(tagOfText(url), tag)
      .map(({ id }) => ({ attempt: tag, of: id, call: '', how: 'asked' }) as const)
      .filter((claim) => this.requests.noteClaim(claim));
  }

  /** The receipt for a call that looked up this URL with the safe request numbered `ordinal`. */
  receiptOfLookup(url: string, ordinal: number): string | undefined {
    const lookup = tagOfText(url);
    const upTo = this.requests.lastSendingAfter(lookup, ordinal);
    return upTo === undefined ? undefined : receiptOfLookup(lookup, upTo);
  }

  /**
   * Records that a node's next try has begun. The try may make no unsafe request, so the repeat guard would
   * not otherwise learn of it.
   */
  onNextTry(call: string, attempt: number): RequestClaim {
    const claim = { attempt: this.tagOf(attempt), of: '', call, how: 'next-try' } as const;
    this.requests.noteClaim(claim);
    return claim;
  }

  stoppedIn(attempt: number): StoppedRequest | undefined {
    return this.#stopped?.attempt === attempt ? this.#stopped.request : undefined;
  }

  /** The request that went out before the restart, if the attempt has stopped at its replacement. */
  replacedIn(attempt: number): EarlierRequest | undefined {
    const { at } = this.#stopped?.attempt === attempt ? this.#stopped : {};
    return at?.kind === 'replaced' ? at.earlier : undefined;
  }

  tagOf(attempt: number): string {
    return attemptTagOf(this.#terms.tryNumber, attempt);
  }

  #conflictOf(request: KeyedRequest, attempt: number): Mismatch | undefined {
    if (this.#terms.onMismatch === 'send') return undefined;
    const comparison = this.#compare(request, attempt);
    if (comparison.type !== 'conflict' || comparison.response !== undefined) return undefined;
    return comparison.mismatch.earlier && comparison.mismatch;
  }

  #compare(request: KeyedRequest, attempt: number): Comparison {
    const tag = this.tagOf(attempt);
    this.requests.noteCall(tag, request.call);
    return compareRequest(request, {
      ...this.requests.relatedTo(request, tag),
      hasReusedWrongly: this.#wrongReusers.has(pathOfCallName(request.call)),
      isExpectedAgain: ({ id }) => this.#expectedAgain.has(id),
      wasNotFound: ({ lookup, wasLookedUpAgain }) =>
        wasLookedUpAgain === true && this.#notFound.has(`${tag} ${lookup}`),
      sendsAll: this.#terms.onMismatch === 'send',
    });
  }

  /**
   * Restarts after a wrong reuse. The equal requests repeated so far are marked as expected too, or each
   * would cost another restart.
   */
  #restartFor(reused: EarlierRequest, attempt: number): Decision {
    const { withContent, statusOf } = this.requests.relatedTo(reused, this.tagOf(attempt));
    this.#expectedAgain.add(reused.id);
    for (const { call } of this.requests.claimsIn(reused, this.tagOf(attempt)))
      this.#wrongReusers.add(pathOfCallName(call));
    for (const earlier of withContent)
      if (earlier.committedUse === undefined && statusOf(earlier) === 'repeated')
        this.#expectedAgain.add(earlier.id);
    return { type: 'restart' };
  }

  /** Records a claim, and returns it for saving. `undefined` if the same claim is already recorded. */
  #claim(
    earlier: EarlierRequest,
    by: Claimant,
    attempt: number,
    use: Use,
    reusedByKey: string | undefined,
  ): RequestClaim | undefined {
    const claim = {
      attempt: this.tagOf(attempt),
      of: earlier.id,
      call: by.call,
      retriedIn: by.retriedIn,
      how: storedUseOf(use),
      lentTo: reusedByKey,
    };
    return this.requests.noteClaim(claim) ? claim : undefined;
  }
}
