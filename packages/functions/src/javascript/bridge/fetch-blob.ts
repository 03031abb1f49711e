/**
 * `Blob` and `File`, and the content that they share with the bodies of requests and responses.
 */
import { CLONE, label } from './web-support.ts';

/** Text stays text, so that the server can fill in secrets. Bytes are never changed or handed out. */
export type Content = string | Uint8Array;

const { TextDecoder, TextEncoder } = globalThis;
const BOM = '\uFEFF';

export const bytesOfContent = (content: Content): Uint8Array =>
  typeof content === 'string' ? new TextEncoder().encode(content) : content;

export const copyOfContent = (content: Content): Uint8Array =>
  typeof content === 'string' ? bytesOfContent(content) : content.slice();

export function textOfContent(content: Content): string {
  if (typeof content !== 'string') return new TextDecoder().decode(content);
  return content.startsWith(BOM) ? content.slice(1) : content;
}

export function joinContents(parts: readonly Content[]): Content {
  if (parts.every((part) => typeof part === 'string')) return parts.join('');
  const chunks = parts.map(bytesOfContent);
  const bytes = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let offset = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, offset);
    offset += chunk.length;
  }
  return bytes;
}

/** A stream of one chunk. It calls `onUsed` when it is read or cancelled. */
export const streamOfContent = (content: Content, onUsed?: () => unknown): ReadableStream =>
  new ReadableStream({
    type: 'bytes',
    pull(controller) {
      onUsed?.();
      if (content.length > 0) controller.enqueue(copyOfContent(content));
      controller.close();
      controller.byobRequest?.respond(0);
    },
    cancel: () => void onUsed?.(),
  });

let contentOfBlob: (blob: Blob) => Content;

/** A copy of a blob, a buffer or a view. Anything else is taken as text. */
export function contentOf(input: unknown): Content {
  if (input instanceof Blob) return contentOfBlob(input);
  if (input instanceof ArrayBuffer) return new Uint8Array(input.slice(0));
  if (!ArrayBuffer.isView(input)) return String(input).toWellFormed();
  return new Uint8Array(input.buffer, input.byteOffset, input.byteLength).slice();
}

interface BlobOptions {
  readonly type?: unknown;
  readonly lastModified?: unknown;
}

export class Blob {
  readonly #content: Content;
  readonly #type: string;
  #size: number | undefined;

  static {
    contentOfBlob = (blob) => blob.#content;
  }

  constructor(parts: unknown = [], { type = '' }: BlobOptions = {}) {
    if (typeof parts !== 'object' || parts === null || !(Symbol.iterator in parts))
      throw new TypeError('A Blob must be created from a list of parts.');
    this.#content = joinContents(Array.from(parts as Iterable<unknown>, contentOf));
    this.#type = /^[ -~]*$/u.test(String(type)) ? String(type).toLowerCase() : '';
  }

  get size(): number {
    return (this.#size ??= bytesOfContent(this.#content).length);
  }

  get type(): string {
    return this.#type;
  }

  slice(start?: number, end?: number, type?: unknown): Blob {
    return new Blob([bytesOfContent(this.#content).subarray(start, end)], { type });
  }

  stream(): ReadableStream {
    return streamOfContent(this.#content);
  }

  text(): Promise<string> {
    return Promise.resolve(textOfContent(this.#content));
  }

  bytes(): Promise<Uint8Array> {
    return Promise.resolve(copyOfContent(this.#content));
  }

  arrayBuffer(): Promise<ArrayBufferLike> {
    return Promise.resolve(copyOfContent(this.#content).buffer);
  }

  [CLONE](): Blob {
    return new Blob([this], { type: this.#type });
  }
}

export class File extends Blob {
  readonly #name: string;
  readonly #lastModified: number;

  constructor(parts: unknown, name: unknown, options: BlobOptions = {}) {
    super(parts, options);
    this.#name = String(name).toWellFormed();
    this.#lastModified = Number(options.lastModified ?? Date.now());
  }

  get name(): string {
    return this.#name;
  }

  get lastModified(): number {
    return this.#lastModified;
  }

  override [CLONE](): File {
    return new File([this], this.#name, { type: this.type, lastModified: this.#lastModified });
  }
}

label(Blob, 'Blob');
label(File, 'File');
