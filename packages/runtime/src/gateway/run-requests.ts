/**
 * The requests of one run, with their recorded responses: a new attempt does not send again.
 *
 * A request is known by its node, its content, and the number of equal ones that the node has made before
 * in its attempt. Its position among all requests would not do, since concurrent ones change their order.
 */
import { RECORDED_BYTES_MAX, type RunLimits, SAVED_RESPONSE_BYTES_MAX } from '../limits.ts';
import type { FetchOrigin, FetchService, ResponseKeeper } from '../ports/fetch-service.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import {
  fetchFailed,
  type FetchOutcome,
  type FetchRequest,
  isSafeRequest,
} from '../protocol/values/outbound.ts';

type Asked = MessageOf<'outbound'>;
type Fetch = Extract<Asked['ask'], { type: 'fetch' }>;
type Answer = Omit<MessageOf<'executor.fetched'>, 'type' | 'request'>;

interface Entry {
  readonly ordinal: number;
  readonly outcome: Promise<FetchOutcome>;
  /** Set while the request is under way. */
  readonly abort?: () => void;
}

interface RunRequestsOptions extends Omit<FetchOrigin, 'node'> {
  readonly trace: boolean;
  readonly limits: RunLimits;
  readonly service: FetchService;
  readonly keeper: ResponseKeeper | undefined;
}

const RECORD_OVERHEAD_BYTES = 256;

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
    const { limits, service } = this.#options;
    const request = `${asked.node} ${service.digest(fetch.fetch)}`;
    const count = (this.#counts.get(`${asked.attempt} ${request}`) ?? 0) + 1;
    const key = `${count} ${request}`;
    const known = this.#entries.get(key);
    if (known === undefined && this.#lastOrdinal >= limits.requests) {
      const message = `A run in this space may send ${limits.requests} requests.`;
      return { outcome: fetchFailed(message), isReplayed: false };
    }
    this.#counts.set(`${asked.attempt} ${request}`, count);
    const { ordinal, outcome } = known ?? this.#send(key, asked, fetch);
    this.#unanswered.set(idOf(asked), key);
    const answer = { ordinal, outcome: await outcome, isReplayed: known !== undefined };
    this.#unanswered.delete(idOf(asked));
    return this.#isCutShort ? undefined : answer;
  }

  async abort(asked: Asked): Promise<void> {
    await this.#loaded;
    this.#entries.get(this.#unanswered.get(idOf(asked)) ?? '')?.abort?.();
  }

  /** Requests that the function has not awaited go on, unless the run was cut short. */
  end(isCutShort: boolean): void {
    this.#hasEnded = true;
    this.#isCutShort = isCutShort;
    if (isCutShort) for (const { abort } of this.#entries.values()) abort?.();
  }

  async #load(): Promise<void> {
    const { keeper, invocation, trace } = this.#options;
    for (const { key, ordinal, outcome } of (await keeper?.load(invocation)) ?? []) {
      this.#entries.set(key, { ordinal, outcome: Promise.resolve(outcome) });
      this.#lastOrdinal = Math.max(this.#lastOrdinal, ordinal);
      this.#bytes += sizeOf(outcome);
      // The history may have lost it with the last server.
      if (trace) keeper?.archive(invocation, ordinal, outcome);
    }
  }

  #send(key: string, { node }: Asked, { fetch, timeoutMs }: Fetch): Entry {
    const { space, invocation, trace, limits, service, keeper } = this.#options;
    this.#lastOrdinal += 1;
    const ordinal = this.#lastOrdinal;
    const sent = service.send({ space, invocation, node }, fetch, {
      timeoutMs,
      responseBytesMax: limits.bodyBytes,
    });
    const aborted = Promise.withResolvers<undefined>();
    const outcome = Promise.race([aborted.promise, sent.outcome]).then(async (received) => {
      if (!this.#hasEnded) {
        if (trace && received !== undefined) keeper?.archive(invocation, ordinal, received);
        await this.#record(key, ordinal, fetch, received);
      }
      return received ?? fetchFailed('The request was aborted.');
    });
    const abort = (): void => {
      aborted.resolve(undefined);
      sent.abort();
    };
    const entry = { ordinal, outcome, abort };
    this.#entries.set(key, entry);
    return entry;
  }

  /** @param received `undefined` if the function has aborted the request */
  async #record(
    key: string,
    ordinal: number,
    request: FetchRequest,
    received: FetchOutcome | undefined,
  ): Promise<void> {
    const { keeper, invocation } = this.#options;
    const bytes = received === undefined ? Infinity : sizeOf(received);
    const fits = this.#bytes + bytes <= RECORDED_BYTES_MAX;
    if (fits) this.#bytes += bytes;
    const missing = inPlaceOfResponse(request, received === undefined ? ABORTED : TOO_LARGE);
    const kept = fits ? received : missing;
    const saved = bytes <= SAVED_RESPONSE_BYTES_MAX ? kept : missing;
    // Until then a new attempt waits like the first, so that no function acts on what a crash would forget.
    if (saved !== undefined) await keeper?.save(invocation, { key, ordinal, outcome: saved });
    if (kept === undefined) this.#entries.delete(key);
    else this.#entries.set(key, { ordinal, outcome: Promise.resolve(kept) });
  }
}

const idOf = ({ from, request }: Asked): string => `${from} ${request}`;
