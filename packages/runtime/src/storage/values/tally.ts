/**
 * A storage node's sums and progress marks. They are saved in the same batch that changes them, so that a
 * start or a takeover reads only one record, no matter how much data is stored.
 */
import { ignoreRefusal, type Store, type StoreEntry } from '../../ports/store.ts';
import { parseJsonRecord } from '../records/json-record.ts';
import {
  addAmounts,
  type Amounts,
  BYTES,
  TALLY_KEY,
  tallyEntry,
  type TallyMarks,
  tallyRecord,
} from '../records/tally-record.ts';

/** The tally update for one batch. */
export interface TallySave {
  /** Absent if the stored record stays as it is. */
  readonly entry: StoreEntry | undefined;
  readonly onDurable: () => void;
}

export class Tally {
  /** Whether the sum {@link BYTES} is kept. */
  readonly hasBytes: boolean;
  readonly #store: Store;
  #sums = new Map<string, number>();
  /** Until the tally is loaded, it describes an empty store. */
  #marks: TallyMarks = { counted: true };
  #isDamaged = false;
  /** Counts the changes that were made outside any batch. */
  #revision = 0;
  #savedRevision = 0;

  constructor(store: Store) {
    this.#store = store;
    this.hasBytes = store.bytes() === undefined;
  }

  get marks(): Readonly<TallyMarks> {
    return this.#marks;
  }

  /** Whether the stored record could not be read, so that its sums have been lost. */
  get isDamaged(): boolean {
    return this.#isDamaged;
  }

  async load(): Promise<void> {
    const bytes = await this.#store.load(TALLY_KEY).catch((cause: unknown) => {
      this.#isDamaged = true;
      return ignoreRefusal(cause);
    });
    const { sums = [], marks = {} } =
      bytes === undefined ? {} : parseJsonRecord(tallyRecord, bytes);
    this.#sums = new Map(sums);
    this.#marks = marks;
  }

  /** The durable sum. */
  sumOf(name: string): number {
    return Math.max(0, this.#sums.get(name) ?? 0);
  }

  /** The sums whose names have the prefix, by the rest of their names. */
  sumsUnder(prefix: string): [string, number][] {
    return [...this.#sums].flatMap(([name, sum]): [string, number][] =>
      name.startsWith(prefix) ? [[name.slice(prefix.length), sum]] : [],
    );
  }

  /**
   * Adds to the sums. Like {@link mark} and {@link reset}, this takes effect immediately and is saved with
   * the next batch.
   */
  add(amounts: Amounts): void {
    addAmounts(this.#sums, this.#kept(amounts));
    this.#revision += 1;
  }

  reset(name: string): void {
    this.#sums.delete(name);
    this.#revision += 1;
  }

  mark(marks: TallyMarks): void {
    this.#marks = { ...this.#marks, ...marks };
    this.#revision += 1;
  }

  /** Call when a batch with these amounts is handed to the store. */
  saveWith(amounts: Amounts): TallySave {
    const net = [...addAmounts(new Map(), this.#kept(amounts))];
    const revision = this.#revision;
    const isChanged = net.length > 0 || revision !== this.#savedRevision;
    return {
      entry: isChanged ? tallyEntry(addAmounts(new Map(this.#sums), net), this.#marks) : undefined,
      onDurable: () => {
        addAmounts(this.#sums, net);
        if (isChanged) this.#savedRevision = revision;
      },
    };
  }

  #kept(amounts: Amounts): Amounts {
    return this.hasBytes ? amounts : amounts.filter(([name]) => name !== BYTES);
  }
}
