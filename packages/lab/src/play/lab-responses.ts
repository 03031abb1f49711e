/**
 * Answers `fetch` from an experiment's `responses`, behind the production gateway, so a new attempt gets the
 * recorded response as on a server. A request without a response waits, and Play asks for one.
 */
import type { LabResponse, PlayResult } from '@stormglass/contract/lab';
import { segmentOfId } from '@stormglass/core';
import {
  type FetchOrigin,
  type FetchRequest,
  type FetchService,
  mocksFor,
  outcomeOfMock,
  type SentRequest,
} from '@stormglass/runtime';

type Unanswered = PlayResult['unanswered'][number];

/** The Lab has no secrets. */
const HMAC = '0'.repeat(64);

export class LabResponses implements FetchService {
  readonly #responses: readonly LabResponse[];
  /** Counted by run and node, so that the order of calls changes no response. */
  readonly #counts = new Map<string, number>();
  readonly #unanswered = new Map<Unanswered, string>();
  readonly #requesterOf: (run: string, path: string) => string;
  readonly #onMissing: ((request: Unanswered) => void) | undefined;

  /** @param requesterOf gives one name to the calls of a run that take turns at the responses */
  constructor(
    responses: readonly LabResponse[],
    requesterOf = (_run: string, path: string) => path,
    onMissing?: (request: Unanswered) => void,
  ) {
    this.#onMissing = onMissing;
    this.#requesterOf = requesterOf;
    this.#responses = responses;
  }

  /** @param isRunning whether that run still continues */
  unanswered(isRunning: (run: string) => boolean): Unanswered[] {
    return [...this.#unanswered].flatMap(([request, run]) => (isRunning(run) ? [request] : []));
  }

  /** A response depends on no body, so one with a boundary may count as any other. */
  readonly digest: FetchService['digest'] = (request, boundary) =>
    JSON.stringify(boundary === undefined ? request : { ...request, body: '' });

  readonly hmac: FetchService['hmac'] = () => Promise.resolve({ type: 'hmac', hex: HMAC });

  /** No host has a name that ends in `.invalid`. */
  readonly resumeUrl: FetchService['resumeUrl'] = (_space, run, path) =>
    Promise.resolve({ url: `https://lab.invalid/resume/${run}/${encodeURIComponent(path)}` });

  send({ invocation, node }: FetchOrigin, { method, url }: FetchRequest): SentRequest {
    const candidates = mocksFor(this.#responses, { node, method, url });
    const { run } = segmentOfId(invocation);
    const turn = `${run} ${this.#requesterOf(run, node)} ${method} ${candidates[0]?.url}`;
    const count = this.#counts.get(turn) ?? 0;
    this.#counts.set(turn, count + 1);
    const response = candidates[count] ?? candidates.at(-1);
    if (response !== undefined)
      return { outcome: Promise.resolve(outcomeOfMock(response, url)), abort: () => undefined };
    const request = { node, method, url };
    this.#unanswered.set(request, invocation);
    this.#onMissing?.(request);
    return { outcome: new Promise(() => undefined), abort: () => this.#unanswered.delete(request) };
  }
}
