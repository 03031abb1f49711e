/**
 * Numbers the states of a class. Each start of the server takes a higher range, so that numbers rise across
 * restarts although no frame waits for the disk.
 */
import { Table, type TableCluster, TABLES } from '@stormglass/control';

const NUMBERS_PER_START = 1_000_000_000;
const KEY = 'range';

export class FrameNumbers {
  readonly #stored: Table<number>;
  #last = 0;

  constructor(cluster: TableCluster) {
    this.#stored = new Table(cluster, TABLES.frameNumbers);
  }

  /** Writes nothing on a server that has never had a class. */
  async load(term: AbortSignal): Promise<void> {
    await this.#stored.lead(term);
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
    return this.#stored.flush();
  }
}
