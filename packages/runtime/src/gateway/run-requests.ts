/**
 * The requests of one run, with their recorded responses: a new attempt does not send again.
 *
 * A request is known by its node, its content, and the number of equal ones that the node has made before
 * in its attempt. Its position among all requests would not do, since concurrent ones change their order.
 * The content of an unsafe request lacks its headers, where libraries put random keys, dates and signatures.
 */
import { copyOfText, MAIN_SPACE, must } from '@stormglass/core';
import { RECORDED_BYTES_MAX, type RunLimits, SAVED_RESPONSE_BYTES_MAX } from '../limits.ts';
import type {
  FetchOrigin,
  FetchService,
  OpenResponse,
  ResponseKeeper,
  ResponseRecord,
} from '../ports/fetch-service.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import {
  fetchFailed,
  type FetchOutcome,
  type FetchRequest,
  isSafeRequest,
  type UnsafeRequest,
} from '../protocol/values/outbound.ts';
import { StreamedBodies } from './streamed-bodies.ts';

type Asked = MessageOf<'outbound'>;
type Fetch = Extract<Asked['ask'], { type: 'fetch' }>;
type Read = Extract<Asked['ask'], { type: 'read' }>;
type Answer = Omit<MessageOf<'executor.fetched'>, 'type' | 'request'>;

interface Entry {
  readonly ordinal: number;
  readonly outcome: Promise<FetchOutcome>;
  /** Set while the request is under way. */
  readonly abort?: () => void;
  /** Set while a request is under way whose response may stream. */
  readonly opened?: Promise<OpenResponse> | undefined;
  /** A call has taken a part of the streamed body. */
  isRead?: true;
  readonly unsafe: UnsafeRequest | undefined;
}

interface RunRequestsOptions extends Omit<FetchOrigin, 'node'> {
  readonly trace: boolean;
  readonly limits: RunLimits;
  readonly service: FetchService;
  readonly keeper: ResponseKeeper | undefined;
}

const RECORD_OVERHEAD_BYTES = 256;
const HOST_LENGTH_MAX = 260;

function sizeOf(outcome: FetchOutcome): number {
  if (outcome.type === 'error') return RECORD_OVERHEAD_BYTES + outcome.message.length;
  const head = outcome.headers.reduce((sum, [name, value]) => sum + name.length + value.length, 0);
  return Math.max(outcome.bytes, RECORD_OVERHEAD_BYTES + outcome.url.length + head);
}

/** A new attempt's outcome if the response is missing; `undefined` if it may send the request again. */
const inPlaceOfResponse = (request: FetchRequest, why: string): FetchOutcome | undefined =>
  isSafeRequest(request)
    ? undefined
    : fetchFailed(`An earlier attempt has sent this ${request.method}, and ${why}.`);

const BOUNDARY = /^\s*multipart\/.*;\s*boundary="?([^";]+)/iu;

const boundaryOf = ({ headers }: FetchRequest): string | undefined =>
  BOUNDARY.exec(headers.find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? '')?.[1];

/** A URL may be a secret's placeholder as a whole, and then stands for its host. */
const hostOf = ({ url }: FetchRequest): string =>
  copyOfText((/^[^/]*\/\/(?:[^/?#]*@)?([^/?#]*)/u.exec(url)?.[1] ?? url).slice(0, HOST_LENGTH_MAX));

/** These codes mean that the server has sent nothing, at least to the last host of a redirect. */
const isRefused = (outcome: FetchOutcome | undefined): boolean =>
  outcome?.type === 'error' && outcome.code !== 'fetch-failed';

const isWhole = (outcome: FetchOutcome | undefined): outcome is FetchOutcome =>
  outcome !== undefined && (outcome.type === 'error' || outcome.isStreamed === undefined);

const TOO_LARGE = 'its response was too large to record';
const ABORTED = 'aborted it';

export class RunRequests {
  readonly #options: RunRequestsOptions;
  readonly #loaded: Promise<void>;
  readonly #entries = new Map<string, Entry>();
  /** By attempt, node and digest: how often that request was made. */
  readonly #counts = new Map<string, number>();
  /** The key of each unanswered fetch, by its executor and its number there. */
  readonly #unanswered = new Map<string, string>();
  readonly #streamed = new StreamedBodies();
  /** By key, the last attempt that has made the request. */
  readonly #askedIn = new Map<string, number>();
  /** Some of the loaded records may have been saved with the headers of an unsafe request. */
  #hasLoaded = false;
  #lastOrdinal = 0;
  #bytes = 0;
  #hasEnded = false;
  #isCutShort = false;

  constructor(options: RunRequestsOptions) {
    this.#options = options;
    this.#loaded = this.#load();
  }

  /** Resolves with `undefined` if the run is cut short: a call that has missed its cancel must not go on. */
  async fetch(asked: Asked, fetch: Fetch): Promise<Answer | undefined> {
    await this.#loaded;
    // The keeper may have given up on the records.
    if (this.#isCutShort) return undefined;
    const { limits } = this.#options;
    const keys = this.#digestsOf(fetch.fetch).map((digest) => this.#nextKey(asked, digest));
    const key = keys.find((one) => this.#entries.has(one)) ?? must(keys[0], 'a request has a key');
    const earlier = this.#entries.get(key);
    // The parts that an earlier attempt has read are gone.
    if (earlier?.isRead === true) {
      earlier.abort?.();
      await earlier.outcome;
      if (this.#hasEnded) return undefined;
    }
    const known = this.#entries.get(key);
    if (known === undefined && this.#lastOrdinal >= limits.requests) {
      const message = `A run in this space may send ${limits.requests} requests.`;
      return { outcome: fetchFailed(message), isReplayed: false };
    }
    this.#askedIn.set(key, Math.max(asked.attempt, this.#askedIn.get(key) ?? 0));
    const entry = known ?? this.#send(key, asked, fetch);
    const { ordinal, outcome, opened } = entry;
    this.#unanswered.set(idOf(asked), key);
    const first = await (opened === undefined ? outcome : Promise.race([opened, outcome]));
    if ('head' in first) {
      const onRead = (): void => void (entry.isRead = true);
      this.#streamed.add(idOf(asked), { ordinal, open: first, outcome, onRead });
    } else this.#unanswered.delete(idOf(asked));
    const answer = { ordinal, outcome: 'head' in first ? first.head : first };
    return this.#isCutShort ? undefined : { ...answer, isReplayed: known !== undefined };
  }

  /** Like {@link fetch}, for the body of a response that streams. */
  async read({ from }: Asked, { fetch, what }: Read): Promise<Answer | undefined> {
    const read = await this.#streamed.read(idOf({ from, request: fetch }), what);
    return this.#isCutShort ? undefined : { ...read, isReplayed: false };
  }

  async abort(asked: Asked): Promise<void> {
    await this.#loaded;
    this.#entries.get(this.#unanswered.get(idOf(asked)) ?? '')?.abort?.();
    this.#streamed.delete(idOf(asked));
  }

  /** Requests that the function has not awaited go on, unless the run was cut short or has read a part. */
  end(isCutShort: boolean): void {
    this.#hasEnded = true;
    this.#isCutShort = isCutShort;
    for (const { abort, opened, isRead } of this.#entries.values()) {
      if (isCutShort || isRead === true) abort?.();
      else void opened?.then(({ drain }) => drain());
    }
  }

  /** The unsafe requests that were sent, and that the run's last attempt has not made. */
  async abandonedBy(attempt: number): Promise<UnsafeRequest[]> {
    await this.#loaded;
    return [...this.#entries].flatMap(([key, { unsafe }]) =>
      unsafe === undefined || this.#askedIn.get(key) === attempt ? [] : [unsafe],
    );
  }

  /** The digests under which the request may have been recorded. A new one gets the first. */
  #digestsOf(request: FetchRequest): readonly string[] {
    const { service } = this.#options;
    if (isSafeRequest(request)) return [service.digest(request)];
    const bare = service.digest(
      { ...request, headers: [], redirect: 'follow' },
      boundaryOf(request),
    );
    // Up to format 12, a request was recorded with its headers.
    return this.#hasLoaded ? [...new Set([bare, service.digest(request)])] : [bare];
  }

  #nextKey({ attempt, node }: Asked, digest: string): string {
    const count = (this.#counts.get(`${attempt} ${node} ${digest}`) ?? 0) + 1;
    this.#counts.set(`${attempt} ${node} ${digest}`, count);
    return `${count} ${node} ${digest}`;
  }

  async #load(): Promise<void> {
    const { keeper, invocation, trace } = this.#options;
    for (const { key, ordinal, outcome, unsafe } of (await keeper?.load(invocation)) ?? []) {
      this.#entries.set(key, { ordinal, outcome: Promise.resolve(outcome), unsafe });
      this.#hasLoaded = true;
      this.#lastOrdinal = Math.max(this.#lastOrdinal, ordinal);
      this.#bytes += sizeOf(outcome);
      // The history may have lost it with the last server.
      if (trace) keeper?.archive(invocation, ordinal, outcome);
    }
  }

  #send(key: string, { node }: Asked, { fetch, timeoutMs, streams }: Fetch): Entry {
    const { space, invocation, trace, limits, service, keeper } = this.#options;
    this.#lastOrdinal += 1;
    const ordinal = this.#lastOrdinal;
    const sent = service.send({ space, invocation, node }, fetch, {
      timeoutMs,
      responseBytesMax: limits.bodyBytes,
      streamedBytesMax: streams && (space === MAIN_SPACE ? Infinity : limits.bodyBytes),
    });
    const unsafe = isSafeRequest(fetch)
      ? undefined
      : { node, method: fetch.method, host: hostOf(fetch) };
    const aborted = Promise.withResolvers<undefined>();
    const outcome = Promise.race([aborted.promise, sent.outcome]).then(async (received) => {
      if (!this.#hasEnded) {
        if (trace && isWhole(received)) keeper?.archive(invocation, ordinal, received);
        await this.#record(
          { key, ordinal, unsafe: isRefused(received) ? undefined : unsafe },
          fetch,
          received,
        );
      }
      return received ?? fetchFailed('The request was aborted.');
    });
    const abort = (): void => {
      aborted.resolve(undefined);
      sent.abort();
    };
    const entry = { ordinal, outcome, abort, unsafe, opened: sent.opened };
    this.#entries.set(key, entry);
    return entry;
  }

  /** @param received `undefined` if the function has aborted the request */
  async #record(
    { key, ordinal, unsafe }: Omit<ResponseRecord, 'outcome'>,
    request: FetchRequest,
    received: FetchOutcome | undefined,
  ): Promise<void> {
    const { keeper, invocation } = this.#options;
    const bytes = isWhole(received) ? sizeOf(received) : Infinity;
    const fits = this.#bytes + bytes <= RECORDED_BYTES_MAX;
    if (fits) this.#bytes += bytes;
    const missing = inPlaceOfResponse(request, received === undefined ? ABORTED : TOO_LARGE);
    const kept = fits ? received : missing;
    const saved = bytes <= SAVED_RESPONSE_BYTES_MAX ? kept : missing;
    // Until then a new attempt waits like the first, so that no function acts on what a crash would forget.
    if (saved !== undefined)
      await keeper?.save(invocation, { key, ordinal, unsafe, outcome: saved });
    if (kept === undefined) this.#entries.delete(key);
    else this.#entries.set(key, { ordinal, outcome: Promise.resolve(kept), unsafe });
  }
}

const idOf = ({ from, request }: Pick<Asked, 'from' | 'request'>): string => `${from} ${request}`;
