/**
 * Accounts for the unsafe requests at the end of a segment (docs/internals/runs.md#accounting). It only
 * reports, and never changes what is sent.
 *
 * The rule: a request is accounted for if a committed call has received its answer. Any other request
 * on which the service may have acted needs attention. `request-account.test.ts` has a short script for each
 * case.
 */
import { pathOfCallName } from '@stormglass/core';
import { ACCOUNTED_KEPT_MAX, MARKED_CASES_MAX, MARKED_HOSTS_MAX } from '../../limits.ts';
import {
  type Findings,
  type KeptKeyedRequests,
  type KeptRequest,
  type RequestFinding,
  type SegmentEnd,
  textOfKeyedRequests,
} from '../../protocol/values/keyed-requests.ts';
import { hasOwnKey, mayShareKey } from './compare-request.ts';
import { type EarlierRequest, receiptOfEffect, toStored } from './earlier-request.ts';
import type { KeyedRequests } from './keyed-requests.ts';
import { lookupsIn } from './receipts.ts';
import {
  accountOf,
  afterFlight,
  denialOf,
  effectOf,
  isAccountedFor,
  isInDoubt,
  type RequestState,
  wasReported,
} from './request-state.ts';
import { UnfinishedCalls } from './unfinished-calls.ts';

const findingOf = (kind: RequestFinding['kind'], request: EarlierRequest): RequestFinding => ({
  kind,
  node: pathOfCallName(request.call),
  method: request.method,
  host: request.host,
  id: `${request.id} ${kind}`,
  key: request.idempotencyKey,
  hasCallKey: request.hasCallKey,
  isKeyless: request.isKeyless,
  status: request.status,
  timesSent: request.timesSent,
});

/** A finding for an unaccounted request uses the request's own id, so that it can be withdrawn later. */
export const openFindingOf = (
  kind: RequestFinding['kind'],
  request: EarlierRequest,
): RequestFinding => ({
  ...findingOf(kind, request),
  id: request.id,
  isTold: wasReported(request.state) || undefined,
});

const placeOf = ({ call, method, host, lookup }: EarlierRequest): string =>
  `${pathOfCallName(call)} ${method} ${host} ${lookup}`;

const asReported = (one: RequestFinding): RequestFinding => ({ ...one, isTold: true });

const asFinal = (one: RequestFinding): RequestFinding => ({ ...one, clearedBy: undefined });

function firstOfEachHost(findings: readonly RequestFinding[]): RequestFinding[] {
  const all = Array.from(Map.groupBy(findings, ({ host }) => host).values(), ([one]) => one ?? []);
  return all.flat().slice(0, MARKED_HOSTS_MAX);
}

/**
 * A mark names the first mismatch of its host, so that one is kept. Findings that can be cleared are kept one
 * by one, since none can stand for another. Those beyond the limit become final.
 */
function findingsToKeep(findings: readonly RequestFinding[]): RequestFinding[] | undefined {
  const clearable = new Set(
    findings.filter(({ clearedBy }) => clearedBy !== undefined).slice(0, MARKED_CASES_MAX),
  );
  const final = findings.filter((one) => !clearable.has(one)).map(asFinal);
  return findings.length === 0 ? undefined : [...firstOfEachHost(final), ...clearable];
}

export class RequestAccount {
  readonly #requests: KeyedRequests;
  readonly #end: SegmentEnd;
  readonly #isHarmless: (host: string) => boolean;
  readonly #receipts: ReadonlySet<string> | undefined;
  readonly #lookups: ReadonlyMap<string, number>;
  readonly #accountedBefore: ReadonlySet<string>;
  /** Absent at the end of the run. */
  readonly #calls: UnfinishedCalls | undefined;
  #usedPlaces: ReadonlySet<string> | undefined;

  constructor(requests: KeyedRequests, end: SegmentEnd, isHarmless: (host: string) => boolean) {
    const harmless = new Map<string, boolean>();
    this.#requests = requests;
    this.#end = end;
    this.#isHarmless = (host) => {
      const known = harmless.get(host) ?? isHarmless(host);
      harmless.set(host, known);
      return known;
    };
    this.#receipts = end.receipts && new Set(end.receipts);
    this.#lookups = lookupsIn(end.receipts ?? []);
    this.#accountedBefore = new Set(requests.inherited.accounted);
    this.#calls = end.checkpoint && new UnfinishedCalls(end.checkpoint);
  }

  findings(): Findings {
    const { all, inherited } = this.#requests;
    // A retry is a different run, so each segment reports the mismatches of committed segments again.
    const { cleared = [], earlier = [] } = Object.groupBy(inherited.findings ?? [], (one) =>
      this.#isCleared(one) ? 'cleared' : 'earlier',
    );
    const mismatches = [...this.#mismatches(), ...earlier.map(asReported)].filter(
      ({ host }) => !this.#isHarmless(host),
    );
    const unaccounted = new Set(all.filter((one) => this.#needsPerson(one)));
    return {
      mismatches: this.#calls === undefined ? mismatches.map(asFinal) : mismatches,
      unaccounted: [...unaccounted]
        .filter((one) => !this.#mayComeAgain(one))
        .map((one) => openFindingOf(this.#causeOf(one), one)),
      withdrawn: [
        ...all.filter((request) => wasReported(request.state) && !unaccounted.has(request)),
        ...cleared.filter(({ host }) => !this.#isHarmless(host)),
      ].map(({ id }) => id),
    };
  }

  /** Serializes the requests for the next segment, or for a retry. */
  textAfter(more: Pick<KeptKeyedRequests, 'stopped'> = {}): string {
    const { all, inherited } = this.#requests;
    const { findings = [] } = inherited;
    const calls = this.#calls;
    return textOfKeyedRequests({
      ...inherited,
      requests:
        calls === undefined
          ? all.map((request) => ({
              ...toStored(request),
              isAccountedFor: this.#hasCommittedAnswer(request),
            }))
          : this.#leftAt(calls),
      findings: findingsToKeep(
        calls
          ? [...findings.filter((one) => !this.#isCleared(one)), ...this.#mismatches()]
          : findings,
      ),
      accounted: calls === undefined ? inherited.accounted : this.#accountedIds(),
      stopped: more.stopped,
    });
  }

  /**
   * The ids of accounted requests to remember. Only keys chosen by the author matter, since no other key can
   * appear again in another call.
   */
  #accountedIds(): string[] | undefined {
    const added = this.#requests.all.filter(
      (request) =>
        request.state.effect.delivery === 'acted' &&
        hasOwnKey(request) &&
        this.#hasCommittedAnswer(request),
    );
    const ids = [...new Set([...this.#accountedBefore, ...added.map(({ id }) => id)])];
    return ids.length === 0 ? undefined : ids.slice(-ACCOUNTED_KEPT_MAX);
  }

  #needsPerson(request: EarlierRequest): boolean {
    return (
      this.#mayHaveActed(request) &&
      !this.#hasCommittedAnswer(request) &&
      !this.#wasLookedUp(request) &&
      !this.#isHarmless(request.host)
    );
  }

  #mayHaveActed(request: EarlierRequest): boolean {
    const { effect } = request.state;
    if (effect.delivery === 'rejected') return false;
    // Without a key, the rejection of a repeat says nothing about the first request.
    if (denialOf(effect) === 'rejected') return request.isKeyless === true;
    return denialOf(effect) !== 'unavailable' || !this.#hasMet(request);
  }

  /** Whether the request's outcome has reached a call of this attempt, or a call from before a checkpoint. */
  #hasMet(request: EarlierRequest): boolean {
    const claims = this.#requests.claimsIn(request, this.#end.attempt);
    return claims.length > 0 || request.committedUse !== undefined || isAccountedFor(request.state);
  }

  #hasCommittedAnswer(request: EarlierRequest): boolean {
    if (isAccountedFor(request.state) || this.#accountedBefore.has(request.id)) return true;
    // If the receipts are unknown, every call of a committed attempt counts.
    if (this.#receipts === undefined)
      return !this.#end.hasFailed && !this.#isOpen(request) && (request.status ?? 0) < 500;
    // Accept a receipt for `acted` too, since a full disk may have prevented the response from being
    // recorded.
    return [request.state.effect, effectOf('acted')].some((effect) =>
      this.#receipts?.has(receiptOfEffect(request.id, effect)),
    );
  }

  /**
   * Whether a committed call has repeated the request's lookup, and the run has sent no replacement for the
   * request.
   */
  #wasLookedUp(request: EarlierRequest): boolean {
    const wasOpen = request.wasLookedUpAgain === true && this.#isOpen(request);
    const isCommitted =
      this.#receipts === undefined
        ? wasOpen && !this.#end.hasFailed
        : request.lookup !== undefined &&
          (this.#lookups.get(request.lookup) ?? -1) >= request.lastOrdinal;
    return isCommitted && (wasOpen ? !this.#isPlaceTaken(request) : this.#hasOwnLookup(request));
  }

  #isPlaceTaken(request: EarlierRequest): boolean {
    const { all } = this.#requests;
    this.#usedPlaces ??= new Set(all.filter((other) => !this.#isOpen(other)).map(placeOf));
    return this.#usedPlaces.has(placeOf(request));
  }

  #hasOwnLookup(request: EarlierRequest): boolean {
    return request.lookup !== undefined && this.#requests.onlyOneAfter(request.lookup) === request;
  }

  #isOpen(request: EarlierRequest): boolean {
    return this.#requests.statusOf(request, this.#end.attempt) === 'open';
  }

  #causeOf(request: EarlierRequest): RequestFinding['kind'] {
    if (!this.#end.hasFailed && this.#isOpen(request)) return 'open';
    return request.state.effect.delivery === 'acted' ? 'uncommitted' : 'unanswered';
  }

  /**
   * Whether the request's call can still run after the checkpoint, or is inside a `retry` that is not over.
   */
  #mayComeAgain(request: EarlierRequest): boolean {
    const calls = this.#calls;
    if (calls === undefined || wasReported(request.state)) return false;
    const { retriedIn } = this.#requests.claimOn(request, this.#end.attempt) ?? request;
    if (calls.isInProgress(retriedIn)) return true;
    return this.#isOpen(request) && !calls.isPassed(pathOfCallName(request.call));
  }

  /**
   * The requests to keep at a checkpoint. An accounted request is kept only while a later request could be
   * mistaken for it: its response was reused, its outcome is in doubt, or an enclosing `retry` can still make
   * its call again.
   */
  #leftAt(calls: UnfinishedCalls): KeptRequest[] {
    const { attempt } = this.#end;
    const left: KeptRequest[] = [];
    const doubted = new Map<string, KeptRequest>();
    for (const request of this.#requests.all) {
      const status = this.#requests.statusOf(request, attempt);
      const needsPerson = this.#needsPerson(request);
      const accounted = { ...request, ...this.#accountOf(request, needsPerson) };
      if (status === 'open' || (status === 'response-reused' && this.#wasDropped(request))) {
        const isReopened = request.committedUse === undefined ? undefined : true;
        left.push(toStored({ ...accounted, isReopened }));
        continue;
      }
      const { call, retriedIn, reusedByKey } = this.#requests.claimOn(request, attempt) ?? request;
      const committedUse = status === 'repeated' ? 'repeated' : 'response-reused';
      const kept = toStored({
        ...accounted,
        call,
        retriedIn,
        reusedByKey,
        committedUse,
        isReopened: undefined,
        // A later try must still know that the response may belong to another request.
        mismatch: mayShareKey(request) ? request.mismatch : undefined,
      });
      const short = { ...kept, body: undefined, response: undefined };
      if (calls.isInProgress(retriedIn) || committedUse === 'response-reused') left.push(kept);
      else if (needsPerson) left.push(short);
      else if (isInDoubt(this.#stateAtEnd(request))) doubted.set(request.digest, short);
    }
    return [...left, ...doubted.values()];
  }

  /** Whether the service has acted, and no call that this segment commits has received the response. */
  #wasDropped({ id, state: { effect } }: EarlierRequest): boolean {
    return (
      effect.delivery === 'acted' && this.#receipts?.has(receiptOfEffect(id, effect)) === false
    );
  }

  /** A committed call that has received the kept response ends the doubt of an earlier segment or run. */
  #stateAtEnd({ id, state, lastOrdinal }: EarlierRequest): RequestState {
    const isReceived =
      lastOrdinal === 0 && this.#receipts?.has(receiptOfEffect(id, effectOf('acted'))) === true;
    return isReceived ? { ...state, reply: 'received' } : afterFlight(state);
  }

  /** The fields that carry a request's accounting state over to the next segment. */
  #accountOf(request: EarlierRequest, needsPerson: boolean): Partial<EarlierRequest> {
    // The request that replaced this request is not kept, so a later lookup must not count for this request.
    const isReplaced = this.#isOpen(request)
      ? this.#isPlaceTaken(request)
      : !this.#hasOwnLookup(request);
    const account = accountOf({
      isAccountedFor: !needsPerson,
      wasReported: needsPerson && !this.#mayComeAgain(request),
    });
    return {
      state: { ...this.#stateAtEnd(request), account },
      ...(needsPerson && isReplaced && { lookup: undefined, wasLookedUpAgain: undefined }),
    };
  }

  /** The requests of the attempt that were sent despite a mismatch, and that nothing has cleared since. */
  #mismatches(): RequestFinding[] {
    const { attempt } = this.#end;
    return this.#requests.all.flatMap((request) => {
      if (request.state.effect.delivery === 'rejected') return [];
      const hasGoneToOtherKey = this.#requests
        .claimsIn(request, attempt)
        .some(({ use, reusedByKey }) => use === 'repeated' && reusedByKey !== undefined);
      if (hasGoneToOtherKey) return findingOf('reused-key', request);
      const { mismatch } = request;
      if (mismatch === undefined || this.#requests.claimOn(request, attempt) === undefined)
        return [];
      if (!this.#stands(request, mismatch)) return [];
      const other = this.#requests.get(mismatch.of ?? '');
      const mayBeCleared = mismatch.kind === 'moved' && other !== undefined && this.#isOpen(other);
      return { ...findingOf(mismatch.kind, request), ...(mayBeCleared && { clearedBy: other.id }) };
    });
  }

  /** Whether this attempt has made the open request that a finding of an earlier segment was waiting for. */
  #isCleared({ clearedBy = '' }: RequestFinding): boolean {
    const other = this.#requests.get(clearedBy);
    return other !== undefined && this.#requests.statusOf(other, this.#end.attempt) === 'repeated';
  }

  #stands(
    request: EarlierRequest,
    { kind, of = '' }: NonNullable<EarlierRequest['mismatch']>,
  ): boolean {
    if (kind === 'unknown') return true;
    const other = this.#requests.get(of);
    if (other === undefined) return false;
    // `other === request` means that the request was sent again without a key.
    if (kind === 'after-doubt')
      return other === request || (isInDoubt(this.#stateAtEnd(other)) && this.#mayHaveActed(other));
    // Here it means that a committed call reused the response to this exact request.
    return other === request || this.#requests.statusOf(other, this.#end.attempt) !== 'repeated';
  }
}
