/**
 * Collects many short texts as UTF-8, in memory that is shared with the history's thread and used again.
 * Kept as strings until their block is closed, they would outlive the young generation.
 */
const CHUNK_LENGTH = 8 * 1024;
const BUFFER_BYTES = 1024 * 1024;
const SPARE_BUFFERS_MAX = 8;
/** The most UTF-8 bytes for one UTF-16 code unit. */
const BYTES_PER_UNIT_MAX = 3;

const spareBuffers: Buffer[] = [];

/** `head` is encoded; the pieces of `tail` did not fit or were too short to be worth encoding. */
export interface Chunks {
  readonly head: Uint8Array | undefined;
  readonly tail: readonly string[];
}

export class TextChunks {
  readonly #separator: string;
  #buffer: Buffer | undefined;
  #bytes = 0;
  /** Unencoded pieces that go before `#tail`. */
  readonly #pieces: string[] = [];
  #tail = '';
  #isEmpty = true;

  constructor(separator: string) {
    this.#separator = separator;
  }

  add(text: string): void {
    this.#tail += this.#isEmpty ? text : this.#separator + text;
    this.#isEmpty = false;
    if (this.#tail.length >= CHUNK_LENGTH) this.#encode();
  }

  /** Adds one long text. Its pieces are kept apart, because joining them would copy all in one step. */
  addPieces(pieces: readonly string[]): void {
    this.add('');
    this.#pieces.push(this.#tail, ...pieces);
    this.#tail = '';
  }

  end(): Chunks {
    if (this.#buffer !== undefined) this.#encode();
    return { head: this.#buffer?.subarray(0, this.#bytes), tail: [...this.#pieces, this.#tail] };
  }

  /** Returns the buffer to the pool. The chunks must not be read afterwards. */
  release(): void {
    if (this.#buffer !== undefined && spareBuffers.length < SPARE_BUFFERS_MAX)
      spareBuffers.push(this.#buffer);
    this.#buffer = undefined;
  }

  #encode(): void {
    if (this.#pieces.length > 0) return;
    if (this.#bytes + this.#tail.length * BYTES_PER_UNIT_MAX > BUFFER_BYTES) return;
    this.#buffer ??= spareBuffers.pop() ?? Buffer.from(new SharedArrayBuffer(BUFFER_BYTES));
    this.#bytes += this.#buffer.write(this.#tail, this.#bytes);
    this.#tail = '';
  }
}

export function bytesOf({ head, tail: pieces }: Chunks): Buffer {
  const tail = pieces.join('');
  if (head === undefined) return Buffer.from(tail);
  return tail === ''
    ? Buffer.from(head.buffer, 0, head.length)
    : Buffer.concat([head, Buffer.from(tail)]);
}
