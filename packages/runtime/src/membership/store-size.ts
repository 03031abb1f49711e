/**
 * The approximate size of a store in the engine: the last measurement, and what has been written since.
 * A replaced record counts twice until the next measurement.
 */
import type { Batch } from '../ports/engine.ts';

const FIRST_DELAY_MS = 1_000;
const DELAY_MS_MIN = 10_000;
const DELAY_MS_MAX = 300_000;
/** A measurement reads every row, so the pause after it is this many times its duration. */
const DELAY_FACTOR = 1_000;

export interface StoreSizeOptions {
  readonly measure: () => Promise<number>;
  readonly after: (delayMs: number, wake: () => void) => void;
  readonly nowMs: () => number;
}

export class StoreSize {
  readonly #options: StoreSizeOptions;
  #bytes = 0;
  /** The sizes of the records that were written since the last measurement began. */
  #written = new Map<string, number>();
  #delayMs = FIRST_DELAY_MS;
  #isPlanned = false;
  #hasChanged = false;

  constructor(options: StoreSizeOptions) {
    this.#options = options;
    this.#plan();
  }

  get bytes(): number {
    return Math.max(0, this.#bytes);
  }

  note({ entries, removed }: Batch): void {
    for (const { key, bytes } of entries) {
      this.#bytes += key.length + bytes.length - (this.#written.get(key) ?? 0);
      this.#written.set(key, key.length + bytes.length);
    }
    for (const key of removed) {
      this.#bytes -= this.#written.get(key) ?? 0;
      this.#written.delete(key);
    }
    this.#hasChanged = true;
    if (!this.#isPlanned) this.#plan();
  }

  #plan(): void {
    this.#isPlanned = true;
    this.#options.after(this.#delayMs, () => void this.#measure());
  }

  async #measure(): Promise<void> {
    const { measure, nowMs } = this.#options;
    const startMs = nowMs();
    const before = this.#bytes;
    this.#written = new Map();
    this.#hasChanged = false;
    const measured = await measure();
    this.#bytes += measured - before;
    const delayMs = (nowMs() - startMs) * DELAY_FACTOR;
    this.#delayMs = Math.min(DELAY_MS_MAX, Math.max(DELAY_MS_MIN, delayMs));
    this.#isPlanned = false;
    if (this.#hasChanged) this.#plan();
  }
}
