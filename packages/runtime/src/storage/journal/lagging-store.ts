/**
 * A store with the changes that are durable in the journal, and that it does not have yet. Reads see both.
 */
import {
  boundsBehind,
  isWithin,
  orderOf,
  type Store,
  type StoreEntry,
  type StoreRange,
} from '../../ports/store.ts';
import { APPLIED_KEY } from '../records/journal-record.ts';
import { numberEntry } from '../records/number-record.ts';

/** A change of a small record copies a page of the file. */
const PAGE_BYTES = 4_096;

export const roomOf = (bytes: Uint8Array | undefined): number => PAGE_BYTES + (bytes?.length ?? 0);

interface Change {
  /** `undefined` for a removal. */
  readonly bytes: Uint8Array | undefined;
  /** The number of its record in the journal. */
  readonly number: number;
}

export class LaggingStore {
  readonly base: Store;
  /** The records of the journal that are being saved, and have changes for this store. */
  recording = 0;
  /** An upper bound of the room that the changes need, those of {@link recording} included. */
  room = 0;
  readonly #changes = new Map<string, Change>();
  #lastNumber = 0;

  constructor(base: Store) {
    this.base = base;
  }

  get isBehind(): boolean {
    return this.#changes.size > 0 || this.recording > 0;
  }

  has(key: string): boolean {
    return this.#changes.has(key);
  }

  /** Call in the order of the journal. */
  note(key: string, bytes: Uint8Array | undefined, number: number): void {
    const replaced = this.#changes.get(key);
    this.room += roomOf(bytes) - (replaced === undefined ? 0 : roomOf(replaced.bytes));
    this.#changes.set(key, { bytes, number });
    this.#lastNumber = number;
  }

  /** Saves the changes noted so far. One call at a time. */
  async catchUp(): Promise<void> {
    if (this.#changes.size === 0) return;
    const applied = this.#lastNumber;
    const entries = [numberEntry(APPLIED_KEY, applied)];
    const removed: string[] = [];
    for (const [key, { bytes }] of this.#changes) {
      if (bytes === undefined) removed.push(key);
      else entries.push({ key, bytes });
    }
    await this.base.save(entries, removed);
    for (const [key, { bytes, number }] of this.#changes) {
      if (number > applied) continue;
      this.#changes.delete(key);
      this.room -= roomOf(bytes);
    }
  }

  load(key: string): Promise<Uint8Array | undefined> {
    const change = this.#changes.get(key);
    return change === undefined ? this.base.load(key) : Promise.resolve(change.bytes?.slice());
  }

  scan(range: StoreRange): Promise<readonly StoreEntry[]> {
    const changes = this.#changesIn(range);
    return changes.size === 0 ? this.base.scan(range) : this.#scanWith(changes, range);
  }

  hasPrefix(prefix: string): boolean {
    return this.#changes.keys().some((key) => key.startsWith(prefix));
  }

  #changesIn(range: StoreRange): Map<string, Uint8Array | undefined> {
    const found = new Map<string, Uint8Array | undefined>();
    for (const [key, { bytes }] of this.#changes) if (isWithin(range, key)) found.set(key, bytes);
    return found;
  }

  async #scanWith(
    changes: ReadonlyMap<string, Uint8Array | undefined>,
    range: StoreRange,
  ): Promise<readonly StoreEntry[]> {
    const { limit, bytesMax = Infinity } = range;
    const onDamaged = (key: string): void => {
      if (!changes.has(key)) range.onDamaged?.(key);
    };
    const all: StoreEntry[] = [];
    let keptBytes = 0;
    // The base's unchanged entries must fill the answer alone, or else an added key could skip some of them.
    for (let rest = range; all.length < limit && keptBytes < bytesMax;) {
      const left = { limit: limit - all.length, bytesMax: bytesMax - keptBytes };
      const page = await this.base.scan({ ...rest, ...left, onDamaged });
      const last = page.at(-1)?.key;
      if (last === undefined) break;
      rest = boundsBehind(rest, last);
      for (const entry of page.filter(({ key }) => !changes.has(key))) {
        all.push(entry);
        keptBytes += entry.bytes.length;
      }
    }
    for (const [key, bytes] of changes) if (bytes) all.push({ key, bytes: bytes.slice() });
    const found: StoreEntry[] = [];
    let foundBytes = 0;
    const compare = orderOf(range);
    for (const entry of all.toSorted((a, b) => compare(a.key, b.key))) {
      if (found.length >= limit || foundBytes >= bytesMax) break;
      found.push(entry);
      foundBytes += entry.bytes.length;
    }
    return found;
  }
}
