/**
 * Tracks the unsafe requests of a segment and of earlier segments, and which of them each attempt has used.
 * The whole state can be rebuilt from the segment's records, so the controller of an accepted run reaches the
 * same conclusions as its gateway.
 */
import { must } from '@stormglass/core';
import type { ResponseRecord } from '../../ports/fetch-service.ts';
import {
  type KeptKeyedRequests,
  type KeptRequest,
  type KeyedRequest,
  parseKeyedRequests,
  type RequestClaim,
  textOfKeyedRequests,
} from '../../protocol/values/keyed-requests.ts';
import type { FetchOutcome } from '../../protocol/values/outbound.ts';
import type { Related } from './compare-request.ts';
import {
  type EarlierRequest,
  fromStored,
  idOfRequest,
  isReopenedFor,
  keyPathOfRequest,
  type OfCall,
  type RequestStatus,
  toStored,
  type Use,
  useOfStored,
} from './earlier-request.ts';
import { LaterTries } from './later-tries.ts';
import {
  accountOf,
  afterFlight,
  afterOutcome,
  afterSending,
  denialOf,
  type Effect,
  isInFlight,
  knownDeliveryOf,
  outweighs,
  wasReported,
} from './request-state.ts';

/** Records that a call of an attempt has used a request. */
interface Claim extends Pick<RequestClaim, 'attempt' | 'call' | 'retriedIn'> {
  readonly use: Use;
  /** The `key` of the call's own request, if it differs from the used request's key. */
  readonly reusedByKey: string | undefined;
}

/** One transmission of a request, which has been sent or is about to be. */
interface Sending {
  readonly entry: EarlierRequest;
  readonly keepsResponse: boolean;
  /** The request has a key, and this repeat has none, so the service cannot connect the two. */
  readonly lacksKey: boolean;
  /** The request's effect before this transmission. `undefined` for the first transmission. */
  readonly before: Effect | undefined;
}

const isWholeSuccess = (outcome: FetchOutcome): boolean =>
  outcome.type === 'response' &&
  outcome.delivery === 'acted' &&
  outcome.status < 300 &&
  outcome.isStreamed === undefined;

function addTo(index: Map<string, EarlierRequest[]>, name: string, entry: EarlierRequest): void {
  const group = index.get(name);
  if (group === undefined) index.set(name, [entry]);
  else group.push(entry);
}

/**
 * Merges a second stored entry for the same request, such as an entry from a dry run. The greater effect
 * wins.
 */
function takeGreaterEffect(entry: EarlierRequest, kept: KeptRequest): void {
  const { effect } = fromStored(kept).state;
  if (!outweighs(effect, entry.state.effect)) return;
  const account = accountOf({
    isAccountedFor: kept.isAccountedFor,
    wasReported: wasReported(entry.state),
  });
  entry.state = { ...entry.state, effect, account };
  entry.status = kept.status;
  entry.response = kept.response;
}

export class KeyedRequests {
  readonly inherited: KeptKeyedRequests;
  readonly #entries = new Map<string, EarlierRequest>();
  readonly #claims = new Map<EarlierRequest, Claim[]>();
  readonly #byDigest = new Map<string, EarlierRequest[]>();
  readonly #byKey = new Map<string, EarlierRequest[]>();
  readonly #byLookup = new Map<string, EarlierRequest[]>();
  readonly #byKeyPath = new Map<string, EarlierRequest[]>();
  readonly #sendings = new Map<number, Sending>();
  readonly #tries = new Map<string, LaterTries>();

  /** @param earlier the serialized requests inherited from the previous segment or run */
  constructor(earlier: string | undefined) {
    this.inherited = parseKeyedRequests(earlier);
    for (const kept of this.inherited.requests) {
      const entry = this.#entries.get(idOfRequest(kept));
      if (entry === undefined) this.#add(kept);
      else takeGreaterEffect(entry, kept);
    }
  }

  /** Loads saved records, in any order. The outcome of an intent without a response stays unknown. */
  noteSaved(records: readonly ResponseRecord[]): void {
    const inOrder = records.toSorted((a, b) => a.ordinal - b.ordinal);
    const answers = new Map(
      inOrder.filter(({ intent }) => !intent).map((one) => [one.ordinal, one]),
    );
    for (const { ordinal, intent } of inOrder) {
      if (intent?.keyed === undefined || this.#sendings.has(ordinal)) continue;
      const { entry } = this.noteSending(ordinal, intent.keyed.attempt, intent.keyed.request);
      const answer = answers.get(ordinal);
      if (answer !== undefined) this.noteOutcome(ordinal, answer.outcome, answer.isUnheard);
      entry.state = afterFlight(entry.state);
    }
    for (const { claim } of records) if (claim !== undefined) this.noteClaim(claim);
  }

  noteSending(ordinal: number, attempt: string, request: KeyedRequest): Sending {
    const known = this.#entries.get(idOfRequest(request));
    const entry =
      known ?? this.#add({ ...request, outcome: 'unknown', timesSent: 0, isAccountedFor: false });
    const sending = {
      entry,
      keepsResponse: request.keepsResponse === true,
      lacksKey: request.isKeyless === true && entry.isKeyless !== true,
      before: known?.state.effect,
    };
    this.#sendings.set(ordinal, sending);
    entry.state = afterSending(entry.state);
    entry.lastOrdinal = ordinal;
    if (entry.timesSent !== undefined) entry.timesSent += 1;
    entry.mismatch = request.mismatch ?? entry.mismatch;
    entry.wasLookedUpAgain = undefined;
    const { call, retriedIn, lentTo } = request;
    const how = lentTo === undefined ? 'repeated' : 'lent';
    this.noteClaim({ attempt, of: entry.id, call, retriedIn, how, lentTo });
    return sending;
  }

  /** @param hasCallEnded whether the request's call ended before the outcome arrived */
  noteOutcome(ordinal: number, outcome: FetchOutcome, hasCallEnded = false): void {
    const sending = this.#sendings.get(ordinal);
    if (sending === undefined) return;
    const { entry, before, keepsResponse, lacksKey } = sending;
    entry.state = afterOutcome(entry.state, before, outcome, hasCallEnded);
    if (lacksKey && before !== undefined && denialOf(entry.state.effect) === 'rejected')
      entry.state = { ...entry.state, effect: before };
    if (entry.state.effect.delivery !== knownDeliveryOf(outcome)) return;
    entry.status = outcome.type === 'response' ? outcome.status : undefined;
    if (!keepsResponse || !isWholeSuccess(outcome)) return;
    // Without a key, the service has acted anew, and the run has continued with the later response.
    if (entry.response === undefined || entry.isKeyless === true) entry.response = outcome;
  }

  /** Records that the request's call has ended. Returns whether the response was still outstanding. */
  noteCallEnded(ordinal: number): boolean {
    const entry = this.#sendings.get(ordinal)?.entry;
    if (entry === undefined || !isInFlight(entry.state)) return false;
    entry.state = { ...entry.state, reply: 'abandoned' };
    return true;
  }

  /** @returns whether the claim added any new information */
  noteClaim({ of, how, lentTo, ...claim }: RequestClaim): boolean {
    if (how === 'next-try') {
      this.noteCall(claim.attempt, claim.call);
      return true;
    }
    const entry = this.#entries.get(of);
    if (entry === undefined) return false;
    if (how === 'asked') {
      const { wasLookedUpAgain = false } = entry;
      entry.wasLookedUpAgain = true;
      return !wasLookedUpAgain;
    }
    this.noteCall(claim.attempt, claim.call);
    const [claims, use] = [this.#claimsOn(entry), useOfStored(how)];
    const isKnown = claims.some(
      (other) => other.attempt === claim.attempt && other.call === claim.call && other.use === use,
    );
    if (isKnown) return false;
    claims.push({ ...claim, use, reusedByKey: lentTo });
    this.#noteCorrected(entry, claim.attempt);
    return true;
  }

  /**
   * If a try has both a rejected request and another request with the same key, it has corrected the rejected
   * request.
   */
  #noteCorrected({ key }: EarlierRequest, attempt: string): void {
    const ofAttempt = (this.#byKey.get(key) ?? []).filter(
      (one) => this.claimOn(one, attempt) !== undefined,
    );
    for (const earlier of ofAttempt.length > 1 ? ofAttempt : [])
      if (earlier.state.effect.delivery === 'rejected') earlier.isCorrected = true;
  }

  /** Records that the attempt has reached this call, which may be a later try of an earlier call. */
  noteCall(attempt: string, call: string): void {
    const tries = this.#tries.get(attempt) ?? new LaterTries();
    this.#tries.set(attempt, tries);
    tries.note(call);
  }

  get all(): readonly EarlierRequest[] {
    return [...this.#entries.values()];
  }

  get(id: string): EarlierRequest | undefined {
    return this.#entries.get(id);
  }

  /**
   * The single request that this lookup preceded. Returns `undefined` if the service may have acted on
   * several such requests, or if the lookup later preceded an unrelated request, whatever its outcome.
   */
  onlyOneAfter(lookup: string): EarlierRequest | undefined {
    const all = this.#byLookup.get(lookup) ?? [];
    const [first, second] = all
      .values()
      .filter(({ state }) => state.effect.delivery !== 'rejected');
    if (first === undefined || second !== undefined) return undefined;
    const hasMovedOn = all.some(
      ({ key, digest, lastOrdinal }) =>
        lastOrdinal > first.lastOrdinal && key !== first.key && digest !== first.digest,
    );
    return hasMovedOn ? undefined : first;
  }

  /** The highest `lastOrdinal` below `before` among the requests that this lookup preceded. */
  lastSendingAfter(lookup: string, before: number): number | undefined {
    let last: number | undefined;
    for (const { lastOrdinal } of this.#byLookup.get(lookup) ?? [])
      if (lastOrdinal < before) last = Math.max(last ?? 0, lastOrdinal);
    return last;
  }

  claimsIn(entry: EarlierRequest, attempt: string): Claim[] {
    return this.#claimsOn(entry).filter((one) => one.attempt === attempt);
  }

  sentAs(ordinal: number): EarlierRequest | undefined {
    return this.#sendings.get(ordinal)?.entry;
  }

  /** The open requests that this lookup preceded. */
  openAfter(lookup: string, attempt: string): EarlierRequest[] {
    const all = this.#byLookup.get(lookup) ?? [];
    return all.filter((one) => this.statusOf(one, attempt) === 'open');
  }

  relatedTo(
    request: Pick<KeyedRequest, 'key' | 'digest' | 'keyPath' | 'call'>,
    attempt: string,
  ): Omit<Related, 'isExpectedAgain' | 'hasReusedWrongly' | 'wasNotFound' | 'sendsAll'> {
    return {
      same: this.#entries.get(idOfRequest(request)),
      withContent: this.#byDigest.get(request.digest) ?? [],
      withKey: this.#byKey.get(request.key) ?? [],
      // Only a restart can abandon a request.
      ofCall: this.#tries.size > 1 ? (this.#byKeyPath.get(keyPathOfRequest(request)) ?? []) : [],
      statusOf: (one) => this.statusOf(one, attempt, request),
      isAbandoned: (one) => this.#isAbandoned(one, attempt),
      reusedByKey: (one) => this.#reusedByKey(one, attempt, request),
      isOfEarlierTry: (one) => this.#isOfEarlierTry(one, attempt),
      isIncomplete: this.inherited.isIncomplete === true,
    };
  }

  /** @param asker the request for whose call it must be open; without it, any call counts */
  statusOf({ id }: Pick<EarlierRequest, 'id'>, attempt: string, asker?: OfCall): RequestStatus {
    const entry = this.#entries.get(id);
    if (entry === undefined) return 'repeated';
    const claim = this.claimOn(entry, attempt);
    if (claim !== undefined) return claim.use;
    if (entry.committedUse === undefined) return 'open';
    const isOpen =
      asker === undefined
        ? entry.isReopened === true || this.#isReplaced(entry.call, attempt)
        : isReopenedFor(asker, entry);
    if (isOpen) return 'open';
    return entry.committedUse === 'response-reused' ? 'reuse-committed' : 'repeated';
  }

  /** Serializes the requests of a dry run, which include only those that it sent itself. */
  textOfSent(more: Pick<KeptKeyedRequests, 'stopped'>): string {
    const sent = new Set(this.#sendings.values().map(({ entry }) => entry));
    return textOfKeyedRequests({ requests: Array.from(sent, toStored), ...more });
  }

  #reusedByKey(earlier: EarlierRequest, attempt: string, asker: OfCall): string | undefined {
    const status = this.statusOf(earlier, attempt, asker);
    if (status !== 'response-reused')
      return status === 'reuse-committed' ? earlier.reusedByKey : undefined;
    const entry = this.#entries.get(earlier.id);
    return entry && this.claimOn(entry, attempt)?.reusedByKey;
  }

  #claimsOn(entry: EarlierRequest): Claim[] {
    return must(this.#claims.get(entry), 'each request has its claims');
  }

  #isAbandoned(entry: EarlierRequest, attempt: string): boolean {
    const claims = this.#claimsOn(entry);
    return claims.length > 0 && claims.every((one) => one.attempt !== attempt);
  }

  /** The last claim of the attempt whose call no `retry` has replaced. */
  claimOn(entry: EarlierRequest, attempt: string): Claim | undefined {
    return this.#claimsOn(entry).findLast(
      (one) => one.attempt === attempt && !this.#isReplaced(one.call, attempt),
    );
  }

  #isReplaced(call: string, attempt: string): boolean {
    return this.#tries.get(attempt)?.hasReplaced(call) === true;
  }

  /** Whether the request is open only because a node's `retry` replaced its call in this attempt. */
  #isOfEarlierTry({ id }: EarlierRequest, attempt: string): boolean {
    const entry = this.#entries.get(id);
    if (entry === undefined || this.statusOf(entry, attempt) !== 'open') return false;
    return entry.committedUse !== undefined || this.claimsIn(entry, attempt).length > 0;
  }

  #add(kept: KeptRequest): EarlierRequest {
    const entry = fromStored(kept);
    this.#claims.set(entry, []);
    this.#entries.set(entry.id, entry);
    addTo(this.#byDigest, entry.digest, entry);
    addTo(this.#byKey, entry.key, entry);
    addTo(this.#byKeyPath, keyPathOfRequest(entry), entry);
    if (entry.lookup !== undefined) addTo(this.#byLookup, entry.lookup, entry);
    return entry;
  }
}
