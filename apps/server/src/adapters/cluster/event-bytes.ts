/**
 * A growing ring buffer of strings. It lives outside V8's heap, so it costs the garbage collector nothing.
 */
const FIRST_BYTES_PER_STRING = 32;

export class EventBytes {
  #bytes: Buffer;
  readonly #capacity: number;
  /** Byte offsets, indexed by sequence number modulo the capacity. */
  readonly #starts: Float64Array;
  readonly #lengths: Uint32Array;
  #oldest = 1;
  #newest = 0;
  #end = 0;

  constructor(capacity: number) {
    this.#bytes = Buffer.allocUnsafeSlow(capacity * FIRST_BYTES_PER_STRING);
    this.#capacity = capacity;
    this.#starts = new Float64Array(capacity);
    this.#lengths = new Uint32Array(capacity);
  }

  /** Appends a string. The caller must keep the number of strings within the capacity. */
  push(text: string): void {
    // One UTF-16 unit takes at most three bytes.
    const start = this.#roomFor(text.length * 3);
    const length = this.#bytes.write(text, start);
    this.#newest += 1;
    this.#starts[this.#newest % this.#capacity] = start;
    this.#lengths[this.#newest % this.#capacity] = length;
    this.#end = start + length;
  }

  at(number: number): string {
    const start = this.#starts[number % this.#capacity] ?? 0;
    return this.#bytes.toString(
      'utf8',
      start,
      start + (this.#lengths[number % this.#capacity] ?? 0),
    );
  }

  dropOldest(): void {
    this.#oldest += 1;
  }

  #roomFor(bytes: number): number {
    if (this.#oldest > this.#newest) this.#end = 0;
    const head = this.#starts[this.#oldest % this.#capacity] ?? 0;
    const isWrapped = this.#oldest <= this.#newest && this.#end <= head;
    if ((isWrapped ? head : this.#bytes.length) - this.#end > bytes) return this.#end;
    if (!isWrapped && this.#oldest <= this.#newest && head > bytes) return 0;
    this.#grow(bytes);
    return this.#end;
  }

  #grow(bytes: number): void {
    const old = this.#bytes;
    const grown = Buffer.allocUnsafeSlow(Math.max(old.length * 2, old.length + bytes + 1));
    // Strings that lie side by side are copied together; a ring has at most two such runs.
    let [runStart, runEnd, end] = [0, 0, 0];
    const copyRun = (): number => old.copy(grown, end - (runEnd - runStart), runStart, runEnd);
    for (let number = this.#oldest; number <= this.#newest; number += 1) {
      const at = number % this.#capacity;
      const start = this.#starts[at] ?? 0;
      const length = this.#lengths[at] ?? 0;
      if (start !== runEnd) {
        copyRun();
        runStart = start;
      }
      runEnd = start + length;
      this.#starts[at] = end;
      end += length;
    }
    copyRun();
    this.#bytes = grown;
    this.#end = end;
  }
}

export const eventBytesOf = (capacity: number): EventBytes => new EventBytes(capacity);
