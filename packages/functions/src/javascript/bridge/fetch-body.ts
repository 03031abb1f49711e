/**
 * The body of a request or a response. It can be read once.
 */
import {
  Blob,
  bytesOfContent,
  type Content,
  contentOf,
  copyOfContent,
  joinContents,
  streamOfContent,
  textOfContent,
} from './fetch-blob.ts';
import { decodeForm, encodeForm, FormData } from './fetch-form.ts';
import type { Headers } from './fetch-headers.ts';
import { noteData } from './data-objects.ts';

const { URLSearchParams } = globalThis;

/** A body has content, or a stream that user code gave, or content with a stream that was asked for. */
export interface BodyState {
  content?: Content;
  stream?: ReadableStream;
  /** Gets all of a received body that streams, in place of its stream. */
  whole?: () => Promise<Content>;
  isUsed: boolean;
}

/** The streams that were made for content. One that is passed on unread is that content again. */
const statesOfStreams = new WeakMap<object, BodyState>();

/** The standard has no public way to tell whether a stream has been read; the library has this field. */
const isUsed = ({ isUsed: isTaken, stream }: BodyState): boolean =>
  isTaken || (stream as { _disturbed?: boolean } | undefined)?.['_disturbed'] === true;

export function checkUnused(state: BodyState): void {
  if (isUsed(state) || state.stream?.locked === true)
    throw new TypeError('The body has already been read. Call clone() before reading it.');
}

export function checkChunk(chunk: unknown): asserts chunk is Uint8Array {
  if (!(chunk instanceof Uint8Array)) throw new TypeError("A body's chunk must be a Uint8Array.");
}

async function readAll(stream: ReadableStream): Promise<Content> {
  const reader = stream.getReader();
  const chunks: Uint8Array[] = [new Uint8Array()];
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    const chunk: unknown = next.value;
    checkChunk(chunk);
    chunks.push(chunk);
  }
  return joinContents(chunks);
}

/** Uses the body up. Only a stream makes the result a promise. */
export function take(state: BodyState | undefined): Content | Promise<Content> {
  if (state === undefined) return '';
  checkUnused(state);
  state.isUsed = true;
  const { content, stream, whole } = state;
  if (content !== undefined || whole !== undefined) stream?.getReader();
  if (content !== undefined) return content;
  return (whole?.() ?? readAll(stream as ReadableStream)).then((all) => (state.content = all));
}

/** The body for a request that is made from another. */
export function moved(state: BodyState): BodyState {
  checkUnused(state);
  state.isUsed = true;
  if (state.content !== undefined) return { content: state.content, isUsed: false };
  return {
    stream: (state.stream as ReadableStream).pipeThrough(new TransformStream()),
    isUsed: false,
  };
}

function streamOf(state: BodyState): ReadableStream {
  if (state.stream !== undefined) return state.stream;
  state.stream = streamOfContent(state.content ?? '', () => (state.isUsed = true));
  statesOfStreams.set(state.stream, state);
  if (state.isUsed) state.stream.getReader();
  return state.stream;
}

/** The state of a received body that streams. A response that is made from its stream shares it. */
export function receivedStream(stream: ReadableStream, whole: () => Promise<Content>): BodyState {
  const state = { stream, whole, isUsed: false };
  statesOfStreams.set(stream, state);
  return state;
}

/** Node also takes async iterables, such as its own streams, and their texts. */
async function* chunksOf(source: AsyncIterable<unknown>): AsyncGenerator<Uint8Array> {
  for await (const chunk of source) yield bytesOfContent(contentOf(chunk));
}

function bodyOfStream(source: AsyncIterable<unknown>): BodyState {
  const stream = source instanceof ReadableStream ? source : ReadableStream.from(chunksOf(source));
  const state = statesOfStreams.get(stream) ?? { stream, isUsed: false };
  checkUnused(state);
  return state;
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
  if (typeof input === 'object' && Symbol.asyncIterator in input)
    return bodyOfStream(input as AsyncIterable<unknown>);
  const { content, type } = typedContentOf(input);
  if (type !== '' && !headers.has('content-type')) headers.set('content-type', type);
  return { content, isUsed: false };
}

interface Parts {
  readonly headers: Headers;
  readonly state: BodyState | undefined;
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

  get body(): ReadableStream | null {
    const { state } = this.#parts;
    return state === undefined ? null : streamOf(state);
  }

  get bodyUsed(): boolean {
    const { state } = this.#parts;
    return state !== undefined && isUsed(state);
  }

  async text(): Promise<string> {
    return textOfContent(await this.#take());
  }

  async json(): Promise<unknown> {
    const text = textOfContent(await this.#take());
    // The test kit and the Lab share their realm, and so leave `JSON.parse` as it is.
    return noteData(JSON.parse(text), text);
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

/** Gives `body` these headers and this state, without the checks of a constructor. */
export function fill(body: Body, headers: Headers, state: BodyState | undefined): void {
  setParts(body, { headers, state });
}

/** The state for a clone. */
export function cloned(body: Body): BodyState | undefined {
  const state = stateOf(body);
  if (state === undefined) return undefined;
  checkUnused(state);
  if (state.content !== undefined) return { content: state.content, isUsed: false };
  const [kept, stream] = (state.stream as ReadableStream).tee();
  fill(body, body.headers, { stream: kept, isUsed: false });
  return { stream, isUsed: false };
}
