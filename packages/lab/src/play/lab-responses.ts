/**
 * Answers `fetch` from an experiment's `responses`, behind the production gateway, so a new attempt gets the
 * recorded response as on a server. A request without a response waits, and Play asks for one.
 */
import type { LabResponse, PlayResult } from '@stormglass/contract/lab';
import { segmentOfId } from '@stormglass/core';
import type {
  FetchOrigin,
  FetchOutcome,
  FetchRequest,
  FetchService,
  SentRequest,
} from '@stormglass/runtime';

type Unanswered = PlayResult['unanswered'][number];

/** The Lab has no secrets. */
const HMAC = '0'.repeat(64);

/** `fetch` writes a bare host with a slash, and a person may not. */
const fits = (pattern: string, url: string): boolean =>
  pattern.endsWith('*')
    ? url.startsWith(pattern.slice(0, -1))
    : url === pattern || url === `${pattern}/`;

const sizeOf = (body: string, isBase64Encoded: boolean): number =>
  isBase64Encoded
    ? Math.floor((body.replace(/=+$/u, '').length * 3) / 4)
    : encodeURIComponent(body).replaceAll(/%../gu, '.').length;

function outcomeOf(response: LabResponse, url: string): FetchOutcome {
  const { error, status = 200, statusText = '', redirectedTo, body: value = '' } = response;
  if (error !== undefined) return { type: 'error', ...error };
  const isText = typeof value === 'string';
  const body = (isText ? value : JSON.stringify(value)).toWellFormed();
  const isBase64Encoded = isText && response.isBase64Encoded === true;
  const headers = Object.entries(response.headers ?? {}).flatMap(([name, values]) =>
    [values].flat().map((one): [string, string] => [name.toLowerCase(), one]),
  );
  if (!isText && headers.every(([name]) => name !== 'content-type'))
    headers.push(['content-type', 'application/json']);
  return {
    type: 'response',
    status,
    statusText,
    url: redirectedTo ?? url,
    isRedirected: redirectedTo !== undefined,
    headers,
    body,
    isBase64Encoded,
    bytes: sizeOf(body, isBase64Encoded),
  };
}

export class LabResponses implements FetchService {
  readonly #responses: readonly LabResponse[];
  /** Counted by run and node, so that the order of calls changes no response. */
  readonly #counts = new Map<string, number>();
  readonly #unanswered = new Map<Unanswered, string>();
  readonly #askerOf: (run: string, path: string) => string;

  /** @param askerOf gives one name to the calls of a run that take turns at the responses */
  constructor(responses: readonly LabResponse[], askerOf = (_run: string, path: string) => path) {
    this.#askerOf = askerOf;
    this.#responses = responses;
  }

  /** @param isRunning whether that run still goes on */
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
    const fitting = this.#responses.filter(
      (one) =>
        fits(one.url, url) &&
        (one.method?.toUpperCase() ?? method) === method &&
        (one.node ?? node) === node,
    );
    const whole = fitting.filter((one) => !one.url.endsWith('*'));
    const candidates = whole.length > 0 ? whole : fitting;
    const { run } = segmentOfId(invocation);
    const turn = `${run} ${this.#askerOf(run, node)} ${method} ${candidates[0]?.url}`;
    const count = this.#counts.get(turn) ?? 0;
    this.#counts.set(turn, count + 1);
    const response = candidates[count] ?? candidates.at(-1);
    if (response !== undefined)
      return { outcome: Promise.resolve(outcomeOf(response, url)), abort: () => undefined };
    const request = { node, method, url };
    this.#unanswered.set(request, invocation);
    return { outcome: new Promise(() => undefined), abort: () => this.#unanswered.delete(request) };
  }
}
