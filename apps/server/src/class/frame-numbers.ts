/**
 * Numbers the states of a class. Each start of the server takes a higher range, so that numbers rise across
 * restarts although no frame waits for the disk.
 */
import * as z from 'zod';
import { type DurableDependencies, DurableMap } from '../data/durable-map.ts';

const NUMBERS_PER_START = 1_000_000_000;
const KEY = 'range';

export class FrameNumbers {
  readonly #stored: DurableMap<number>;
  #last = 0;

  constructor(deps: DurableDependencies) {
    this.#stored = new DurableMap(deps, 'class/numbers/', z.number());
  }

  /** Writes nothing on a server that has never had a class. */
  async load(): Promise<void> {
    await this.#stored.load();
    const used = this.#stored.get(KEY);
    if (used === undefined) return;
    this.#last = (used + 1) * NUMBERS_PER_START;
    await this.#stored.set(KEY, used + 1);
  }

  next(): number {
    this.#last += 1;
    const range = Math.floor(this.#last / NUMBERS_PER_START);
    if (range !== this.#stored.get(KEY)) void this.#stored.set(KEY, range);
    return this.#last;
  }

  close(): Promise<void> {
    return this.#stored.close();
  }
}
