/**
 * A request of `node:http`, sent with `fetch`. So the list of hosts and the secrets apply to it.
 */
import { standIn as stream } from '../stream.ts';
import { type HeaderValue, IncomingMessage, OutgoingMessage, setHeaders } from './messages.ts';

export interface RequestOptions {
  readonly protocol?: string | null;
  readonly host?: string | null;
  readonly hostname?: string | null;
  readonly port?: string | number | null;
  readonly path?: string | null;
  readonly method?: string;
  readonly headers?: Readonly<Record<string, HeaderValue>>;
  readonly auth?: string | null;
  readonly timeout?: number;
  readonly signal?: AbortSignal;
  readonly socketPath?: string;
}

/** `fetch` sets these itself. */
const OF_TRANSFER = new Set([
  'connection',
  'content-length',
  'expect',
  'host',
  'transfer-encoding',
]);

/** Text stays text, so that the server can fill in secrets. A blob adds no type. */
function bodyOf(chunks: readonly Uint8Array[]): Blob | null {
  const bytes = Buffer.concat(chunks);
  if (bytes.length === 0) return null;
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
  return new Blob([text.includes('\uFFFD') ? bytes : text]);
}

/** Stands for the connection, which the server has. Clients wait for it and tune it. */
function socketOf(): object {
  const socket = new stream.PassThrough();
  const tune = (): object => socket;
  const tunings = {
    setTimeout: tune,
    setNoDelay: tune,
    setKeepAlive: tune,
    ref: tune,
    unref: tune,
  };
  return Object.assign(socket, tunings, { connecting: false });
}

function messageOf(response: Response, body: Buffer, socket: object): IncomingMessage {
  const message = new IncomingMessage(socket);
  const headers = new Headers(response.headers);
  // The body has arrived whole, and decompressed.
  headers.delete('transfer-encoding');
  if (response.body !== null) {
    headers.delete('content-encoding');
    if (headers.has('content-length')) headers.set('content-length', String(body.length));
  }
  const cookies = headers.getSetCookie();
  message.headers = {
    ...Object.fromEntries(headers),
    ...(cookies.length > 0 && { 'set-cookie': cookies }),
  };
  message.rawHeaders = [...headers].flat();
  message.statusCode = response.status;
  message.statusMessage = response.statusText;
  message.complete = true;
  message.push(body);
  message.push(null);
  return message;
}

export class ClientRequest extends OutgoingMessage {
  readonly method: string;
  readonly protocol: string;
  readonly host: string;
  readonly path: string;
  readonly socket = socketOf();
  res: IncomingMessage | undefined;
  readonly #origin: string;
  readonly #chunks: Uint8Array[] = [];
  readonly #sending = new AbortController();
  #timer: NodeJS.Timeout | undefined;

  constructor(options: RequestOptions) {
    super({ autoDestroy: false, ...(options.signal && { signal: options.signal }) });
    if (options.socketPath) throw new Error('A function has no sockets. Give a host and a port.');
    this.method = (options.method ?? 'GET').toUpperCase();
    this.protocol = options.protocol ?? 'http:';
    this.host = options.hostname ?? options.host ?? 'localhost';
    this.path = options.path ?? '/';
    const host = /^[\da-f]*:[\da-f]*:/iu.test(this.host) ? `[${this.host}]` : this.host;
    this.#origin = `${this.protocol}//${host}${options.port ? `:${options.port}` : ''}`;
    setHeaders(this, options.headers ?? {});
    if (options.auth && !this.hasHeader('authorization'))
      this.setHeader('authorization', `Basic ${Buffer.from(options.auth).toString('base64')}`);
    if (options.timeout !== undefined) this.setTimeout(options.timeout);
    queueMicrotask(() => this.emit('socket', this.socket));
  }

  setTimeout(delayMs: number, listener?: () => void): this {
    clearTimeout(this.#timer);
    if (listener !== undefined) this.once('timeout', listener);
    if (delayMs > 0 && this.res === undefined)
      this.#timer = setTimeout(() => this.emit('timeout'), delayMs);
    return this;
  }

  setNoDelay(): void {}

  setSocketKeepAlive(): void {}

  abort(): void {
    this.emit('abort');
    this.destroy();
  }

  override _write(chunk: Uint8Array, _encoding: string, done: () => void): void {
    this.#chunks.push(chunk);
    done();
  }

  override _final(done: () => void): void {
    this.headersSent = true;
    // An error of a listener for `response` is not the request's, and fails the call.
    void this.#send().then(
      (message) => this.#answer(message),
      (error: Error) => this.destroy(error),
    );
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    clearTimeout(this.#timer);
    this.#sending.abort();
    const hangUp = Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' });
    done(error ?? (this.res ? null : hangUp));
  }

  async #send(): Promise<IncomingMessage> {
    const headers = Object.entries(this.getHeaders())
      .filter(([name]) => !OF_TRANSFER.has(name))
      .flatMap(([name, value]) =>
        [value].flat().map((one): [string, string] => [name, String(one)]),
      );
    const response = await fetch(this.#origin + this.path.replace(/^(?!\/)/u, '/'), {
      method: this.method,
      headers,
      body: bodyOf(this.#chunks),
      redirect: 'manual',
      signal: this.#sending.signal,
    });
    return messageOf(response, Buffer.from(await response.arrayBuffer()), this.socket);
  }

  #answer(message: IncomingMessage): void {
    if (this.destroyed) return;
    this.res = message;
    clearTimeout(this.#timer);
    Object.assign(message, { req: this }).once('close', () => this.destroy());
    if (!this.emit('response', message)) message.resume();
  }
}
