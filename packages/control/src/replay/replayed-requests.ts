/**
 * Answers the `fetch` requests of a replay with the responses that the run got. The control finds each of its
 * requests in the trace, and so learns their whole bodies. A draft's requests are compared with those.
 */
import {
  PREVIEW_LENGTH_MAX,
  recordedRequest,
  type RecordedRequest,
  type RunFact,
} from '@stormglass/contract';
import { hasMask, segmentIdOf } from '@stormglass/core';
import {
  type FetchRequest,
  isSafeRequest,
  outcomeOfMock,
  type ReplayAnswer,
} from '@stormglass/runtime';
import { jsonOrNothing } from '../effects/traced-run.ts';
import { parseArchived } from '../responses/kept-responses.ts';
import { agrees, CannotReplay, type Past } from './past.ts';
import type { Of, Recording } from './recording.ts';

export type Fetched = Of<'fetch.finished'>;

/** The JSON text of a body: the body itself if it is JSON, so that its fields can be compared. */
export const textOfBody = (body: string | undefined): string | undefined =>
  body === undefined || jsonOrNothing(body) !== undefined ? body : JSON.stringify(body);

/** The identity of a request: all that its service acts on. The headers of an unsafe one are not judged. */
export const identityOf = (request: FetchRequest): string =>
  JSON.stringify([
    request.method,
    request.url,
    request.body,
    request.isBase64Encoded,
    isSafeRequest(request) && request.headers,
  ]);

/** These options change the response, and not the request. */
const handlingOf = ({ redirect, stopAt302 }: FetchRequest): string => `${redirect} ${stopAt302}`;

/** A draft may wait this much longer for a response than the run did, since no two waits are equally long. */
const overdueMsOf = (waitedMs: number): number => 1.1 * waitedMs + 50;

/** A recorded request, as the control has sent it. */
interface Sent {
  readonly identity: string;
  readonly handling: string;
  /** The requests that had ended before it, as far as its call could know. */
  readonly after: ReadonlySet<Fetched>;
}

export class ReplayedRequests {
  readonly all: readonly Fetched[];
  readonly #recording: Recording;
  readonly #past: Past;
  readonly #recordOf: (request: FetchRequest) => RecordedRequest;
  readonly #sent = new Map<Fetched, Sent>();

  /** @param recordOf masks and truncates a request as the history does */
  constructor(
    recording: Recording,
    past: Past,
    recordOf: (request: FetchRequest) => RecordedRequest,
  ) {
    this.#recording = recording;
    this.#past = past;
    this.#recordOf = recordOf;
    // Responses arrive in any order, and the numbers have that of the requests.
    this.all = recording.events
      .filter((event) => event.kind === 'fetch.finished')
      .toSorted(
        (a, b) =>
          (a.segment ?? 1) - (b.segment ?? 1) ||
          (a.request ?? Number.MAX_VALUE) - (b.request ?? Number.MAX_VALUE),
      );
  }

  /**
   * Finds a request of the control in the trace.
   * @param earlier the requests that its call, and the calls that lead to that call, have sent
   */
  async identify(
    path: string,
    request: FetchRequest,
    used: ReadonlySet<Fetched>,
    earlier: readonly Fetched[],
  ): Promise<Fetched | undefined> {
    const own = this.#recordOf(request);
    for (const event of this.all) {
      if (event.node !== path || event.method !== request.method || used.has(event)) continue;
      if (!agrees(event.url, request.url, event.url.length >= PREVIEW_LENGTH_MAX)) continue;
      const kept = recordedRequest.safeParse(await this.#archived('request', event)).data;
      const hasOtherBody =
        kept !== undefined &&
        kept.isNotKept !== true &&
        (!agrees(kept.body, own.body) ||
          (kept.bodyBytes !== own.bodyBytes && !hasMask(kept.body ?? '')));
      if (hasOtherBody) continue;
      const sentUs = event.at - event.durationUs;
      const after = new Set(earlier.filter(({ node, at }) => node !== path || at <= sentUs));
      this.#sent.set(event, {
        identity: identityOf(request),
        handling: handlingOf(request),
        after,
      });
      return event;
    }
    return undefined;
  }

  /**
   * The recorded request that equals one of a draft, if possible one whose response holds. Only a safe
   * request can be answered twice.
   */
  find(
    path: string,
    request: FetchRequest,
    used: ReadonlySet<Fetched>,
    earlier: readonly Fetched[],
  ): Fetched | undefined {
    const identity = identityOf(request);
    const equal = this.all.filter((event) => this.#sent.get(event)?.identity === identity);
    const unused = equal.filter((event) => !used.has(event));
    const holding = unused.filter((event) => this.holds(event, request, earlier));
    const again =
      isSafeRequest(request) &&
      equal.length === 1 &&
      !this.all.some((event) => !isSafeRequest(event));
    const best = holding.length > 0 ? holding : unused;
    return best.find(({ node }) => node === path) ?? best[0] ?? (again ? equal[0] : undefined);
  }

  /** Whether a draft would get this recorded response: no unsafe request has changed sides. */
  holds(event: Fetched, request: FetchRequest, earlier: readonly Fetched[]): boolean {
    const { handling, after = [] } = this.#sent.get(event) ?? {};
    return (
      handling === handlingOf(request) &&
      [...after].every((other) => isSafeRequest(other) || earlier.includes(other)) &&
      earlier.every(
        (other) => isSafeRequest(other) || this.#sent.get(other)?.after.has(event) !== true,
      )
    );
  }

  /** The facts of a request, masked as in the history. */
  factsOf(request: FetchRequest, seq: number | undefined) {
    const { method: operation, url: name, body } = this.#recordOf(request);
    return { operation, name, seq, text: textOfBody(body) } satisfies Partial<RunFact>;
  }

  async answerOf(
    event: Fetched,
    { url }: FetchRequest,
  ): Promise<Extract<ReplayAnswer, { status: 'fetched' | 'unanswered' }>> {
    const delayMs = event.durationUs / 1_000;
    if (event.error === 'aborted' || event.error === 'unanswered')
      return { status: 'unanswered', delayMs: overdueMsOf(delayMs) };
    const { digest: _digest, ...response } =
      parseArchived(JSON.stringify(await this.#archived('response', event))) ?? {};
    const what = `the response to ${event.method} ${event.url}`;
    if (!('status' in response || 'error' in response))
      throw new CannotReplay('not-kept', `The history does not have ${what}.`);
    if (hasMask(JSON.stringify({ ...response, headers: undefined })))
      throw new CannotReplay('not-kept', `The history has masked a part of ${what}.`);
    return { status: 'fetched', outcome: outcomeOfMock(response, url), delayMs };
  }

  async #archived(
    part: 'request' | 'response',
    { segment = 1, request }: Fetched,
  ): Promise<unknown> {
    if (request === undefined) return undefined;
    return jsonOrNothing(
      await this.#past[part](segmentIdOf(this.#recording.run.id, segment), String(request)),
    );
  }
}
