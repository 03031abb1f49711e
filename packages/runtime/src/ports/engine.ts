/**
 * The database that a cluster's machines share. Each method is one atomic statement and is tried once;
 * `membership/` decides what to repeat. Only an acknowledged write proves anything: a read may come from a
 * deposed primary.
 */
import type { KeyBounds, StoreEntry } from './store.ts';

/** A storage node (`s1`), a machine's own store (`m1`), or {@link CONTROLLER}. */
export type StoreName = string;
export const CONTROLLER: StoreName = 'controller';

/**
 * - `unknown`: the statement may have taken effect, or may yet.
 * - `no-effect`: this try had none.
 * - `full`: this try had none, because the engine has no room.
 */
export type EngineOutcome = 'unknown' | 'no-effect' | 'full';

/** The rejection of every method of {@link Engine}. Any other rejection is a bug. */
export class EngineFailure extends Error {
  override readonly name = 'EngineFailure';
  readonly outcome: EngineOutcome;
  /** Whether the engine itself has rejected the statement, as it would from any machine: a lock, say. */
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

/** Counts if the store is in this term, and its last batch is this one or the one before. */
export interface Batch extends StorePosition {
  readonly store: StoreName;
  /** Each key is at most once in `entries` and `removed` together. */
  readonly entries: readonly StoreEntry[];
  readonly removed: readonly string[];
  /** The batches of one statement that have the same `tie` count all or not at all. It is above 0. */
  readonly tie?: number | undefined;
}

export interface EngineRange extends KeyBounds {
  readonly limit: number;
  /** The answer ends with the entry that reaches this many bytes. */
  readonly bytesMax?: number | undefined;
  /** The entries may come without bytes. */
  readonly isKeysOnly?: boolean | undefined;
}

/** One life of a machine's process, such as `m2.7`. */
export type MemberId = string;

export interface MemberBeat {
  readonly member: MemberId;
  /** Rises with each beat, from 0. */
  readonly beat: number;
  /** The text of the last beat; empty before the first. */
  readonly report: string;
}

export interface EngineView {
  /** Rises with each change, from 0. */
  readonly epoch: number;
  /** The text of the last change; empty in a new engine. */
  readonly state: string;
  /** The engine's clock, in milliseconds since 1970. */
  readonly nowMs: number;
  readonly members: readonly MemberBeat[];
}

/** Takes effect whole if the epoch is still `epoch` and every ended member still has the given beat. */
export interface EngineChange {
  readonly epoch: number;
  readonly state: string;
  readonly ended: readonly Pick<MemberBeat, 'member' | 'beat'>[];
  readonly joined: readonly MemberId[];
  /** These stores begin the given term, with no batch. */
  readonly moved: readonly { readonly store: StoreName; readonly term: number }[];
}

export interface Engine {
  /** For a machine that is not a member yet. */
  readonly view: () => Promise<EngineView>;
  /** Resolves to `undefined` if the member has been ended. */
  readonly beat: (member: MemberId, report: string) => Promise<EngineView | undefined>;
  /** Resolves to whether the change took effect. */
  readonly change: (change: EngineChange) => Promise<boolean>;
  /** Resolves to whether each batch counted. Two batches may name one store, with different terms. */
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
  /** Reads a store's position by a write, so that only the true primary can answer. */
  readonly confirm: (store: StoreName) => Promise<StorePosition>;
}
