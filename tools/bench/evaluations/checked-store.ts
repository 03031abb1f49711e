/** Writes values that name their key and version, and checks what a store gives back. */
import type { Store } from './throughput-stores.ts';

const FILLER = 'x'.repeat(1_000);
/** The number of keys that `checkWrites` reads back. */
const SAMPLE = 20;

export const keyOf = (rank: number): string => `key-${rank}`;

const valueOf = (rank: number, version: number): string => `${version}:${rank}:${FILLER}`;

export class CheckedStore {
  readonly name: string;
  readonly #store: Store;
  /** The last version written, by rank. */
  readonly #versions: number[] = [];
  /** For a sample of ranks, the first version written since the last `checkWrites`. */
  readonly #unchecked = new Map<number, number>();

  constructor(store: Store) {
    this.name = store.name;
    this.#store = store;
  }

  async put(rank: number): Promise<void> {
    const version = (this.#versions[rank] ?? 0) + 1;
    this.#versions[rank] = version;
    if (this.#unchecked.size < SAMPLE && !this.#unchecked.has(rank))
      this.#unchecked.set(rank, version);
    await this.#store.put(keyOf(rank), valueOf(rank, version));
  }

  /** Accepts every value that was written to the key, since a cache may lag. */
  async get(rank: number): Promise<void> {
    this.#check(rank, await this.#store.get(keyOf(rank)), 1);
  }

  /** Throws if a key of the sample holds none of its recent writes. Any of them may win: they overlap. */
  async checkWrites(): Promise<void> {
    const { get, getNewest = get } = this.#store;
    for (const [rank, first] of this.#unchecked)
      this.#check(rank, await getNewest(keyOf(rank)), first);
    this.#unchecked.clear();
  }

  #check(rank: number, value: unknown, oldest: number): void {
    const text = String(value);
    const version = Number(text.slice(0, text.indexOf(':')));
    const newest = this.#versions[rank] ?? 0;
    if (version >= oldest && version <= newest && text === valueOf(rank, version)) return;
    throw new Error(
      `${keyOf(rank)} holds "${text.slice(0, 20)}", which is none of its versions ${oldest} to ${newest}`,
    );
  }
}
