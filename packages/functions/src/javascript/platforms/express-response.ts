/**
 * The `res` of Express, as far as functions use it. Google's functions and Azure's model 3 answer through it.
 */
import { type Fields, isFields } from './gateway-event.ts';
import { cookieText, respond, toHeaders } from './messages.ts';

const TYPES: ReadonlyMap<string, string> = new Map([
  ['html', 'text/html; charset=utf-8'],
  ['text', 'text/plain; charset=utf-8'],
  ['txt', 'text/plain; charset=utf-8'],
  ['css', 'text/css; charset=utf-8'],
  ['csv', 'text/csv; charset=utf-8'],
  ['js', 'text/javascript; charset=utf-8'],
  ['json', 'application/json; charset=utf-8'],
  ['xml', 'application/xml'],
  ['pdf', 'application/pdf'],
  ['svg', 'image/svg+xml'],
  ['png', 'image/png'],
  ['jpg', 'image/jpeg'],
]);

const PHRASES: ReadonlyMap<number, string> = new Map([
  [200, 'OK'],
  [201, 'Created'],
  [202, 'Accepted'],
  [400, 'Bad Request'],
  [401, 'Unauthorized'],
  [403, 'Forbidden'],
  [404, 'Not Found'],
  [405, 'Method Not Allowed'],
  [500, 'Internal Server Error'],
]);

export class ExpressResponse {
  statusCode = 200;
  headersSent = false;
  readonly locals = {};
  readonly #headers = new Headers();
  readonly #chunks: Uint8Array[] = [];
  readonly #listeners: (() => void)[] = [];
  readonly #onEnd: (response: Response) => void;

  constructor(onEnd: (response: Response) => void) {
    this.#onEnd = onEnd;
  }

  status(code: number): this {
    this.statusCode = code;
    return this;
  }

  set(name: string | Fields, value?: unknown): this {
    const given = typeof name === 'string' ? { [name]: value } : name;
    for (const one of Object.keys(given)) this.#headers.delete(one);
    for (const [one, text] of toHeaders(given)) this.#headers.append(one, text);
    return this;
  }

  header(name: string | Fields, value?: unknown): this {
    return this.set(name, value);
  }

  setHeader(name: string, value: unknown): this {
    return this.set(name, value);
  }

  append(name: string, value: unknown): this {
    for (const [, text] of toHeaders({ [name]: value })) this.#headers.append(name, text);
    return this;
  }

  get(name: string): string | undefined {
    return this.#headers.get(name) ?? undefined;
  }

  getHeader(name: string): string | undefined {
    return this.get(name);
  }

  removeHeader(name: string): void {
    this.#headers.delete(name);
  }

  type(type: string): this {
    const known = TYPES.get(type.replace(/^\./u, '')) ?? 'application/octet-stream';
    return this.set('content-type', type.includes('/') ? type : known);
  }

  contentType(type: string): this {
    return this.type(type);
  }

  vary(name: string): this {
    return this.append('vary', name);
  }

  location(url: string): this {
    return this.set('location', url.replaceAll(/[^!-~]+/gu, encodeURIComponent));
  }

  /** `maxAge` is in milliseconds here. */
  cookie(name: string, value: unknown, { maxAge, ...options }: Fields = {}): this {
    if (options['signed'] === true) throw new TypeError('There is no key for signed cookies.');
    const seconds = typeof maxAge === 'number' ? Math.floor(maxAge / 1_000) : undefined;
    const text = isFields(value) ? `j:${JSON.stringify(value)}` : value;
    const cookie = { path: '/', ...options, name, value: text, maxAge: seconds };
    return this.append('set-cookie', cookieText(cookie));
  }

  clearCookie(name: string, options: Fields = {}): this {
    return this.cookie(name, '', { ...options, maxAge: undefined, expires: 0 });
  }

  writeHead(code: number, ...rest: readonly unknown[]): this {
    return this.status(code).set(rest.find(isFields) ?? {});
  }

  write(chunk: string | Uint8Array, encoding?: BufferEncoding): boolean {
    this.#chunks.push(typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk);
    return true;
  }

  on(event: string, listener: () => void): this {
    if (event === 'finish' || event === 'close') this.#listeners.push(listener);
    return this;
  }

  end(chunk?: unknown, encoding?: BufferEncoding): this {
    if (typeof chunk === 'string' && !this.#headers.has('content-type')) this.type('text');
    if (typeof chunk === 'string' || chunk instanceof Uint8Array) this.write(chunk, encoding);
    return this.#finish(this.#chunks.length === 0 ? undefined : Buffer.concat(this.#chunks));
  }

  send(body?: unknown): this {
    if (typeof body === 'string' && !this.#headers.has('content-type')) this.type('html');
    return this.#finish(body);
  }

  json(value: unknown): this {
    if (!this.#headers.has('content-type')) this.type('json');
    return this.#finish(JSON.stringify(value));
  }

  sendStatus(code: number): this {
    return this.status(code).#finish(PHRASES.get(code) ?? String(code));
  }

  redirect(first: number | string, url = String(first)): this {
    return this.status(typeof first === 'number' ? first : 302)
      .location(url)
      .end();
  }

  /** The first answer counts. */
  #finish(body: unknown): this {
    if (this.headersSent) return this;
    const response = respond(this.statusCode, this.#headers, body);
    this.headersSent = true;
    this.#onEnd(response);
    for (const listener of this.#listeners) listener();
    return this;
  }
}
