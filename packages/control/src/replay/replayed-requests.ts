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
import { agreement, CannotReplay, type Past } from './past.ts';
import type { Of, Recording } from './recording.ts';

export type Fetched = Of<'fetch.finished'>;

/** The JSON text of a body: the body itself if it is JSON, so that its fields can be compared. */
export const textOfBody = (body: string | undefined): string | undefined =>
  body === undefined || jsonOrNothing(body) !== undefined ? body : JSON.stringify(body);

/** A safe request is answered by its headers too. The response to an unsafe one is not what is judged. */
export const identityOf = (request: FetchRequest): string =>
  JSON.stringify([
    request.method,
    request.url,
    request.body,
    isSafeRequest(request) && request.headers,
  ]);

export class ReplayedRequests {
  readonly all: readonly Fetched[];
  readonly #recording: Recording;
  readonly #past: Past;
  readonly #recordOf: (request: FetchRequest) => RecordedRequest;
  /** The request that the control has sent for each recorded request. */
  readonly #identities = new Map<Fetched, string>();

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

  /** Finds a request of the control in the trace. `isWhole` if the history shows all of it. */
  async identify(path: string, request: FetchRequest, used: ReadonlySet<Fetched>) {
    const own = this.#recordOf(request);
    for (const event of this.all) {
      if (event.node !== path || event.method !== request.method || used.has(event)) continue;
      const isCut = event.url.length >= PREVIEW_LENGTH_MAX;
      const ofUrl = agreement(event.url, request.url, isCut);
      const kept =
        ofUrl === 'none'
          ? undefined
          : recordedRequest.safeParse(await this.#archived('request', event)).data;
      const isKept = kept !== undefined && kept.isNotKept !== true;
      const ofBody = isKept ? agreement(kept.body, own.body) : 'in-part';
      if (
        ofUrl === 'none' ||
        ofBody === 'none' ||
        (isKept && kept.bodyBytes !== own.bodyBytes && !hasMask(kept.body ?? ''))
      )
        continue;
      this.#identities.set(event, identityOf(request));
      const showsBody =
        request.body === undefined ||
        (isKept && kept.truncated === undefined && !hasMask(kept.body ?? ''));
      return { event, isWhole: ofUrl === 'whole' && showsBody };
    }
    return undefined;
  }

  /** The recorded request that equals one of a draft. Only a safe request can be answered twice. */
  find(path: string, request: FetchRequest, used: ReadonlySet<Fetched>): Fetched | undefined {
    const identity = identityOf(request);
    const equal = this.all.filter((event) => this.#identities.get(event) === identity);
    const unused = equal.filter((event) => !used.has(event));
    const again =
      isSafeRequest(request) &&
      equal.length === 1 &&
      !this.all.some((event) => !isSafeRequest(event));
    return unused.find(({ node }) => node === path) ?? unused[0] ?? (again ? equal[0] : undefined);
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
    if (event.error === 'aborted' || event.error === 'unanswered') return { status: 'unanswered' };
    const { digest: _digest, ...response } =
      parseArchived(JSON.stringify(await this.#archived('response', event))) ?? {};
    const what = `the response to ${event.method} ${event.url}`;
    if (!('status' in response || 'error' in response))
      throw new CannotReplay('not-kept', `The history does not have ${what}.`);
    if (hasMask(JSON.stringify({ ...response, headers: undefined })))
      throw new CannotReplay('not-kept', `The history has masked a part of ${what}.`);
    return { status: 'fetched', outcome: outcomeOfMock(response, url) };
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
