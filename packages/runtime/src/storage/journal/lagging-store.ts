/**
 * Overlays a store with the changes that are durable in the journal but not yet applied to the store. Reads
 * see both.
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

/** The disk space charged per change, because changing even a small record copies a page of the file. */
const PAGE_BYTES = 4_096;

export const roomOf = (bytes: Uint8Array | undefined): number => PAGE_BYTES + (bytes?.length ?? 0);

interface Change {
  /** `undefined` for a removal. */
  readonly bytes: Uint8Array | undefined;
  /** The number of the change's journal record. */
  readonly number: number;
}

export class LaggingStore {
  readonly base: Store;
  /** How many journal records with changes for this store are currently being saved. */
  recording = 0;
  /** An upper bound on the disk space that the changes need, including those counted in {@link recording}. */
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

  /** Records a change. Call this in journal order. */
  note(key: string, bytes: Uint8Array | undefined, number: number): void {
    const replaced = this.#changes.get(key);
    this.room += roomOf(bytes) - (replaced === undefined ? 0 : roomOf(replaced.bytes));
    this.#changes.set(key, { bytes, number });
    this.#lastNumber = number;
  }

  /** Saves the changes recorded so far. Calls must not overlap. */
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
    // Read until the base store's unchanged entries alone fill the result. Otherwise an added key could make
    // the scan skip some of them.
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
