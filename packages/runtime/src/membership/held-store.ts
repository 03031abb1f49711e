/**
 * One store in the database during one term. It numbers the store's batches and decides which of the
 * database's replies to trust.
 */
import type { Batch, StoreName, StorePosition } from '../ports/engine.ts';
import type { StoreEntry } from '../ports/store.ts';

/** Stores whose batches are sent in one statement on every try, and take effect atomically. */
export interface StoreTie {
  /** Unique among the ties of this machine. */
  readonly number: number;
  readonly stores: readonly HeldStore[];
}

export interface Save {
  /** A store has at most one tied save at a time. */
  readonly tie?: StoreTie | undefined;
  readonly entries: readonly StoreEntry[];
  readonly removed: readonly string[];
  readonly bytes: number;
  /** False for a removal, which waits briefly so that it can share a statement with other writes. */
  readonly isUrgent: boolean;
  readonly resolve: () => void;
  readonly reject: (cause: unknown) => void;
}

/** A batch from its first try until it is acknowledged or refused. */
export interface OpenBatch {
  readonly batch: Batch;
  readonly tie: StoreTie | undefined;
  readonly bytes: number;
  readonly saves: readonly Save[];
  readonly keys: ReadonlyMap<string, unknown>;
  /** Reads that have seen the batch before it was acknowledged. */
  readonly readers: (() => void)[];
  /** True if an earlier try may have taken effect or still might, so the batch can no longer be refused. */
  isInDoubt: boolean;
}

export class HeldStore {
  readonly name: StoreName;
  readonly term: number;
  readonly onFenced: () => void;
  isClosed = false;
  /** The number of the last acknowledged batch. */
  acknowledged = 0;
  #waiting: Save[] = [];
  #open: OpenBatch | undefined;
  readonly #whenFlushed: (() => void)[] = [];

  constructor(name: StoreName, term: number, onFenced: () => void) {
    this.name = name;
    this.term = term;
    this.onFenced = onFenced;
  }

  get hasWaiting(): boolean {
    return this.#waiting.length > 0;
  }

  /** Whether the next batch is worth a statement of its own. */
  get isUrgent(): boolean {
    return this.#open !== undefined || this.#waiting.some(({ isUrgent }) => isUrgent);
  }

  /** The tie of the batch that {@link nextBatch} would return. */
  get nextTie(): StoreTie | undefined {
    return (this.#open ?? this.#waiting.find(({ tie }) => tie !== undefined))?.tie;
  }

  add(save: Save): void {
    this.#waiting.push(save);
  }

  /**
   * Returns the open batch, or builds a new batch from the waiting saves. A later save of a key replaces an
   * earlier save.
   */
  nextBatch(bytesMax: number): OpenBatch {
    if (this.#open !== undefined) return this.#open;
    const keys = new Map<string, StoreEntry | undefined>();
    let bytes = 0;
    let count = 0;
    const tie = this.nextTie;
    for (const save of this.#waiting) {
      if (tie === undefined && count > 0 && bytes + save.bytes > bytesMax) break;
      for (const entry of save.entries) keys.set(entry.key, entry);
      for (const key of save.removed) keys.set(key, undefined);
      bytes += save.bytes;
      count += 1;
    }
    const entries: StoreEntry[] = [];
    const removed: string[] = [];
    for (const [key, entry] of keys) {
      if (entry === undefined) removed.push(key);
      else entries.push(entry);
    }
    const { name: store, term, acknowledged } = this;
    const batch = {
      store,
      term,
      batch: acknowledged + 1,
      entries,
      removed,
      ...(tie && { tie: tie.number }),
    };
    const saves = this.#waiting.splice(0, count);
    this.#open = { batch, tie, bytes, saves, keys, readers: [], isInDoubt: false };
    return this.#open;
  }

  acknowledge(open: OpenBatch): void {
    this.acknowledged = open.batch.batch;
    for (const { resolve } of open.saves) resolve();
    this.#end(open);
  }

  /** Rejects a batch that never took effect, so the next batch reuses its number. */
  refuse(open: OpenBatch, cause: unknown): void {
    for (const { reject } of open.saves) reject(cause);
    this.#end(open);
  }

  /**
   * Whether the position is consistent with the batches that this holder has sent.
   * @param atLeast the value of {@link acknowledged} when the statement was sent
   */
  explains({ term, batch }: StorePosition, atLeast: number): boolean {
    const atMost = this.#open?.batch.batch ?? this.acknowledged;
    return term === this.term && batch >= atLeast && batch <= atMost;
  }

  /**
   * Calls `then` once the data that a read saw is durable. A commit can be visible before it is replicated.
   * @param key the key that was read, if the read was for a single key
   */
  whenDurable({ batch }: StorePosition, key: string | undefined, then: () => void): void {
    const open = this.#open;
    if (open?.batch.batch !== batch || (key !== undefined && !open.keys.has(key))) then();
    else open.readers.push(then);
  }

  /** Resolves when no save is left, or the store is closed. */
  flushed(): Promise<void> {
    if (this.#open === undefined && !this.hasWaiting) return Promise.resolve();
    return new Promise((resolve) => this.#whenFlushed.push(resolve));
  }

  /**
   * Closes the store. The promises of unacknowledged writes never settle, because those writes may or may not
   * be saved.
   */
  close(): void {
    this.isClosed = true;
    this.#waiting = [];
    this.#open = undefined;
    for (const resolve of this.#whenFlushed.splice(0)) resolve();
  }

  #end({ readers }: OpenBatch): void {
    this.#open = undefined;
    for (const reader of readers) reader();
    if (!this.hasWaiting) for (const resolve of this.#whenFlushed.splice(0)) resolve();
  }
}
