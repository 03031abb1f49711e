/**
 * A durable key-value store of bytes. Keys are any strings of at most 2,000 characters. A store has one owner
 * at a time.
 */
import { compareTexts, type Failure } from '@stormglass/core';

/**
 * A recoverable rejection: a record is damaged, or a write has no room. Nothing has changed and the store
 * remains usable. After any other rejection data may be lost.
 */
export class StoreRefusal extends Error {
  override readonly name = 'StoreRefusal';
  readonly failure: Failure;

  constructor(failure: Failure) {
    super(failure.detail);
    this.failure = failure;
  }
}

/** For `catch`: returns the failure of a {@link StoreRefusal} and rethrows anything else. */
export function failureOfRefusal(error: unknown): Failure {
  if (error instanceof StoreRefusal) return error.failure;
  throw error;
}

/** For `catch` on optional work: ignores a {@link StoreRefusal} and rethrows anything else. */
export const ignoreRefusal = (error: unknown): undefined => void failureOfRefusal(error);

/**
 * For `catch` on a read whose record a listing may skip: ignores a damaged record and rethrows anything else.
 */
export function skipDamaged(error: unknown): undefined {
  if (failureOfRefusal(error).type === 'damaged-record') return undefined;
  throw error;
}

export interface StoreEntry {
  readonly key: string;
  readonly bytes: Uint8Array;
}

/** Selects the keys that have a prefix and lie within all the given bounds. */
export interface KeyBounds {
  readonly prefix: string;
  readonly after?: string | undefined;
  /** An inclusive lower bound, whereas `after` is exclusive. */
  readonly from?: string | undefined;
  readonly before?: string | undefined;
  /** The scan begins with the greatest key. Only with `isKeysOnly`. */
  readonly isDescending?: boolean | undefined;
}

/** Returns a lower bound on the keys within the bounds. */
export function leastKeyOf({ prefix, after, from = '' }: KeyBounds): string {
  const next = after === undefined ? '' : `${after}\0`;
  return [next, from].reduce((a, b) => (b > a ? b : a), prefix);
}

export const isWithin = ({ prefix, after, from = '', before }: KeyBounds, key: string): boolean =>
  key.startsWith(prefix) &&
  key >= from &&
  (after === undefined || key > after) &&
  (before === undefined || key < before);

/** Compares keys in the order of the scan. */
export const orderOf = ({ isDescending }: KeyBounds): ((a: string, b: string) => number) =>
  isDescending === true ? (a, b) => compareTexts(b, a) : compareTexts;

/** The keys that are within the bounds, in the order of the scan. */
export const keysWithin = (bounds: KeyBounds, keys: Iterable<string>): string[] =>
  [...keys].filter((key) => isWithin(bounds, key)).toSorted(orderOf(bounds));

/** The bounds of the scan that continues after the key `last`. */
export const boundsBehind = <Bounds extends KeyBounds>(bounds: Bounds, last: string): Bounds =>
  bounds.isDescending === true ? { ...bounds, before: last } : { ...bounds, after: last };

export interface StoreRange extends KeyBounds {
  readonly limit: number;
  /**
   * The result ends with the entry at which the total size reaches this many bytes. Without it, only `limit`
   * applies.
   */
  readonly bytesMax?: number | undefined;
  /** Whether the caller already has the key's value; its entry may then come without bytes. */
  readonly isKnown?: ((key: string) => boolean) | undefined;
  /**
   * If true, the caller needs no values, so the entries may be returned without their bytes and without being
   * checked for damage.
   */
  readonly isKeysOnly?: boolean | undefined;
  /** Called for each damaged record, which the scan skips. */
  readonly onDamaged?: ((key: string) => void) | undefined;
}

export interface Store {
  readonly load: (key: string) => Promise<Uint8Array | undefined>;
  /** Writes and removes atomically; durable when the promise resolves. */
  readonly save: (entries: readonly StoreEntry[], removed?: readonly string[]) => Promise<void>;
  readonly remove: (keys: readonly string[]) => Promise<void>;
  /** Entries within the bounds, in key order. Empty only when nothing is left. */
  readonly scan: (range: StoreRange) => Promise<readonly StoreEntry[]>;
  /** Counts the keys that start with `prefix`, without reading their values. */
  readonly count: (prefix: string) => Promise<number>;
  /**
   * The approximate size of all entries, or always `undefined` if the store would have to read them to know
   * it.
   */
  readonly bytes: () => number | undefined;
  /**
   * Reserves room for everything that the caller has yet to save, or returns why it cannot. With 0 bytes,
   * checks whether the store is writable. Absent if the store has no limits.
   * @param isBinding the caller could not report a later refusal
   */
  readonly reserve?: (bytes: number, isBinding?: boolean) => Failure | undefined;
  readonly close: () => Promise<void>;
}

/** One store's share of a save to several. */
export interface StorePart {
  readonly store: Store;
  readonly entries: readonly StoreEntry[];
  readonly removed: readonly string[];
}

/** The stores of one machine, which can be written together. */
export interface StoreGroup {
  /** Like `Store.save`, but atomic across all parts. Each store may appear in at most one part. */
  readonly save: (parts: readonly StorePart[]) => Promise<void>;
  /** Whether these stores have ample room for a save of this size. */
  readonly hasRoom: (stores: readonly Store[], bytes: number) => boolean;
}

const PAGE = { limit: 5_000, bytesMax: 4 * 1024 * 1024 };

/** All entries of a store that nothing changes meanwhile. `bytes` counts a page's keys and values. */
export async function* scanPages(
  store: Pick<Store, 'scan'>,
  prefix = '',
): AsyncGenerator<{ readonly entries: readonly StoreEntry[]; readonly bytes: number }> {
  for (let after: string | undefined; ;) {
    const entries = await store.scan({ prefix, after, ...PAGE });
    if (entries.length === 0) return;
    const bytes = entries.reduce((sum, entry) => sum + entry.key.length + entry.bytes.length, 0);
    yield { entries, bytes };
    after = entries.at(-1)?.key;
  }
}
