/**
 * Collects many short texts as UTF-8. Kept as strings until their block is closed, they would outlive the
 * young generation, and collecting them would cost more than all else the history does.
 */
const CHUNK_LENGTH = 16 * 1024;
/** A longer text stays a string, for the history's thread to encode. */
const ENCODED_LENGTH_MAX = 256 * 1024;

export type Chunks = readonly (Uint8Array | string)[];

export class TextChunks {
  readonly #separator: string;
  readonly #chunks: (Uint8Array | string)[] = [];
  #pending = '';
  #isEmpty = true;

  constructor(separator: string) {
    this.#separator = separator;
  }

  add(text: string): void {
    this.#pending += this.#isEmpty ? text : this.#separator + text;
    this.#isEmpty = false;
    if (this.#pending.length < CHUNK_LENGTH) return;
    this.#chunks.push(
      this.#pending.length > ENCODED_LENGTH_MAX ? this.#pending : ownBytesOf(this.#pending),
    );
    this.#pending = '';
  }

  end(): Chunks {
    return [...this.#chunks, this.#pending];
  }
}

/** Not from Node's pool, so that they can be transferred. */
function ownBytesOf(text: string): Uint8Array {
  const bytes = Buffer.allocUnsafeSlow(Buffer.byteLength(text));
  bytes.write(text);
  return bytes;
}

export const buffersOf = (chunks: Chunks): ArrayBuffer[] =>
  chunks.flatMap((chunk) =>
    typeof chunk !== 'string' && chunk.buffer instanceof ArrayBuffer ? [chunk.buffer] : [],
  );

export const bytesOf = (chunks: Chunks): Buffer =>
  Buffer.concat(chunks.map((chunk) => (typeof chunk === 'string' ? Buffer.from(chunk) : chunk)));

/** No text is split between two of them. */
export const textOfChunk = (chunk: Chunks[number]): string =>
  typeof chunk === 'string' ? chunk : Buffer.from(chunk.buffer).toString();
