/**
 * The HTTP requests of one Python call (stormglass/http_exchange.py). A request leaves when Python has
 * written it, and its response waits here until Python reads it.
 */
import { isUtf8 } from 'node:buffer';
import type { CallListener, FetchOutcome, FetchRequest } from '@stormglass/runtime';
import type { OutgoingFrame } from './wire.ts';

const json = JSON.stringify;
const TOKEN = /^[\w!#$%&'*+.^`|~-]+$/u;
const FORBIDDEN_METHOD = /^(?:CONNECT|TRACE|TRACK)$/iu;
/** Responses that nobody has read lie in the worker's memory. */
const UNREAD_BYTES_MAX = 256 * 2 ** 20;
const OPEN_MAX = 10_000;
/** A longer delay would make a timer fire at once. */
const DELAY_MS_MAX = 2 ** 31 - 1;

/** Sends the reply to one request of Python. */
export type Answer = (fieldsOf: (frame: OutgoingFrame) => readonly string[]) => void;

interface Fetch {
  /** Python has the head, and reads the body in parts. */
  isInBody: boolean;
  unread?: FetchOutcome | undefined;
  reader?: Answer | undefined;
  timer?: NodeJS.Timeout | undefined;
}

const failed = (message: string): FetchOutcome => ({
  type: 'error',
  code: 'fetch-failed',
  message,
});

const sizeOf = (outcome: FetchOutcome | undefined): number =>
  outcome?.type === 'response' ? outcome.body.length : 0;

/** Makes the checks of JavaScript's `Request`. Returns the reason of a refusal as text. */
function requestOf([method, url, sent, body]: readonly unknown[]): FetchRequest | string {
  if (typeof method !== 'string' || !TOKEN.test(method) || FORBIDDEN_METHOD.test(method))
    return `${json(String(method).slice(0, 50))} is not a method that fetch can send.`;
  const address = URL.parse(String(url));
  if (address === null || !/^https?:$/u.test(address.protocol)) return 'The URL is invalid.';
  const headers = (Array.isArray(sent) ? sent : []).map((pair): [string, string] => [
    String(pair[0]).toLowerCase(),
    String(pair[1]),
  ]);
  const invalid = headers.find(
    ([name, value]) => !TOKEN.test(name) || /[^\t -~\u0080-\u00FF]/u.test(value),
  );
  if (invalid !== undefined) return `The header ${json(invalid[0].slice(0, 50))} is invalid.`;
  const base64: unknown = Object(body).$bytes;
  const bytes = typeof base64 === 'string' ? Buffer.from(base64, 'base64') : undefined;
  // The server replaces placeholders only in text.
  const isBase64Encoded = bytes !== undefined && !isUtf8(bytes);
  return {
    method: method.toUpperCase(),
    url: address.href,
    headers,
    body: bytes?.toString(isBase64Encoded ? 'base64' : 'utf8'),
    isBase64Encoded,
    // The library follows redirects by its own rules, and each hop is a request.
    redirect: 'manual',
  };
}

export class PythonFetches {
  readonly #request: CallListener['request'];
  readonly #open = new Map<number, Fetch>();
  #unreadBytes = 0;

  constructor(request: CallListener['request']) {
    this.#request = request;
  }

  /** @param fields the method, the URL, the headers, the body, and whether the call has read its key */
  send(id: number, fields: readonly unknown[], line?: number): void {
    if (this.#open.has(id) || this.#open.size >= OPEN_MAX) return;
    const fetch: Fetch = { isInBody: false };
    this.#open.set(id, fetch);
    const request = requestOf(fields);
    if (typeof request === 'string') this.#arrive(id, fetch, failed(request));
    else
      this.#ask(
        id,
        fetch,
        {
          type: 'fetch',
          id,
          request,
          streams: true,
          ...(fields[4] === true && { hasReadKey: true }),
        },
        line,
      );
  }

  /** Answers with the response, or with the next part of one that is streamed. */
  read(id: number, timeoutMs: unknown, reader: Answer): void {
    const fetch = this.#open.get(id);
    if (fetch === undefined || fetch.reader !== undefined) {
      const reason = 'The request belongs to an earlier call, or too many are open.';
      reader(() => ['"error"', json(reason), '"fetch-failed"']);
      return;
    }
    fetch.reader = reader;
    const { unread } = fetch;
    if (unread !== undefined) {
      this.#unreadBytes -= sizeOf(unread);
      fetch.unread = undefined;
      this.#arrive(id, fetch, unread);
      return;
    }
    const expire = (): void => {
      this.#forget(id);
      this.#request({ type: 'abort', id }, () => undefined);
      reader(() => ['"timeout"']);
    };
    if (typeof timeoutMs === 'number')
      fetch.timer = setTimeout(expire, Math.min(timeoutMs, DELAY_MS_MAX));
    if (fetch.isInBody) this.#ask(id, fetch, { type: 'read', id, what: 'part' });
  }

  /** A request whose response has not begun is still sent, like one that JavaScript does not await. */
  close(id: number): void {
    const isInBody = this.#open.get(id)?.isInBody === true;
    this.#forget(id);
    if (isInBody) this.#request({ type: 'abort', id }, () => undefined);
  }

  end(): void {
    for (const id of this.#open.keys()) this.#forget(id);
  }

  #ask(
    id: number,
    fetch: Fetch,
    request: Parameters<CallListener['request']>[0],
    line?: number,
  ): void {
    this.#request(
      request,
      (reply) => {
        if (this.#open.get(id) !== fetch) return;
        const reason =
          reply.status === 'refused' ? reply.failure.detail : 'The request was aborted.';
        this.#arrive(id, fetch, reply.status === 'fetched' ? reply.outcome : failed(reason));
      },
      line,
    );
  }

  #arrive(id: number, fetch: Fetch, outcome: FetchOutcome): void {
    const { reader, isInBody } = fetch;
    if (reader === undefined) {
      const hasRoom = this.#unreadBytes + sizeOf(outcome) <= UNREAD_BYTES_MAX;
      fetch.unread = hasRoom ? outcome : failed('The call has left 256 MB of responses unread.');
      this.#unreadBytes += sizeOf(fetch.unread);
      return;
    }
    clearTimeout(fetch.timer);
    fetch.reader = undefined;
    const goesOn = outcome.type === 'response' && outcome.isStreamed === true;
    if (goesOn) fetch.isInBody = true;
    else this.#forget(id);
    reader((frame) => {
      if (outcome.type === 'error') return ['"error"', json(outcome.message), json(outcome.code)];
      const { status, statusText, headers, body, isBase64Encoded } = outcome;
      const bytes = frame.bytes(Buffer.from(body, isBase64Encoded ? 'base64' : 'utf8'));
      const head = isInBody ? null : [status, statusText, headers];
      return ['"response"', json(head), bytes, json(goesOn)];
    });
  }

  #forget(id: number): void {
    const fetch = this.#open.get(id);
    clearTimeout(fetch?.timer);
    this.#unreadBytes -= sizeOf(fetch?.unread);
    this.#open.delete(id);
  }
}
