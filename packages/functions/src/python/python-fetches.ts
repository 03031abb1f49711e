/**
 * The HTTP requests of one Python call (stormglass/http_exchange.py). A request leaves when Python has
 * written it, and its response waits here until Python reads it.
 */
import { isUtf8 } from 'node:buffer';
import {
  type CallListener,
  type FetchOutcome,
  type FetchRequest,
  isSafeRequest,
} from '@stormglass/runtime';
import type { OutgoingFrame } from './wire.ts';

const json = JSON.stringify;
const TOKEN = /^[\w!#$%&'*+.^`|~-]+$/u;
const TARGET = /^\/[!-~\u0080-\u00FF]*$/u;
const EVENTS_TYPE = /event-?stream|ndjson/iu;
const FORBIDDEN_METHOD = /^(?:CONNECT|TRACE|TRACK)$/iu;
/** Responses that nobody has read lie in the worker's memory. */
const UNREAD_BYTES_MAX = 256 * 2 ** 20;
const OPEN_MAX = 10_000;
/** A longer delay would make a timer fire immediately. */
const DELAY_MS_MAX = 2 ** 31 - 1;

/** Sends the reply to one request of Python. */
export type Answer = (fieldsOf: (frame: OutgoingFrame) => readonly string[]) => void;

interface Fetch {
  /** Python has the head, and reads the body in parts. */
  isInBody: boolean;
  /** It is unsafe, and its response is still to be recorded whole for a later attempt. */
  needsRecord: boolean;
  unread?: FetchOutcome | undefined;
  reader?: Answer | undefined;
  timer?: NodeJS.Timeout | undefined;
}

const failed = (message: string): FetchOutcome => ({
  type: 'error',
  code: 'fetch-failed',
  message,
  delivery: 'unknown',
});

const sizeOf = (outcome: FetchOutcome | undefined): number =>
  outcome?.type === 'response' ? outcome.body.length : 0;

/** Makes the checks of JavaScript's `Request`. Returns the reason of a refusal as text. */
function requestOf([method, origin, target, sent, body]: readonly unknown[]):
  | FetchRequest
  | string {
  if (typeof method !== 'string' || !TOKEN.test(method) || FORBIDDEN_METHOD.test(method))
    return `${json(String(method).slice(0, 50))} is not a method that fetch can send.`;
  const address = URL.parse(String(origin));
  const isOrigin =
    /^https?:$/u.test(address?.protocol ?? '') && address?.href === `${address?.origin}/`;
  if (!isOrigin || !TARGET.test(String(target))) return 'The URL is invalid.';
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
    url: address.origin + String(target),
    headers,
    body: bytes?.toString(isBase64Encoded ? 'base64' : 'utf8'),
    isBase64Encoded,
    // The library follows redirects by its own rules, and each hop is a request.
    redirect: 'manual',
    isVerbatim: true,
  };
}

export class PythonFetches {
  readonly #request: CallListener['request'];
  readonly #open = new Map<number, Fetch>();
  readonly #warn: (text: string) => void;
  readonly #refusals = new Set<string>();
  #unreadBytes = 0;

  constructor(request: CallListener['request'], warn: (text: string) => void) {
    this.#request = request;
    this.#warn = warn;
  }

  /** The message of the first request that the server has refused for its host or its secret. */
  get refusal(): string | undefined {
    return this.#refusals.values().next().value;
  }

  /** @param fields the method, origin, target, headers and body, and whether the call has read its key */
  send(id: number, fields: readonly unknown[], line?: number): void {
    if (this.#open.has(id) || this.#open.size >= OPEN_MAX) return;
    const request = requestOf(fields);
    const needsRecord = typeof request !== 'string' && !isSafeRequest(request);
    const fetch: Fetch = { isInBody: false, needsRecord };
    this.#open.set(id, fetch);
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
          ...(fields[5] === true && { hasReadKey: true }),
        },
        line,
      );
  }

  /** Answers with the response, or with the next part of one that is streamed. */
  read(id: number, timeoutMs: unknown, reader: Answer): void {
    const fetch = this.#open.get(id);
    if (fetch === undefined || fetch.reader !== undefined) {
      const reason = 'The request belongs to an earlier call, or too many requests are open.';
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
    if (!fetch.isInBody) return;
    fetch.needsRecord = false;
    this.#ask(id, fetch, { type: 'read', id, what: 'part' });
  }

  /** A request whose response has not begun is still sent, like one that JavaScript does not await. */
  close(id: number): void {
    const fetch = this.#open.get(id);
    this.#forget(id);
    if (fetch?.isInBody === true && !fetch.needsRecord)
      this.#request({ type: 'abort', id }, () => undefined);
    fetch?.reader?.(() => ['"error"', '"The connection was closed."', '"fetch-failed"']);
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
        if (reply.status === 'fetched') this.#noteRefusal(reply.outcome);
        if (this.#open.get(id) !== fetch) return;
        const reason =
          reply.status === 'refused' ? reply.failure.detail : 'The request was aborted.';
        this.#arrive(id, fetch, reply.status === 'fetched' ? reply.outcome : failed(reason));
      },
      line,
    );
  }

  /** A library may catch the error, or try again until the call's time is up. */
  #noteRefusal(outcome: FetchOutcome): void {
    if (outcome.type !== 'error' || outcome.code === 'fetch-failed') return;
    const text = `A request was refused: ${outcome.message} (${outcome.code})`;
    if (this.#refusals.has(text) || this.#refusals.size >= OPEN_MAX) return;
    this.#refusals.add(text);
    this.#warn(text);
  }

  #arrive(id: number, fetch: Fetch, outcome: FetchOutcome): void {
    const { reader, isInBody } = fetch;
    if (reader === undefined) {
      const hasRoom = this.#unreadBytes + sizeOf(outcome) <= UNREAD_BYTES_MAX;
      fetch.unread = hasRoom ? outcome : failed('The call left 256 MB of responses unread.');
      this.#unreadBytes += sizeOf(fetch.unread);
      return;
    }
    clearTimeout(fetch.timer);
    fetch.reader = undefined;
    const continues = outcome.type === 'response' && outcome.isStreamed === true;
    if (continues) {
      fetch.isInBody = true;
      // Whoever closes a stream of events wants its host to stop.
      fetch.needsRecord &&= !EVENTS_TYPE.test(new Map(outcome.headers).get('content-type') ?? '');
    } else this.#forget(id);
    reader((frame) => {
      if (outcome.type === 'error') return ['"error"', json(outcome.message), json(outcome.code)];
      const { status, statusText, headers, body, isBase64Encoded } = outcome;
      const bytes = frame.bytes(Buffer.from(body, isBase64Encoded ? 'base64' : 'utf8'));
      const head = isInBody ? null : [status, statusText, headers];
      return ['"response"', json(head), bytes, json(continues)];
    });
  }

  #forget(id: number): void {
    const fetch = this.#open.get(id);
    clearTimeout(fetch?.timer);
    this.#unreadBytes -= sizeOf(fetch?.unread);
    this.#open.delete(id);
  }
}
