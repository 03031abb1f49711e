/**
 * Saves many writes with one disk sync, and shows none of them before it is durable.
 *
 * A sync takes far longer than a write in memory. With one sync per write, the disk would limit a node to a
 * small number of writes per second. So all writes that arrive while one batch is being saved wait
 * together, and become the next batch. A write on an idle node is saved immediately.
 *
 * A waiting write is joined into the newest pending value of its key, which makes the order of saves matter:
 *
 *   1. Batch 1 adds `a` to a set. It is being saved.
 *   2. Batch 2 adds `b`, so it holds the value {a, b}.
 *   3. The disk refuses batch 1, and its caller is told that `a` was not written.
 *   4. Batch 2 is saved anyway. The set now contains `a`.
 *
 * Invariant: at most one batch is being saved at a time, and when it is refused, the waiting batch is
 * refused too. Also, a value is served and pushed to caches only once its batch is durable, so no reader
 * depends on a write that a crash could undo. The one exception is the next holder of the key's lock, whose
 * output early-reads.ts holds back until the value is durable.
 *
 * Tests: storage-node.test.ts covers batches through a node's messages, and the simulator's
 * durability.sim.test.ts covers crashes. The planted defect `unsaved-batch` acknowledges a commit before it
 * is saved.
 */
import {
  assert,
  type Capsule,
  type CapsuleOrAbsent,
  encodedBytes,
  type Failure,
  isDeleted,
  nextExpiryMs,
} from '@stormglass/core';
import { BYTES_PER_TURN_MAX, WRITES_PER_TURN_MAX } from '../../limits.ts';
import { type Store, type StoreEntry, type StorePart, StoreRefusal } from '../../ports/store.ts';
import type { Timers } from '../../ports/timers.ts';
import type { DependencyRecords } from './dependency-records.ts';
import { deletedKeyOf, expiryKeyOf } from '../records/store-key.ts';
import type { Amounts, TalliedEntry } from '../records/tally-record.ts';
import type { TallySave } from './tally.ts';
import type { LayeredSave } from './value-layers.ts';

/** Called when a save ends. After a failure, none of its entries has been or will be saved. */
export type Saved = (failure?: Failure) => void;

/** Joins the next batches of several nodes into one atomic save. */
export interface Tie {
  /**
   * Reports that the node's previous batch has ended. `begin` is called once that is true of all tied nodes.
   */
  readonly onReady: (node: GroupCommit, begin: () => void) => void;
  /** Reports that the node has dropped its batch, so the other nodes' batches must be refused too. */
  readonly onRefused: (node: GroupCommit, failure: Failure) => void;
  readonly save: (part: StorePart) => Promise<void>;
}

interface Batch {
  /** Set when the save begins. */
  tie?: Tie | undefined;
  readonly capsules: Map<string, Capsule>;
  records: StoreEntry[];
  /** The store keys of the records to remove. */
  removed?: Set<string>;
  /** The amounts that the records add to the tally. */
  readonly amounts: Amounts[];
  readonly announcements: (() => void)[];
  readonly callbacks: Saved[];
  /** Steps that run once the batch's values are being served, before the next batch begins. */
  steps?: (() => void)[];
  derived?: Derive[];
  /** By store key, the capsules that have layers or had some. Set when the save begins. */
  layered?: Map<string, LayeredSave>;
}

type Promote = (capsules: Batch['capsules'], layered: Batch['layered']) => void;

/** Computes the tally update for a batch with these capsules, whose records have these amounts. */
type TallyOf = (capsules: Batch['capsules'], amounts: Amounts) => TallySave;

export interface StoreChanges {
  readonly entries: StoreEntry[];
  readonly removed: string[];
}

/** Adds to a batch the changes that a user key's new value implies, such as index entries. */
export type Place = (
  storeKey: string,
  before: CapsuleOrAbsent | undefined,
  after: Capsule,
  changes: StoreChanges,
) => void;

/**
 * Finds the records that these new values make obsolete and that can only be found by searching the store.
 * Returns `undefined` if no search is needed.
 */
export type FindOutdated = (
  capsules: ReadonlyMap<string, Capsule>,
) => Promise<readonly string[]> | undefined;

type Derive = (capsules: ReadonlyMap<string, Capsule>, changes: StoreChanges) => void;

/** Runs a step, either synchronously or in a later event-loop turn. */
type InTurn = (step: () => void) => void;

const isLarge = (capsules: ReadonlyMap<string, Capsule>): boolean => {
  let bytes = 0;
  for (const capsule of capsules.values()) bytes += encodedBytes(capsule);
  return capsules.size > WRITES_PER_TURN_MAX || bytes > BYTES_PER_TURN_MAX;
};

const emptyBatch = (): Batch => ({
  capsules: new Map(),
  records: [],
  amounts: [],
  announcements: [],
  callbacks: [],
});

export class GroupCommit {
  /** The tie of the waiting batch. */
  tie: Tie | undefined;
  readonly #store: Store;
  readonly #timers: Timers;
  readonly #records: DependencyRecords;
  readonly #durable: (storeKey: string) => CapsuleOrAbsent | undefined;
  readonly #layeredSaveOf: (storeKey: string, capsule: Capsule) => LayeredSave | undefined;
  readonly #tallyOf: TallyOf;
  readonly #placeEntries: Place;
  readonly #findOutdated: FindOutdated;
  readonly #promote: Promote;
  readonly #failed: (cause: unknown) => void;
  #waiting = emptyBatch();
  #saving: Batch | undefined;
  /** True from when a batch is scheduled or begun until its callbacks run. */
  #isBusy = false;

  constructor(options: {
    readonly store: Store;
    readonly timers: Timers;
    readonly records: DependencyRecords;
    /** The current durable value of a key in the batch. */
    readonly durable: (storeKey: string) => CapsuleOrAbsent | undefined;
    readonly layeredSaveOf: (storeKey: string, capsule: Capsule) => LayeredSave | undefined;
    readonly tallyOf: TallyOf;
    readonly placeEntries: Place;
    readonly findOutdated: FindOutdated;
    /** Runs when a batch is durable, before the callbacks of its saves. */
    readonly promote: Promote;
    /** Called when the store may have lost data. Nothing in the batch may be acknowledged. */
    readonly failed: (cause: unknown) => void;
  }) {
    this.#store = options.store;
    this.#timers = options.timers;
    this.#records = options.records;
    this.#durable = options.durable;
    this.#layeredSaveOf = options.layeredSaveOf;
    this.#tallyOf = options.tallyOf;
    this.#placeEntries = options.placeEntries;
    this.#findOutdated = options.findOutdated;
    this.#promote = options.promote;
    this.#failed = options.failed;
  }

  /** The newest joined capsule that is not durable yet. */
  pending(storeKey: string): Capsule | undefined {
    return this.#waiting.capsules.get(storeKey) ?? this.#saving?.capsules.get(storeKey);
  }

  /** The capsules that are not durable yet, by store key. A key may appear twice. */
  unsaved(): readonly (readonly [string, Capsule])[] {
    return [...(this.#saving?.capsules ?? []), ...this.#waiting.capsules];
  }

  /**
   * Calls `then` when the capsules in {@link unsaved} are durable or refused. This does not create a batch.
   */
  afterUnsaved(then: Saved): void {
    const last = this.#waiting.capsules.size > 0 ? this.#waiting : this.#saving;
    if (last === undefined) then();
    else last.callbacks.push(then);
  }

  /** Calls `then` when the key's {@link pending} capsule is durable or refused, or now if it has none. */
  afterPending(storeKey: string, then: Saved): void {
    const batch = [this.#waiting, this.#saving].find((one) => one?.capsules.has(storeKey) === true);
    if (batch === undefined) then();
    else batch.callbacks.push(then);
  }

  /** Like {@link save}, for changes that `derive` adds when the batch begins and has all its capsules. */
  derive(derive: Derive, durable: Saved, announce: () => void): void {
    (this.#waiting.derived ??= []).push(derive);
    this.save([], [], durable, announce);
  }

  /** Keys whose delete the store may show already, although it is not durable. */
  leaving(): readonly string[] {
    return [...(this.#saving?.capsules ?? [])].flatMap(([storeKey, capsule]) =>
      isDeleted(capsule) ? [storeKey] : [],
    );
  }

  /**
   * Saves capsules and records in one atomic batch. Once the batch is durable, `announce` runs, then the
   * capsules are served and pushed, then `durable` runs.
   */
  save(
    capsules: readonly (readonly [string, Capsule])[],
    records: readonly TalliedEntry[],
    durable: Saved,
    announce?: () => void,
  ): void {
    if (announce !== undefined) this.#waiting.announcements.push(announce);
    for (const [storeKey, capsule] of capsules) this.#waiting.capsules.set(storeKey, capsule);
    for (const record of records) {
      this.#waiting.records.push(record);
      if (record.amounts !== undefined) this.#waiting.amounts.push(record.amounts);
      this.#waiting.removed?.delete(record.key);
    }
    this.#waiting.callbacks.push(durable);
    if (!this.#isBusy) this.#next();
  }

  /**
   * Runs `step` after all batches so far have been applied and before the next begins. Resolves with whether
   * it ran.
   */
  betweenBatches(step: () => void): Promise<boolean> {
    (this.#waiting.steps ??= []).push(step);
    return new Promise((resolve) => this.save([], [], (failure) => resolve(failure === undefined)));
  }

  /** Removes records, in order with their saves. */
  remove(storeKeys: readonly string[], durable: Saved): void {
    this.change({ entries: [], removed: storeKeys, amounts: [] }, durable);
  }

  /** Saves and removes records, and adds to the tally, in one atomic batch. */
  change(
    changes: {
      readonly entries: readonly StoreEntry[];
      readonly removed: readonly string[];
      readonly amounts: Amounts;
    },
    durable: Saved,
  ): void {
    const batch = this.#waiting;
    const removed = (batch.removed ??= new Set());
    for (const storeKey of changes.removed) removed.add(storeKey);
    batch.amounts.push(changes.amounts);
    batch.records = batch.records.filter(({ key }) => !removed.has(key));
    this.save([], changes.entries, durable);
  }

  /**
   * Begins the next batch at the end of this event-loop turn. Writes that had to wait indicate load, so more
   * writes are likely to arrive in this turn, and each batch costs an fsync and a push to every cache. A
   * write on an idle node never waits here.
   */
  #nextAtTurnEnd(): void {
    this.#isBusy = true;
    this.#timers.atTurnEnd(() => this.#next());
  }

  #next(): void {
    this.#isBusy = true;
    if (this.tie === undefined) this.#begin();
    else this.tie.onReady(this, () => this.#begin());
  }

  #takeWaiting(): Batch {
    const batch = this.#waiting;
    batch.tie = this.tie;
    this.tie = undefined;
    this.#waiting = emptyBatch();
    return batch;
  }

  #begin(): void {
    assert(this.#saving === undefined, 'one batch is saved at a time');
    const batch = this.#takeWaiting();
    this.#saving = batch;
    const changes: StoreChanges = { entries: [], removed: [...(batch.removed ?? [])] };
    for (const derive of batch.derived ?? []) derive(batch.capsules, changes);
    const written = this.#recordsOf(batch, changes);
    const encoded = this.#records.entriesOf(written);
    // Only one batch is saved at a time, so it is safe to yield between steps.
    const inTurn: InTurn = isLarge(written) ? this.#timers.inLaterTurn : (step) => step();
    const encode = (): void => inTurn(() => this.#encode(batch, encoded, changes, inTurn));
    const outdated = this.#findOutdated(batch.capsules);
    if (outdated === undefined) {
      encode();
      return;
    }
    outdated.then((storeKeys) => {
      changes.removed.push(...storeKeys);
      encode();
    }, this.#failed);
  }

  /** The capsules of the batch, with heads and layers in place of large ones. */
  #recordsOf(batch: Batch, { removed }: StoreChanges): ReadonlyMap<string, Capsule> {
    for (const [storeKey, capsule] of batch.capsules) {
      const save = this.#layeredSaveOf(storeKey, capsule);
      if (save !== undefined) (batch.layered ??= new Map()).set(storeKey, save);
    }
    if (batch.layered === undefined) return batch.capsules;
    const saves = [...batch.layered.values()];
    for (const save of saves) removed.push(...save.removed);
    return new Map([...batch.capsules, ...saves.flatMap(({ records }) => records)]);
  }

  #encode(
    batch: Batch,
    encoded: Generator<StoreEntry | undefined>,
    changes: StoreChanges,
    inTurn: InTurn,
  ): void {
    let bytes = 0;
    for (let count = 0; count < WRITES_PER_TURN_MAX && bytes < BYTES_PER_TURN_MAX; count += 1) {
      const next = encoded.next();
      if (next.done === true) {
        inTurn(() => this.#save(batch, changes, inTurn));
        return;
      }
      if (next.value === undefined) break;
      bytes += next.value.bytes.length;
      this.#place(next.value, batch.capsules, changes);
    }
    this.#timers.inLaterTurn(() => this.#encode(batch, encoded, changes, inTurn));
  }

  #save(batch: Batch, { entries, removed }: StoreChanges, inTurn: InTurn): void {
    const store = this.#store;
    const tally = this.#tallyOf(batch.capsules, batch.amounts.flat());
    const all = [...entries, ...batch.records];
    if (tally.entry !== undefined) all.push(tally.entry);
    (batch.tie?.save({ store, entries: all, removed }) ?? store.save(all, removed)).then(
      () => {
        this.#saving = undefined;
        tally.onDurable();
        for (const announce of batch.announcements) announce();
        this.#promote(batch.capsules, batch.layered);
        this.#records.release();
        for (const step of batch.steps ?? []) step();
        inTurn(() => {
          this.#isBusy = false;
          for (const durable of batch.callbacks) durable();
          if (!this.#isBusy && this.#waiting.callbacks.length > 0) this.#nextAtTurnEnd();
        });
      },
      (cause: unknown) =>
        cause instanceof StoreRefusal ? this.#refuse(batch, cause.failure) : this.#failed(cause),
    );
  }

  /** Refuses the waiting batch too, because its writes may build on the refused values. */
  #refuse({ callbacks }: Batch, failure: Failure): void {
    this.#saving = undefined;
    this.#records.abandon();
    let refused = callbacks;
    while (refused.length > 0) {
      for (const saved of refused) saved(failure);
      const waiting = this.#takeWaiting();
      waiting.tie?.onRefused(this, failure);
      refused = waiting.callbacks;
    }
    this.#isBusy = false;
  }

  /**
   * Tombstones have their own prefix, so deleting or recreating a key also removes its other record. The
   * key's entries in the expiry index and in its space's indexes change in the same batch.
   */
  #place(entry: StoreEntry, capsules: ReadonlyMap<string, Capsule>, changes: StoreChanges): void {
    const { entries, removed } = changes;
    const capsule = capsules.get(entry.key);
    const deletedKey = deletedKeyOf(entry.key);
    if (capsule === undefined || deletedKey === undefined) {
      entries.push(entry);
      return;
    }
    const before = this.#durable(entry.key);
    this.#placeEntries(entry.key, before, capsule, changes);
    const [dueBeforeMs, dueMs] = [nextExpiryMs(before), nextExpiryMs(capsule)];
    if (dueBeforeMs !== dueMs) {
      if (dueBeforeMs < Infinity) removed.push(expiryKeyOf(dueBeforeMs, entry.key));
      if (dueMs < Infinity)
        entries.push({ key: expiryKeyOf(dueMs, entry.key), bytes: new Uint8Array() });
    }
    if (isDeleted(capsule)) {
      removed.push(entry.key);
      entries.push({ key: deletedKey, bytes: entry.bytes });
    } else {
      if (before !== undefined && before !== 'absent' && isDeleted(before)) {
        removed.push(deletedKey);
      }
      entries.push(entry);
    }
  }
}
