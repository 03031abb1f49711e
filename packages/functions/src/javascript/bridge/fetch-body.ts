/**
 * The body of a request or a response. It is whole in memory, and can be read once.
 */
import { Blob, type Content, contentOf, copyOfContent, textOfContent } from './fetch-blob.ts';
import { decodeForm, encodeForm, FormData } from './fetch-form.ts';
import type { Headers } from './fetch-headers.ts';

const { URLSearchParams } = globalThis;

export interface BodyState {
  readonly content: Content;
  isUsed: boolean;
}

export function take(state: BodyState | undefined): Content {
  if (state === undefined) return '';
  if (state.isUsed) throw new TypeError('The body has already been read. Use clone() before.');
  state.isUsed = true;
  return state.content;
}

let stateOfChunk: (chunk: WholeBody) => BodyState;

/**
 * Stands in for the stream in `body`, for code that passes it on, cancels it or reads it in a loop. It has
 * one chunk.
 */
class WholeBody {
  readonly #state: BodyState;

  static {
    stateOfChunk = (chunk) => chunk.#state;
  }

  constructor(state: BodyState) {
    this.#state = state;
  }

  cancel(): Promise<void> {
    this.#state.isUsed = true;
    return Promise.resolve();
  }

  getReader() {
    const chunks = this[Symbol.asyncIterator]();
    return { read: () => chunks.next(), cancel: () => this.cancel(), releaseLock: () => undefined };
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array, undefined> {
    const content = await Promise.resolve(take(this.#state));
    if (content.length > 0) yield copyOfContent(content);
  }
}

function typedContentOf(input: unknown): { readonly content: Content; readonly type: string } {
  if (input instanceof FormData) return encodeForm(input);
  const content = contentOf(input);
  if (input instanceof Blob) return { content, type: input.type };
  if (input instanceof URLSearchParams)
    return { content, type: 'application/x-www-form-urlencoded;charset=UTF-8' };
  return { content, type: typeof content === 'string' ? 'text/plain;charset=UTF-8' : '' };
}

/** Makes a body of what user code passes as one, and adds its type to headers that have none. */
export function bodyFrom(input: unknown, headers: Headers): BodyState | undefined {
  if (input === undefined || input === null) return undefined;
  if (input instanceof WholeBody) return stateOfChunk(input);
  if (typeof input === 'object' && Symbol.asyncIterator in input)
    throw new TypeError('A body cannot be a stream. Pass a text or bytes.');
  const { content, type } = typedContentOf(input);
  if (type !== '' && !headers.has('content-type')) headers.set('content-type', type);
  return { content, isUsed: false };
}

interface Parts {
  readonly headers: Headers;
  readonly state: BodyState | undefined;
  whole?: WholeBody;
}

let partsOf: (body: Body) => Parts;
let setParts: (body: Body, parts: Parts) => void;

/** The common part of `Request` and `Response`. */
export class Body {
  #parts: Parts;

  static {
    partsOf = (body) => body.#parts;
    setParts = (body, parts) => {
      body.#parts = parts;
    };
  }

  constructor(headers: Headers, state: BodyState | undefined) {
    this.#parts = { headers, state };
  }

  get headers(): Headers {
    return this.#parts.headers;
  }

  get body(): WholeBody | null {
    const { state } = this.#parts;
    return state === undefined ? null : (this.#parts.whole ??= new WholeBody(state));
  }

  get bodyUsed(): boolean {
    return this.#parts.state?.isUsed ?? false;
  }

  async text(): Promise<string> {
    return textOfContent(await this.#take());
  }

  async json(): Promise<unknown> {
    return JSON.parse(textOfContent(await this.#take())) as unknown;
  }

  async bytes(): Promise<Uint8Array> {
    return copyOfContent(await this.#take());
  }

  async arrayBuffer(): Promise<ArrayBufferLike> {
    return copyOfContent(await this.#take()).buffer;
  }

  async blob(): Promise<Blob> {
    const type = (this.#parts.headers.get('content-type') ?? '').replaceAll('; ', ';');
    return new Blob([await this.#take()], { type });
  }

  async formData(): Promise<FormData> {
    return decodeForm(await this.#take(), this.#parts.headers.get('content-type') ?? '');
  }

  #take(): Promise<Content> {
    return Promise.resolve(take(this.#parts.state));
  }
}

export const stateOf = (body: Body): BodyState | undefined => partsOf(body).state;

/** Gives `body` these headers and this content, without the checks of a constructor. */
export function fill(body: Body, headers: Headers, content: Content | undefined): void {
  setParts(body, {
    headers,
    state: content === undefined ? undefined : { content, isUsed: false },
  });
}

/** The content for a clone. */
export function peek(body: Body): Content | undefined {
  const state = stateOf(body);
  return state && take({ ...state });
}
