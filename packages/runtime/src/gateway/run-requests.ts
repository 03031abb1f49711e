/**
 * Sends the requests of one run and records their responses. A new attempt does not resend a request unless
 * its outcome is unknown.
 *
 * A request is identified by its node, its content, and the number of equal requests that the node has
 * already made in the attempt. Its position among all requests would not work, since concurrent requests can
 * change order. The content of an unsafe request excludes its headers, where libraries put random keys, dates
 * and signatures.
 */
import { type Failure, MAIN_SPACE, must } from '@stormglass/core';
import { RECORDED_BYTES_MAX, type RunLimits, SAVED_RESPONSE_BYTES_MAX } from '../limits.ts';
import {
  ENDED_BEFORE_INTENT,
  type FetchOrigin,
  type FetchService,
  type Intent,
  type OpenResponse,
  type ResponseKeeper,
  type ResponseRecord,
  type SentRequest,
} from '../ports/fetch-service.ts';
import type { Timers } from '../ports/timers.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import type { JudgeTerms, KeyedRequest, RequestClaim } from '../protocol/values/keyed-requests.ts';
import {
  fetchFailed,
  type FetchOutcome,
  type FetchRequest,
  hostOfUrl,
  type InterruptedRequest,
  isSafeRequest,
  tracedPartsOf,
  type UnsafeRequest,
  withIdempotencyHeader,
} from '../protocol/values/outbound.ts';
import { answerInPlace } from './held-requests.ts';
import { Intents } from './intents.ts';
import { PrecedingLookups } from './judge/preceding-lookups.ts';
import { recordOfClaim, RepeatGuard, type Decision } from './judge/repeat-guard.ts';
import { receiptOfAnswer } from './judge/earlier-request.ts';
import { isAnswer } from './judge/receipts.ts';
import { openFindingOf, RequestAccount } from './judge/request-account.ts';
import { StreamedBodies } from './streamed-bodies.ts';
import { SentLists } from './sent-lists.ts';
import { SentRequests } from './sent-requests.ts';
import type { SegmentRequests } from '../protocol/values/request-log.ts';

type Asked = MessageOf<'outbound'>;
type Fetch = Extract<Asked['ask'], { type: 'fetch' }>;
type Read = Extract<Asked['ask'], { type: 'read' }>;
export type Requester = Pick<Asked, 'from' | 'request' | 'attempt'>;
type Place = Pick<Asked, 'attempt' | 'node'>;
type Answer = Omit<MessageOf<'executor.fetched'>, 'type' | 'request'>;

interface Entry {
  readonly ordinal: number;
  readonly outcome: Promise<FetchOutcome>;
  /** Set while the request is in flight. */
  readonly abort?: () => void;
  /** Set while a request is in flight whose response may stream. */
  readonly opened?: Promise<OpenResponse> | undefined;
  /** A call has taken a part of the streamed body. */
  isRead?: true;
  /** The request is waiting for its intent to be saved. */
  isHeld?: boolean;
  /** For a keyed request, whether its intent has become durable. */
  readonly savedIntent?: Promise<boolean> | undefined;
  hasOutcome?: true;
  /** The request was not sent, or a fault cut its stream, so nothing is recorded or answered. */
  isDropped?: true;
  /** The call of an unsafe request has ended before the outcome came. */
  isUnheard?: true;
  /** The outcome was recorded in full. */
  readonly isWhole?: boolean;
  readonly unsafe: UnsafeRequest | undefined;
}

interface RunRequestsOptions extends Omit<FetchOrigin, 'node'> {
  readonly trace: boolean;
  readonly limits: RunLimits;
  readonly service: FetchService;
  readonly keeper: ResponseKeeper | undefined;
  /** Called when an intent cannot be saved, so the run cannot continue for now. */
  readonly onRefused: (failure: Failure) => void;
  /**
   * Periodically notifies `requester` that it is waiting for a save. A new attempt may become the requester
   * in the meantime.
   */
  readonly tellOfSave: (saved: Promise<unknown>, requester: () => Requester | undefined) => void;
  readonly timers: Timers;
  /**
   * Notifies a call that its request is being held back because of a conflict, or that it has been released.
   */
  readonly tellKeptBack: (requester: Requester, isKeptBack: boolean) => void;
  /**
   * Called when the attempt must restart because one of its calls reused the response to a different request.
   */
  readonly onWrongReuse: (attempt: number) => void;
}

const RECORD_OVERHEAD_BYTES = 256;

function sizeOf(outcome: FetchOutcome): number {
  if (outcome.type === 'error') return RECORD_OVERHEAD_BYTES + outcome.message.length;
  const head = outcome.headers.reduce((sum, [name, value]) => sum + name.length + value.length, 0);
  return Math.max(outcome.bytes, RECORD_OVERHEAD_BYTES + outcome.url.length + head);
}

/**
 * The outcome that a new attempt gets if the response was not recorded. `undefined` if it may send the
 * request again.
 */
const inPlaceOfResponse = (
  request: FetchRequest,
  why: string,
  received: FetchOutcome,
): FetchOutcome | undefined =>
  isSafeRequest(request)
    ? undefined
    : fetchFailed(`An earlier attempt sent this ${request.method}, and ${why}.`, received.delivery);

const BOUNDARY = /^\s*multipart\/.*;\s*boundary="?([^";]+)/iu;

const boundaryOf = ({ headers }: FetchRequest): string | undefined =>
  BOUNDARY.exec(headers.find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? '')?.[1];

const isWhole = (outcome: FetchOutcome | undefined): outcome is FetchOutcome =>
  outcome !== undefined && (outcome.type === 'error' || outcome.isStreamed === undefined);

const isResponseBelow500 = (outcome: FetchOutcome): outcome is FetchOutcome & { status: number } =>
  outcome.type === 'response' && outcome.status < 500;

/** The inverse of `#keyOf`. */
function partsOfKey(key: string): { readonly earlier: number; readonly digest: string } {
  const [count, , ...digest] = key.split(' ');
  return { earlier: Number(count) - 1, digest: digest.join(' ') };
}

const TOO_LARGE = 'its response was too large to record';
const ABORTED = 'aborted it';
const UNKNOWN = fetchFailed('The outcome of the request is unknown.');
const WITHDRAWN = fetchFailed('The request was aborted.', 'not-sent');

const withdrawalKeyOf = (ordinal: number): string => `withdrawal ${ordinal}`;

export class RunRequests {
  readonly #options: RunRequestsOptions;
  readonly #loaded: Promise<void>;
  readonly #entries = new Map<string, Entry>();
  /** By attempt, node and digest: how often that request was made. */
  readonly #counts = new Map<string, number>();
  /** The key of each unanswered fetch, by its executor and its number there. */
  readonly #unanswered = new Map<string, string>();
  readonly #streamed = new StreamedBodies();
  /** For each key, the requester in the latest attempt that made the request. */
  readonly #requesters = new Map<string, Requester>();
  /** Whether any responses were loaded. Their digests may include the headers of an unsafe request. */
  #hasLoaded = false;
  readonly #intents = new Intents();
  readonly #sent = new SentLists();
  readonly #requests = new SentRequests();
  /** Whether all withdrawals so far have become durable. Later intents wait for that, in their order. */
  #savedWithdrawals: Promise<boolean> | undefined;
  #savedShield: Promise<boolean> | undefined;
  /** The loaded records, kept until they are passed to the repeat guard. */
  #saved: readonly ResponseRecord[] = [];
  /** Created only for a run with unsafe requests. */
  #judge: RepeatGuard | undefined;
  #lookups = new PrecedingLookups();
  /** The fetches that the repeat guard is holding back, keyed like `#unanswered`. */
  readonly #keptBack = new Set<string>();
  /** By call, the last attempt that has been notified of its interrupted requests. */
  readonly #notifiedIn = new Map<string, number>();
  #attempt = 0;
  #lastOrdinal = 0;
  #bytes = 0;
  #hasEnded = false;
  #hasFailed = false;
  #isCutShort = false;
  #isPaused = false;
  /** The run has ended, and no retry will have to know which requests it has sent. */
  #isFinal = false;
  /** An unsafe request has left, or may have. */
  #hasSent = false;

  constructor(options: RunRequestsOptions) {
    this.#options = options;
    this.#loaded = this.#load();
  }

  get recordedBytes(): number {
    return this.#bytes;
  }

  /**
   * Resolves with `undefined` if the run is cut short, so that a call that missed its cancellation does not
   * continue.
   */
  async fetch(asked: Asked, fetch: Fetch): Promise<Answer | undefined> {
    await this.#loaded;
    // The run may have been cut short while the records were loading, and the keeper may then have given up
    // on them.
    if (this.#isCutShort) return undefined;
    if (asked.attempt > this.#attempt) this.#beginAttempt(asked.attempt);
    const digests = this.#digestsOf(fetch.fetch);
    const keyed = this.#keyedOf(asked, fetch);
    const place = this.#placeOf(asked, keyed);
    const settling = keyed && this.#keepBack(asked, keyed, this.#keyOf(place, digests));
    if (settling !== undefined && !(await settling)) return undefined;
    const key = this.#keyOf(place, digests);
    for (const digest of digests) this.#count(place, digest);
    const known = this.#entries.get(key);
    const { limits } = this.#options;
    if (known === undefined && this.#lastOrdinal >= limits.requests) {
      const message = `A run in this space may send at most ${limits.requests} requests.`;
      return { outcome: fetchFailed(message, 'not-sent'), isReplayed: false };
    }
    const { from, request, attempt } = asked;
    if (attempt >= (this.#requesters.get(key)?.attempt ?? 0))
      this.#requesters.set(key, { from, request, attempt });
    const isUnsafe = !isSafeRequest(fetch.fetch);
    const named = asked.hold !== undefined && isUnsafe && { sendAs: key };
    const inPlace = known === undefined ? this.#answerInPlace(asked, fetch, key) : undefined;
    if (inPlace !== undefined) return { ...inPlace, ...named };
    const decision = isUnsafe ? this.#decide(asked, keyed, known) : undefined;
    if (decision?.type === 'stop' || decision?.type === 'restart' || decision?.type === 'reuse') {
      const answer = await this.#answerUnsent(asked, key, decision);
      return answer && { ...answer, ...named };
    }
    this.#hasSent ||= isUnsafe;
    if (isUnsafe) this.#sent.note(asked.node, fetch.items);
    const sending = decision?.type === 'send' ? decision : undefined;
    const { idempotencyKey } = sending ?? {};
    const sent =
      idempotencyKey === undefined
        ? fetch
        : { ...fetch, fetch: withIdempotencyHeader(fetch.fetch, idempotencyKey) };
    const entry = known ?? this.#send(key, asked, sent, sending?.keyed);
    const claiming =
      decision?.type === 'replay' ? this.#saveClaims(key, [decision.claim]) : undefined;
    this.#judge?.lookAgain();
    const { ordinal, outcome, opened } = entry;
    this.#unanswered.set(idOf(asked), key);
    const first = await (opened === undefined ? outcome : Promise.race([opened, outcome]));
    if ('head' in first) {
      const onRead = (): void => void (entry.isRead = true);
      this.#streamed.add(idOf(asked), { ordinal, open: first, outcome, onRead });
    } else this.#unanswered.delete(idOf(asked));
    const got = 'head' in first ? first.head : first;
    const isNewLookup = !isUnsafe && known === undefined && isResponseBelow500(got);
    const saving = isNewLookup
      ? this.#saveClaims(key, this.#judge?.onLookup(fetch.fetch.url, attempt, got.status))
      : claiming;
    if (saving !== undefined && !(await saving)) return undefined;
    if (this.#isCutShort || entry.isDropped === true) return undefined;
    if (entry.unsafe === undefined) this.#intents.noteSafe(asked.node, key);
    if (!isUnsafe) this.#lookups.note(asked.node, fetch.fetch.url);
    const interrupted = this.#unreportedTo(asked);
    const receipt = this.#receiptOf(fetch.fetch, ordinal, got);
    const answer = { ordinal, outcome: got, ...named, ...(receipt && { receipts: [receipt] }) };
    return {
      ...answer,
      isReplayed: known !== undefined,
      ...(interrupted && { interrupted }),
      ...(idempotencyKey !== undefined && { idempotencyKey }),
    };
  }

  #receiptOf(request: FetchRequest, ordinal: number, got: FetchOutcome): string | undefined {
    if (this.#judge === undefined || !isAnswer(got)) return undefined;
    if (isSafeRequest(request))
      return isResponseBelow500(got)
        ? this.#judge.receiptOfLookup(request.url, ordinal)
        : undefined;
    const answered = this.#judge.requests.sentAs(ordinal);
    return answered && receiptOfAnswer(answered);
  }

  #judgeBy(terms: JudgeTerms): RepeatGuard {
    this.#judge ??= new RepeatGuard(terms, this.#saved, this.#options.timers);
    this.#saved = [];
    return this.#judge;
  }

  #keyedOf(
    { judge: terms, node, attempt }: Asked,
    { fetch: request, key }: Fetch,
  ): KeyedRequest | undefined {
    const judge = terms && this.#judgeBy(terms);
    if (judge === undefined || key === undefined) return undefined;
    const host = hostOfUrl(request.url);
    // A harmless host is asked again by every retry, so the repeat guard need not know of it.
    if (this.#isHarmless(host)) return undefined;
    const origin = `${this.#options.invocation} ${judge.tagOf(attempt)}`;
    const lookup = this.#lookups.before(node, host);
    const digestOf = (one: FetchRequest): string => this.#bareDigestOf(one);
    return judge.describe({ request, key, origin, host, lookup, digestOf });
  }

  /**
   * A dry run identifies a request by its key in `#entries`, so with a hold that key must not depend on the
   * run.
   */
  #placeOf(asked: Asked, keyed: KeyedRequest | undefined): Place {
    const { attempt, node, hold } = asked;
    if (keyed === undefined || hold !== undefined || this.#judge === undefined) return asked;
    return { attempt, node: this.#judge.placeOf(node, keyed) };
  }

  /**
   * Resolves with whether the request is still wanted. `undefined` if it need not wait for the repeat guard.
   */
  #keepBack(asked: Asked, keyed: KeyedRequest, key: string): Promise<boolean> | undefined {
    if (asked.hold !== undefined || this.#entries.has(key)) return undefined;
    const { tellKeptBack } = this.#options;
    const id = idOf(asked);
    const isGone = (): boolean =>
      !this.#keptBack.has(id) || this.#hasEnded || asked.attempt < this.#attempt;
    const settling = this.#judge?.whenSettled(keyed, asked.attempt, isGone);
    if (settling === undefined) return undefined;
    this.#keptBack.add(id);
    tellKeptBack(asked, true);
    return settling.then(() => {
      const isWanted = !isGone();
      this.#keptBack.delete(id);
      if (isWanted && !this.#judge?.wouldStop(keyed, asked.attempt)) tellKeptBack(asked, false);
      return isWanted;
    });
  }

  #decide(
    { attempt, node, judge: terms }: Asked,
    keyed: KeyedRequest | undefined,
    known: Entry | undefined,
  ): Decision | undefined {
    if (known === undefined)
      return keyed && this.#judge?.decide(keyed, attempt, terms?.conflictKey);
    return this.#judge?.decideReplay(known.ordinal, keyed ?? { call: node }, attempt);
  }

  /** Answers a request that is not sent and has no recorded outcome of its own. */
  async #answerUnsent(
    asked: Asked,
    key: string,
    decision: Exclude<Decision, { type: 'send' | 'replay' }>,
  ): Promise<Answer | undefined> {
    if (decision.type === 'restart') {
      this.#options.tellKeptBack(asked, true);
      this.#options.onWrongReuse(asked.attempt);
      return undefined;
    }
    if (decision.type === 'stop') {
      const { failure } = decision;
      const outcome = {
        type: 'error',
        code: failure.type,
        message: failure.detail,
        delivery: 'not-sent',
      } as const;
      return { outcome, isReplayed: false, notSent: 'held', failure };
    }
    this.#sent.note(asked.node);
    this.#judge?.lookAgain();
    if ((await this.#saveClaims(key, [decision.claim])) === false || this.#isCutShort)
      return undefined;
    const receipts = [receiptOfAnswer(decision.earlier)];
    return { outcome: decision.response, isReplayed: false, notSent: 'recorded', receipts };
  }

  /**
   * Like `#saveFirst`, for claims. The controller uses them to determine which requests a checkpoint has
   * committed.
   */
  #saveClaims(
    key: string,
    claims: readonly (RequestClaim | undefined)[] = [],
  ): Promise<boolean> | undefined {
    const saves = claims.flatMap(
      (claim) => (claim && this.#saveFirst({ ...recordOfClaim(claim), outcome: UNKNOWN })) ?? [],
    );
    if (saves.length === 0) return undefined;
    const saving = Promise.all(saves).then((all) => all.every(Boolean));
    this.#tellOfSave(key, saving);
    return saving;
  }

  /** Computes the findings at the end of a segment, and the requests that a retry needs to know. */
  async judgeEnd(
    { terms, isDryRun, ...end }: NonNullable<MessageOf<'outbound-end'>['judged']>,
    attempt: number,
  ): Promise<Pick<MessageOf<'scheduler.outbound-ended'>, 'findings' | 'keyedRequests'>> {
    await this.#loaded;
    const judge = this.#judgeBy(terms);
    const stopped = judge.stoppedIn(attempt);
    const hasFailed = end.hasFailed || isDryRun;
    const account = new RequestAccount(judge.requests, { ...end, hasFailed }, this.#isHarmless);
    const findings = account.findings();
    // No retry would make the replaced request again, so it needs a person now.
    const replaced = judge.replacedIn(attempt);
    if (replaced !== undefined) findings.mismatches.unshift(openFindingOf('replaced', replaced));
    if (!isDryRun)
      return { findings, ...(hasFailed && { keyedRequests: account.textAfter({ stopped }) }) };
    // A dry run makes only a part of the requests, and commits none.
    const mismatches = findings.mismatches.filter(({ isTold }) => isTold !== true);
    return {
      findings: { mismatches, unaccounted: [], withdrawn: [] },
      keyedRequests: judge.requests.textOfSent({ stopped }),
    };
  }

  readonly #isHarmless = (host: string): boolean =>
    this.#options.service.isHarmless?.(this.#options.space, host) === true;

  /**
   * Answers a dry run's request without sending it. Nothing is recorded, since a new attempt would get the
   * same answer.
   */
  #answerInPlace({ hold, node }: Asked, { fetch }: Fetch, key: string): Answer | undefined {
    if (hold === undefined) return undefined;
    const { keeper, invocation, trace } = this.#options;
    const asked = { node, request: fetch, key, ...partsOfKey(key) };
    const answer = answerInPlace(hold, asked, this.#hasSent);
    if (answer === undefined) return undefined;
    const isHeld = answer.notSent === 'held';
    if (trace) keeper?.archiveRequest(invocation, isHeld ? key : `${this.#lastOrdinal + 1}`, fetch);
    if (isHeld) return { ...answer, isReplayed: false };
    this.#lastOrdinal += 1;
    if (trace) keeper?.archive(invocation, this.#lastOrdinal, answer.outcome);
    return { ...answer, ordinal: this.#lastOrdinal, isReplayed: false };
  }

  /** Like {@link fetch}, for the body of a response that streams. */
  async read({ from }: Asked, { fetch, what }: Read): Promise<Answer | undefined> {
    const read = await this.#streamed.read(idOf({ from, request: fetch }), what);
    return this.#isCutShort ? undefined : { ...read, isReplayed: false };
  }

  async sent(): Promise<Pick<SentLists, 'get' | 'all'>> {
    await this.#loaded;
    return this.#sent;
  }

  async requests(): Promise<SegmentRequests> {
    await this.#loaded;
    return this.#requests.all();
  }

  /** Resolves with whether the shielded node at this path may begin. */
  shield(path: string): Promise<boolean> {
    const record = { key: 'shield', ordinal: 0, outcome: UNKNOWN, shield: path };
    return (this.#savedShield ??= this.#saveFirst(record) ?? Promise.resolve(true));
  }

  /** Resolves with whether the call, which is a later try of a node, may begin. */
  async noteNextTry(call: string, attempt: number): Promise<boolean> {
    await this.#loaded;
    const claim = this.#judge?.onNextTry(call, attempt);
    const saving = claim && this.#saveFirst({ ...recordOfClaim(claim), outcome: UNKNOWN });
    return saving ?? true;
  }

  /**
   * Resolves when the result of the call at this path is as durable as the responses that it has received.
   */
  async noteReturned(node: string, value: string): Promise<void> {
    const { keeper, invocation } = this.#options;
    const record = {
      key: `result ${node}`,
      ordinal: 0,
      outcome: UNKNOWN,
      returned: { node, value },
    };
    await this.#loaded;
    this.#requests.note([record]);
    await keeper?.save(invocation, record);
  }

  async abort(asked: Asked): Promise<void> {
    await this.#loaded;
    if (this.#keptBack.delete(idOf(asked))) this.#judge?.lookAgain();
    const key = this.#unanswered.get(idOf(asked)) ?? '';
    if (asked.ask.type === 'abort' && asked.ask.ifUnsent === true)
      this.#withdraw(asked.attempt, key);
    else {
      this.#entries.get(key)?.abort?.();
      this.#streamed.delete(idOf(asked));
    }
  }

  /**
   * Forgets a request that has not been sent. The call's next try takes over its position among equal
   * requests.
   */
  #withdraw(attempt: number, key: string): void {
    const entry = this.#entries.get(key);
    if (entry === undefined) return;
    if (entry.isHeld !== true) {
      if (this.#judge?.requests.noteCallEnded(entry.ordinal) === true) entry.isUnheard = true;
      return;
    }
    entry.isDropped = true;
    entry.abort?.();
    this.#entries.delete(key);
    const equals = `${attempt} ${key.slice(key.indexOf(' ') + 1)}`;
    this.#counts.set(equals, (this.#counts.get(equals) ?? 1) - 1);
    this.#saveWithdrawal(entry);
  }

  /**
   * Records that a keyed request has not left. Otherwise its intent would make it look sent after a crash,
   * and it could be repeated although another request has taken its idempotency key since.
   */
  #saveWithdrawal({ ordinal, savedIntent }: Entry): void {
    if (savedIntent === undefined) return;
    const record = { key: withdrawalKeyOf(ordinal), ordinal, outcome: WITHDRAWN };
    this.#requests.note([record]);
    // Without a durable intent, the next try may give this ordinal to another request.
    const saves = [
      this.#savedWithdrawals ?? Promise.resolve(true),
      this.#saveAfter(savedIntent, record),
    ];
    this.#savedWithdrawals = Promise.all(saves).then((all) => all.every(Boolean));
  }

  /**
   * Ends the run's requests. Requests that the function did not await continue, unless the run was cut short
   * or part of the response has been read.
   */
  end({
    isCutShort,
    isPaused = false,
    wantsSent,
    judged,
  }: Pick<MessageOf<'outbound-end'>, 'isCutShort' | 'isPaused' | 'wantsSent' | 'judged'>): void {
    this.#hasEnded = true;
    this.#hasFailed = isCutShort || isPaused || wantsSent === true || judged?.hasFailed === true;
    this.#isCutShort = isCutShort;
    this.#isPaused = isPaused;
    this.#isFinal = wantsSent !== true;
    this.#judge?.lookAgain();
    for (const { abort, opened, isRead } of this.#entries.values()) {
      if (isCutShort || isRead === true) abort?.();
      else void opened?.then(({ drain }) => drain());
    }
  }

  /**
   * Drops streamed responses that an earlier attempt has partly read. Those parts are gone, so the outcome
   * counts as unknown.
   */
  #beginAttempt(attempt: number): void {
    this.#attempt = attempt;
    for (const [key, entry] of this.#entries) {
      if (entry.isRead !== true || entry.hasOutcome === true) continue;
      entry.isDropped = true;
      entry.abort?.();
      this.#entries.delete(key);
      this.#forgetBefore(entry.ordinal);
    }
    this.#intents.beginAttempt();
    this.#lookups = new PrecedingLookups();
    this.#judge?.lookAgain();
  }

  /**
   * Discards the recorded lookups that led up to an unsafe request whose outcome is unknown. Responses
   * recorded after that request are kept.
   */
  #forgetBefore(ordinal: number): void {
    for (const key of this.#intents.noteInterrupted(ordinal)) {
      const entry = this.#entries.get(key);
      if (entry !== undefined && entry.ordinal < ordinal && entry.abort === undefined)
        this.#entries.delete(key);
    }
  }

  /** Returns the call's interrupted requests, at most once per attempt. */
  #unreportedTo({ attempt, node }: Asked): InterruptedRequest[] | undefined {
    const interrupted = this.#intents.interruptedOf(node);
    if (interrupted.length === 0 || this.#notifiedIn.get(node) === attempt) return undefined;
    this.#notifiedIn.set(node, attempt);
    return interrupted;
  }

  /**
   * The digests under which the request may have been recorded. A new request is recorded under the first.
   */
  #digestsOf(request: FetchRequest): readonly string[] {
    const { service } = this.#options;
    if (isSafeRequest(request)) return [service.digest(request)];
    const bare = this.#bareDigestOf(request);
    // A loaded record's digest may include the headers, and a digest cannot be migrated.
    return this.#hasLoaded ? [...new Set([bare, service.digest(request)])] : [bare];
  }

  #bareDigestOf(request: FetchRequest): string {
    const bare = { ...request, headers: [], redirect: 'follow' as const };
    return this.#options.service.digest(bare, boundaryOf(request));
  }

  /** The key that the call's next request with these digests has. */
  #keyOf({ attempt, node }: Place, digests: readonly string[]): string {
    const keys = digests.map(
      (digest) =>
        `${(this.#counts.get(`${attempt} ${node} ${digest}`) ?? 0) + 1} ${node} ${digest}`,
    );
    return keys.find((key) => this.#entries.has(key)) ?? must(keys[0], 'a request has a key');
  }

  #count({ attempt, node }: Place, digest: string): void {
    const equals = `${attempt} ${node} ${digest}`;
    this.#counts.set(equals, (this.#counts.get(equals) ?? 0) + 1);
  }

  async #load(): Promise<void> {
    const { keeper, invocation, trace } = this.#options;
    const records = (await keeper?.load(invocation)) ?? [];
    const answered = new Set<number>();
    this.#saved = records;
    this.#sent.noteSaved(records);
    this.#requests.note(records);
    for (const { key, ordinal, outcome, unsafe, intent } of records) {
      if (ordinal === 0) continue;
      this.#lastOrdinal = Math.max(this.#lastOrdinal, ordinal);
      this.#hasSent ||= unsafe !== undefined;
      if (intent !== undefined) {
        if (unsafe !== undefined) this.#intents.noteSent({ ...intent, ...unsafe, ordinal });
        continue;
      }
      // A withdrawal is no response, so the lookups that led up to its request stay unsettled.
      if (key === withdrawalKeyOf(ordinal)) continue;
      answered.add(ordinal);
      this.#entries.set(key, { ordinal, outcome: Promise.resolve(outcome), unsafe });
      this.#hasLoaded = true;
      this.#bytes += sizeOf(outcome);
      // Archive the response again, since the history may have lost it when the previous server stopped.
      if (trace) keeper?.archive(invocation, ordinal, outcome, unsafe && partsOfKey(key).digest);
    }
    for (const { ordinal } of records.filter(({ intent }) => intent !== undefined)) {
      if (answered.has(ordinal)) this.#intents.noteAnswered(ordinal);
      else this.#forgetBefore(ordinal);
    }
  }

  #send(
    key: string,
    asked: Asked,
    { fetch, timeoutMs, streams, streamsAnyType, items, clocks }: Fetch,
    keyed: Intent['keyed'],
  ): Entry {
    const { space, invocation, trace, limits, service, keeper } = this.#options;
    const { node } = asked;
    this.#lastOrdinal += 1;
    const ordinal = this.#lastOrdinal;
    const unsafe = isSafeRequest(fetch)
      ? undefined
      : { node, method: fetch.method, host: hostOfUrl(fetch.url) };
    const aborted = Promise.withResolvers<undefined>();
    const opened = Promise.withResolvers<OpenResponse>();
    let sent: SentRequest | undefined;
    let head: FetchOutcome | undefined;
    let isAborted = false;
    const send = (): Promise<FetchOutcome> => {
      sent = service.send({ space, invocation, node }, fetch, {
        timeoutMs,
        responseBytesMax: limits.bodyBytes,
        streamedBytesMax: streams && (space === MAIN_SPACE ? Infinity : limits.bodyBytes),
        streamsAnyType,
      });
      if (trace) keeper?.archiveRequest(invocation, `${ordinal}`, fetch);
      void sent.opened?.then((open) => {
        head = open.head;
        // The call continues with the head, and may end before the body does.
        if (keyed !== undefined) this.#judge?.requests.noteOutcome(ordinal, head, entry.isUnheard);
        return opened.resolve(open);
      });
      return sent.outcome;
    };
    if (keyed !== undefined)
      this.#judge?.requests.noteSending(ordinal, keyed.attempt, keyed.request);
    const saving =
      unsafe && this.#saveIntent({ key, ordinal, unsafe }, asked, fetch, { items, clocks, keyed });
    this.#tellOfSave(key, saving);
    const sending =
      saving?.then((isSaved) => {
        if (!isSaved || this.#isPaused) entry.isDropped = true;
        if (isAborted || entry.isDropped === true) return undefined;
        entry.isHeld = false;
        return send();
      }) ?? send();
    const outcome = Promise.race([aborted.promise, sending]).then(async (received) => {
      entry.hasOutcome = true;
      const { isUnheard } = entry;
      const soFar = head?.delivery ?? 'unknown';
      const ended =
        received ??
        fetchFailed('The request was aborted.', sent === undefined ? 'not-sent' : soFar);
      const hasLeft = ended.delivery !== 'not-sent';
      if (!this.#hasEnded && entry.isDropped !== true) {
        const digest = hasLeft ? unsafe && partsOfKey(key).digest : undefined;
        if (trace && isWhole(received)) keeper?.archive(invocation, ordinal, received, digest);
        const record = { key, ordinal, unsafe: hasLeft ? unsafe : undefined };
        await this.#record(
          { ...record, ...(isUnheard && { isUnheard }) },
          fetch,
          ended,
          received === undefined,
        );
        this.#intents.noteAnswered(ordinal);
      }
      if (keyed !== undefined) this.#noteKeyedOutcome(key, entry, ended);
      return ended;
    });
    const abort = (): void => {
      isAborted = true;
      aborted.resolve(undefined);
      sent?.abort();
    };
    const isHeld = saving !== undefined;
    const entry: Entry = {
      ordinal,
      outcome,
      abort,
      unsafe,
      isHeld,
      savedIntent: keyed && saving,
      opened: streams && opened.promise,
    };
    this.#entries.set(key, entry);
    return entry;
  }

  /**
   * The repeat guard may reuse only responses that were recorded in full, which keeps them within the run's
   * budget.
   */
  #noteKeyedOutcome(key: string, entry: Entry, received: FetchOutcome): void {
    const isKept = received.type === 'error' || this.#entries.get(key)?.isWhole === true;
    const outcome = isKept ? received : ({ ...received, isStreamed: true } as const);
    this.#judge?.requests.noteOutcome(entry.ordinal, outcome, entry.isUnheard);
    this.#judge?.lookAgain();
  }

  /** Resolves with whether the request may be sent. `undefined` if nothing has to be saved first. */
  #saveIntent(
    {
      key,
      ordinal,
      unsafe,
    }: Pick<ResponseRecord, 'key' | 'ordinal'> & { readonly unsafe: UnsafeRequest },
    { node, before }: Asked,
    request: FetchRequest,
    { items, clocks, keyed }: Pick<Fetch, 'items' | 'clocks'> & Pick<Intent, 'keyed'>,
  ): Promise<boolean> | undefined {
    if (before === undefined) return undefined;
    const { url, idempotencyKey } = tracedPartsOf(request);
    const intent = {
      request: key,
      url,
      idempotencyKey,
      after: this.#intents.leadingTo(node, before),
    };
    this.#intents.noteSent({ ...intent, ...unsafe, ordinal });
    const record = {
      key: `intent ${ordinal}`,
      ordinal,
      unsafe,
      outcome: UNKNOWN,
      intent: {
        ...intent,
        ...(items && { items: this.#sent.toSave(items) }),
        ...(clocks && { clocks }),
        ...(keyed && { keyed }),
      },
    };
    this.#requests.note([record]);
    const forget = (): void => {
      if (this.#entries.get(key)?.ordinal === ordinal) this.#entries.delete(key);
    };
    return this.#savedWithdrawals === undefined
      ? this.#saveFirst(record, forget)
      : this.#saveAfter(this.#savedWithdrawals, record, forget);
  }

  /**
   * Like `#saveFirst`, once an earlier save has succeeded. It saves nothing if the run has failed meanwhile,
   * because the keeper would then drop the record and report no refusal.
   */
  async #saveAfter(
    earlier: Promise<boolean>,
    record: ResponseRecord,
    forget?: () => void,
  ): Promise<boolean> {
    if (!(await earlier) || this.#hasFailed) return false;
    return this.#saveFirst(record, forget) ?? true;
  }

  /** Resolves with whether the record is durable. If it is not, the run cannot continue. */
  #saveFirst(record: ResponseRecord, forget?: () => void): Promise<boolean> | undefined {
    const { keeper, invocation, onRefused } = this.#options;
    return keeper?.saveIntent(invocation, record).then((refusal) => {
      // A request that the function did not await may be sent after the run has ended, unless a retry can
      // follow.
      if (refusal === undefined || (refusal === ENDED_BEFORE_INTENT && this.#isFinal)) return true;
      forget?.();
      if (!this.#hasEnded) onRefused(refusal);
      return false;
    });
  }

  #tellOfSave(key: string, saving: Promise<unknown> | undefined): void {
    if (saving !== undefined)
      this.#options.tellOfSave(saving, () =>
        this.#hasEnded ? undefined : this.#requesters.get(key),
      );
  }

  async #record(
    record: Omit<ResponseRecord, 'outcome'>,
    request: FetchRequest,
    received: FetchOutcome,
    isAborted: boolean,
  ): Promise<void> {
    const { keeper, invocation } = this.#options;
    const { key, ordinal, unsafe } = record;
    const bytes = !isAborted && isWhole(received) ? sizeOf(received) : Infinity;
    const fits = this.#bytes + bytes <= RECORDED_BYTES_MAX;
    if (fits) this.#bytes += bytes;
    const missing = inPlaceOfResponse(request, isAborted ? ABORTED : TOO_LARGE, received);
    const kept = fits ? received : missing;
    const saved = bytes <= SAVED_RESPONSE_BYTES_MAX ? kept : missing;
    this.#requests.note([{ key, ordinal, outcome: received }]);
    // Until the save ends, a new attempt waits just like the first, so that no function acts on a response
    // that a crash would lose.
    if (saved !== undefined) {
      const saving = keeper?.save(invocation, { ...record, outcome: saved });
      this.#tellOfSave(key, saving);
      await saving;
    }
    if (kept === undefined) this.#entries.delete(key);
    else this.#entries.set(key, { ordinal, outcome: Promise.resolve(kept), unsafe, isWhole: fits });
  }
}

const idOf = ({ from, request }: Pick<Asked, 'from' | 'request'>): string => `${from} ${request}`;
