/**
 * Durable bytes by key. Keys are any strings of at most 2,000 characters. One owner at a time.
 */
import type { Failure } from '@stormglass/core';

/**
 * The store goes on working, and nothing has changed: a record is damaged, or a write has no room. After any
 * other rejection bytes may be lost.
 */
export class StoreRefusal extends Error {
  override readonly name = 'StoreRefusal';
  readonly failure: Failure;

  constructor(failure: Failure) {
    super(failure.detail);
    this.failure = failure;
  }
}

/** For `catch`: throws anything but a {@link StoreRefusal} again. */
export function failureOfRefusal(error: unknown): Failure {
  if (error instanceof StoreRefusal) return error.failure;
  throw error;
}

/** For `catch`, where one can do without. */
export const ignoreRefusal = (error: unknown): undefined => void failureOfRefusal(error);

export interface StoreEntry {
  readonly key: string;
  readonly bytes: Uint8Array;
}

export interface StoreRange {
  readonly prefix: string;
  /** Exclusive. */
  readonly after?: string | undefined;
  readonly limit: number;
  /** The answer ends with the entry that reaches this many bytes; without it only `limit` counts. */
  readonly bytesMax?: number | undefined;
  /** Whether the caller has what the key holds: its entry may come without bytes. */
  readonly isKnown?: ((key: string) => boolean) | undefined;
  /** Is told of the damaged records, which are left out. */
  readonly onDamaged?: ((key: string) => void) | undefined;
}

export interface Store {
  readonly load: (key: string) => Promise<Uint8Array | undefined>;
  /** All of it or nothing, removals included; durable when the promise resolves. */
  readonly save: (entries: readonly StoreEntry[], removed?: readonly string[]) => Promise<void>;
  readonly remove: (keys: readonly string[]) => Promise<void>;
  /** Entries whose key starts with `prefix`, in key order. Empty only when nothing is left. */
  readonly scan: (range: StoreRange) => Promise<readonly StoreEntry[]>;
  /** How many keys start with `prefix`, without a look at what they hold. */
  readonly count: (prefix: string) => Promise<number>;
  /** What all entries take, approximately. */
  readonly bytes: () => number;
  /**
   * Sets room aside for all that the caller has yet to save, or says why it cannot. With 0 bytes it asks
   * whether anything can be written. Absent where the store has no limits.
   * @param isBinding the caller will not be able to pass a later refusal on
   */
  readonly reserve?: (bytes: number, isBinding?: boolean) => Failure | undefined;
  readonly close: () => Promise<void>;
}
