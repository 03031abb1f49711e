/**
 * The messages of `node:http`, without a connection.
 */
import type { Writable } from 'node:stream';
import { STATUS_CODES } from 'unenv/node/internal/http/constants';
import { standIn as stream } from '../stream.ts';

export type HeaderValue = string | number | readonly string[];
type HeaderList = Readonly<Record<string, HeaderValue>> | readonly string[];

const fault = (code: string, message: string): Error =>
  Object.assign(new TypeError(message), { code });

export function validateHeaderName(name: string): void {
  if (!/^[\w!#$%&'*+.^`|~-]+$/u.test(name))
    throw fault('ERR_INVALID_HTTP_TOKEN', `Header name must be a valid HTTP token ["${name}"]`);
}

export function validateHeaderValue(name: string, value: HeaderValue | undefined): void {
  if (value === undefined)
    throw fault('ERR_HTTP_INVALID_HEADER_VALUE', `Invalid value "undefined" for header "${name}"`);
  if (/[^\t -~\u0080-\u00FF]/u.test(String(value)))
    throw fault('ERR_INVALID_CHAR', `Invalid character in header content ["${name}"]`);
}

export class IncomingMessage extends stream.Readable {
  headers: Record<string, string | string[]> = {};
  rawHeaders: string[] = [];
  trailers = {};
  httpVersion = '1.1';
  httpVersionMajor = 1;
  httpVersionMinor = 1;
  complete = false;
  url = '';
  method: string | undefined;
  statusCode: number | undefined;
  statusMessage: string | undefined;
  socket: unknown;
  connection: unknown;

  constructor(socket?: unknown) {
    super();
    this.socket = socket;
    this.connection = socket;
  }

  override _read(): void {}

  setTimeout(): this {
    return this;
  }
}

export class OutgoingMessage extends stream.Writable {
  headersSent = false;
  readonly #headers = new Map<string, HeaderValue>();

  get finished(): boolean {
    return this.writableEnded;
  }

  setHeader(name: string, value: HeaderValue): this {
    if (this.headersSent)
      throw fault('ERR_HTTP_HEADERS_SENT', 'Cannot set headers after they are sent');
    validateHeaderName(name);
    validateHeaderValue(name, value);
    this.#headers.set(name.toLowerCase(), value);
    return this;
  }

  appendHeader(name: string, value: HeaderValue): this {
    const before = this.getHeader(name);
    return this.setHeader(name, before === undefined ? value : [before, value].flat().map(String));
  }

  getHeader(name: string): HeaderValue | undefined {
    return this.#headers.get(name.toLowerCase());
  }

  getHeaders(): Record<string, HeaderValue> {
    return Object.fromEntries(this.#headers);
  }

  getHeaderNames(): string[] {
    return [...this.#headers.keys()];
  }

  hasHeader(name: string): boolean {
    return this.#headers.has(name.toLowerCase());
  }

  removeHeader(name: string): void {
    this.#headers.delete(name.toLowerCase());
  }

  /** A message travels whole, so its head cannot go first. */
  flushHeaders(): void {}
}

/** @param headers by name, or names and values in turn */
export function setHeaders(message: OutgoingMessage, headers: HeaderList = {}): void {
  if (!Array.isArray(headers)) {
    for (const [name, value] of Object.entries(headers)) message.setHeader(name, value);
    return;
  }
  for (let index = 0; index < headers.length; index += 2)
    message.appendHeader(String(headers[index]), String(headers[index + 1]));
}

/** Its body goes to the socket that an adapter assigns, and the adapter reads the head from its members. */
export class ServerResponse extends OutgoingMessage {
  statusCode = 200;
  statusMessage: string | undefined;
  /** The status in the head. A later change of `statusCode` does not reach the caller. */
  sentStatus: number | undefined;
  req: { readonly method?: string | undefined };
  socket: Pick<Writable, 'write'> | undefined;

  constructor(request: ServerResponse['req']) {
    super();
    this.req = request;
  }

  assignSocket(socket: Writable): void {
    this.socket = socket;
  }

  writeHead(status: number, reason?: string | HeaderList, headers?: HeaderList): this {
    this.statusCode = status;
    this.sentStatus ??= status;
    this.statusMessage =
      typeof reason === 'string'
        ? reason
        : (this.statusMessage ?? Reflect.get(STATUS_CODES, status));
    setHeaders(this, typeof reason === 'string' ? headers : (reason ?? headers));
    this.headersSent = true;
    return this;
  }

  /** Middleware replaces `writeHead` to add headers at the last moment. */
  _implicitHeader(): void {
    this.writeHead(this.statusCode);
  }

  override _write(chunk: Uint8Array, _encoding: string, done: () => void): void {
    if (!this.headersSent) this.writeHead(this.statusCode);
    if (this.req.method !== 'HEAD') this.socket?.write(chunk);
    done();
  }

  override _final(done: () => void): void {
    if (!this.headersSent) this.writeHead(this.statusCode);
    done();
  }
}
