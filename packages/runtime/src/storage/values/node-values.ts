/**
 * The values of one storage node: the durable values in memory, the pending values, and the promotion from
 * pending to durable. Values are read and written relative to the latest cluster start.
 */
import {
  afterRestart,
  type Capsule,
  type CapsuleOrAbsent,
  isDeleted,
  type Key,
  nextExpiryMs,
  versionOf,
} from '@stormglass/core';
import type { DeltaSizes } from '../../limits.ts';
import type { Codec } from '../../ports/codec.ts';
import type { Store } from '../../ports/store.ts';
import type { Timers } from '../../ports/timers.ts';
import type { Pieces } from '../../turns/pieces.ts';
import { parseStoreKey, storeKeyOf } from '../records/store-key.ts';
import { type StoredCapsule, storedCapsuleOf } from '../records/stored-capsule.ts';
import { DeletedKeys } from './deleted-keys.ts';
import { DependencyRecords } from './dependency-records.ts';
import { DurableValues } from './durable-values.ts';
import { type FindOutdated, GroupCommit, type Place } from './group-commit.ts';
import { KeyCounts } from './key-counts.ts';
import { Tally } from './tally.ts';
import { type LayeredSave, layeredSaveOf } from './value-layers.ts';
import { VersionPeriods } from './version-periods.ts';
import type { Clock } from '../../ports/clock.ts';

/** A user key whose new value has become durable. */
export interface ValueChange {
  readonly key: Key;
  readonly before: CapsuleOrAbsent | undefined;
  readonly after: Capsule;
}

interface NodeValuesOptions {
  readonly store: Store;
  readonly codec: Codec<StoredCapsule>;
  readonly incarnation: number;
  readonly timers: Timers;
  readonly clock: Clock;
  readonly pieces: Pieces;
  readonly bytesMax: number;
  readonly deltaSizes: DeltaSizes;
  /** Whether another part of the node needs the user key's value in memory. */
  readonly isNeeded: (key: Key) => boolean;
  readonly placeEntries: Place;
  readonly findOutdated: FindOutdated;
  readonly onLoaded: (key: Key, capsule: CapsuleOrAbsent) => void;
  readonly onDurable: (change: ValueChange) => void;
  /** Called after the last {@link onDurable} of a batch. */
  readonly onBatch: (changes: readonly ValueChange[]) => void;
  readonly failed: (cause: unknown) => void;
}

export class NodeValues {
  /** Stamps each record with the cluster start. */
  readonly codec: Codec<StoredCapsule>;
  readonly records: DependencyRecords;
  readonly durable: DurableValues;
  readonly deletedKeys: DeletedKeys;
  readonly groupCommit: GroupCommit;
  readonly tally: Tally;
  readonly counts: KeyCounts;
  periods: VersionPeriods;
  /** The number of the latest cluster start. */
  clusterStart: number | undefined;
  readonly #options: NodeValuesOptions;

  constructor(options: NodeValuesOptions) {
    const { store, codec: plain, incarnation, failed } = options;
    const { encodeInSteps } = plain;
    const codec: Codec<StoredCapsule> = {
      encode: (capsule) => plain.encode(storedCapsuleOf(capsule, this.clusterStart)),
      encodeInSteps:
        encodeInSteps && ((capsule) => encodeInSteps(storedCapsuleOf(capsule, this.clusterStart))),
      decode: (bytes) => plain.decode(bytes),
    };
    this.#options = options;
    this.codec = codec;
    this.periods = new VersionPeriods(options.clock.nowUs());
    this.records = new DependencyRecords({ store, codec, incarnation, failed });
    this.durable = new DurableValues({
      store,
      codec,
      pieces: options.pieces,
      bytesMax: options.bytesMax,
      restored: (storeKey, stored) => this.#restored(storeKey, stored),
      onLoaded: (storeKey, capsule) => this.#onLoaded(storeKey, capsule),
      isEvictable: (storeKey) => this.#isEvictable(storeKey),
      failed,
    });
    const tally = new Tally(store);
    this.tally = tally;
    this.counts = new KeyCounts({
      store,
      codec,
      timers: options.timers,
      tally,
      clusterStart: () => this.clusterStart,
      betweenBatches: (step) => this.groupCommit.betweenBatches(step),
      failed,
    });
    const durableOf = (storeKey: string) => this.durable.get(storeKey);
    this.deletedKeys = new DeletedKeys({
      store,
      codec,
      tally,
      isWritten: (storeKey) => this.groupCommit.pending(storeKey) !== undefined,
      save: (entry) => this.groupCommit.save([], [entry], () => undefined),
      failed,
    });
    this.groupCommit = new GroupCommit({
      store,
      timers: options.timers,
      records: this.records,
      durable: durableOf,
      tallyOf: (capsules, amounts) =>
        tally.saveWith([...amounts, ...this.counts.amountsOf(capsules, durableOf)]),
      layeredSaveOf: (storeKey, capsule) =>
        layeredSaveOf(storeKey, this.durable.savedOf(storeKey), capsule, options.deltaSizes),
      placeEntries: options.placeEntries,
      findOutdated: options.findOutdated,
      promote: (capsules, layered) => this.#promote(capsules, layered),
      failed,
    });
  }

  /** A user key's value including pending writes. */
  readonly heldOf = (key: Key): Capsule | undefined => this.newest(storeKeyOf('user', key));

  /** The key's value including pending writes. The next write is joined into this value. */
  newest(storeKey: string): Capsule | undefined {
    const pending = this.groupCommit.pending(storeKey);
    if (pending !== undefined) return pending;
    const durable = this.durable.get(storeKey);
    return durable === 'absent' ? undefined : durable;
  }

  /**
   * Call just before a write of a user key is added to a batch.
   * @param preparedUs when the earliest of the key's prepared writes, including this one, was prepared
   */
  noteChange(key: Key, preparedUs: number): void {
    const before = this.heldOf(key);
    const joinedUs = this.#options.clock.nowUs();
    // A reader hides an expired value, so a version with an expiry does not say what the reader saw.
    const endedUs = nextExpiryMs(before) < Infinity ? -Infinity : Math.min(joinedUs, preparedUs);
    this.periods.add(key, { before: versionOf(before), endedUs, joinedUs });
  }

  /** Drops the causal context and the dependencies of all values. */
  startFromScratch(clusterStart: number): void {
    this.clusterStart = clusterStart;
    this.periods = new VersionPeriods(this.#options.clock.nowUs());
    this.counts.onStart();
    this.records.forget();
    for (const [storeKey, found] of this.durable.all()) {
      if (found === 'absent' || parseStoreKey(storeKey).keyspace !== 'user') continue;
      const capsule = afterStart(found, clusterStart);
      this.durable.set(storeKey, capsule);
      this.#onLoaded(storeKey, capsule);
    }
  }

  /** Compacts a user value that was written before the current cluster start. */
  sinceStart(storeKey: string, { start, ...capsule }: StoredCapsule): CapsuleOrAbsent {
    const clusterStart = this.clusterStart;
    if (clusterStart === undefined || start === clusterStart) return capsule;
    return parseStoreKey(storeKey).keyspace === 'user'
      ? afterStart(capsule, clusterStart)
      : capsule;
  }

  close(): void {
    this.durable.close();
    this.deletedKeys.close();
    this.counts.close();
  }

  #restored(storeKey: string, stored: StoredCapsule): CapsuleOrAbsent {
    const found = this.sinceStart(storeKey, stored);
    return found === 'absent' ? found : this.records.restored(storeKey, found);
  }

  #isEvictable(storeKey: string): boolean {
    if (this.groupCommit.pending(storeKey) !== undefined) return false;
    const { keyspace, key } = parseStoreKey(storeKey);
    return keyspace !== 'user' || !this.#options.isNeeded(key);
  }

  #onLoaded(storeKey: string, capsule: CapsuleOrAbsent): void {
    const { keyspace, key } = parseStoreKey(storeKey);
    if (keyspace === 'user') this.#options.onLoaded(key, capsule);
  }

  #promote(
    capsules: ReadonlyMap<string, Capsule>,
    layered?: ReadonlyMap<string, LayeredSave>,
  ): void {
    const changes: ValueChange[] = [];
    for (const [storeKey, after] of capsules) {
      const { keyspace, key } = parseStoreKey(storeKey);
      const before = this.durable.get(storeKey);
      if (this.durable.damageOf(storeKey) !== undefined) this.counts.onDamagedReplaced(storeKey);
      this.counts.onDurable(storeKey, after);
      this.durable.set(storeKey, after);
      const save = layered?.get(storeKey);
      if (save !== undefined) this.durable.setLayers(storeKey, save.layers);
      if (keyspace !== 'user') continue;
      const change = { key, before, after };
      changes.push(change);
      this.#options.onDurable(change);
    }
    this.#options.onBatch(changes);
    this.durable.makeRoom();
  }
}

/** Tombstones of earlier cluster starts become absent, because nothing can refer to them any more. */
const afterStart = (capsule: Capsule, clusterStart: number): CapsuleOrAbsent =>
  isDeleted(capsule) ? 'absent' : afterRestart(capsule, clusterStart);
