/**
 * The database that a cluster's machines share. Each method is one atomic statement and is tried once;
 * `membership/` decides what to retry. Only an acknowledged write proves anything, because a read may be
 * served by a deposed primary.
 */
import type { KeyBounds, StoreEntry } from './store.ts';

/** A storage node (`s1`), a machine's own store (`m1`), or {@link CONTROLLER}. */
export type StoreName = string;
export const CONTROLLER: StoreName = 'controller';

/**
 * The outcome of a failed statement.
 *
 * - `unknown`: the statement may have taken effect, or still might.
 * - `no-effect`: this try had no effect.
 * - `full`: this try had no effect, because the database is out of space.
 */
export type EngineOutcome = 'unknown' | 'no-effect' | 'full';

/** The error with which every method of {@link Engine} rejects. Any other rejection is a bug. */
export class EngineFailure extends Error {
  override readonly name = 'EngineFailure';
  readonly outcome: EngineOutcome;
  /**
   * Whether the database itself rejected the statement, for example because of a lock. It would then reject
   * it from any machine.
   */
  readonly isAnswer: boolean;

  constructor(outcome: EngineOutcome, message: string, { isAnswer = outcome === 'full' } = {}) {
    super(message);
    this.outcome = outcome;
    this.isAnswer = isAnswer;
  }
}

/** A store's term, and the number of its last batch in that term. Both are 0 before its first term. */
export interface StorePosition {
  readonly term: number;
  readonly batch: number;
}

/**
 * A batch of writes. It is applied only if the store is in this term, and the store's last batch is this
 * batch or the previous one.
 */
export interface Batch extends StorePosition {
  readonly store: StoreName;
  /** Each key appears at most once across `entries` and `removed`. */
  readonly entries: readonly StoreEntry[];
  readonly removed: readonly string[];
  /** A positive number. Batches in one statement that have the same `tie` are applied atomically. */
  readonly tie?: number | undefined;
}

export interface EngineRange extends KeyBounds {
  readonly limit: number;
  /** The result ends with the entry at which the total size reaches this many bytes. */
  readonly bytesMax?: number | undefined;
  /** If true, the entries may be returned without their bytes. */
  readonly isKeysOnly?: boolean | undefined;
}

/** One incarnation of a machine's process, such as `m2.7`. */
export type MemberId = string;

export interface MemberBeat {
  readonly member: MemberId;
  /** The heartbeat counter, starting at 0. */
  readonly beat: number;
  /** The report sent with the last heartbeat; empty before the first. */
  readonly report: string;
}

export interface EngineView {
  /** Starts at 0 and increases with each change. */
  readonly epoch: number;
  /** The state written by the last change; empty in a new database. */
  readonly state: string;
  /** The database's clock, in milliseconds since 1970. */
  readonly nowMs: number;
  readonly members: readonly MemberBeat[];
}

/**
 * A compare-and-set of the cluster state. It takes effect atomically if the epoch is still `epoch` and every
 * member in `ended` still has the given heartbeat counter.
 */
export interface EngineChange {
  readonly epoch: number;
  readonly state: string;
  readonly ended: readonly Pick<MemberBeat, 'member' | 'beat'>[];
  readonly joined: readonly MemberId[];
  /** These stores begin the given term, with no batch. */
  readonly moved: readonly { readonly store: StoreName; readonly term: number }[];
}

export interface Engine {
  /** Reads the view without sending a heartbeat, for a machine that is not a member yet. */
  readonly view: () => Promise<EngineView>;
  /** Sends a heartbeat. Resolves to `undefined` if the member has been evicted. */
  readonly beat: (member: MemberId, report: string) => Promise<EngineView | undefined>;
  /** Resolves to whether the change took effect. */
  readonly change: (change: EngineChange) => Promise<boolean>;
  /**
   * Resolves to whether each batch was applied. Two batches may be for the same store if their terms differ.
   */
  readonly save: (batches: readonly Batch[]) => Promise<readonly boolean[]>;
  readonly load: (
    keys: readonly { readonly store: StoreName; readonly key: string }[],
  ) => Promise<readonly (StorePosition & { readonly bytes: Uint8Array | undefined })[]>;
  /** Entries in the key order of `Store.scan`. */
  readonly scan: (
    store: StoreName,
    range: EngineRange,
  ) => Promise<StorePosition & { readonly entries: readonly StoreEntry[] }>;
  /** The number and the approximate size of the entries whose key starts with `prefix`. */
  readonly count: (
    store: StoreName,
    prefix: string,
  ) => Promise<StorePosition & { readonly keys: number; readonly bytes: number }>;
  /** Reads a store's position by means of a write, so that only the true primary can reply. */
  readonly confirm: (store: StoreName) => Promise<StorePosition>;
}
