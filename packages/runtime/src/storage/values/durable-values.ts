/**
 * The in-memory cache of this node's durable values, by store key. Values are loaded on demand. Above the
 * budget they are evicted by the clock algorithm, an approximation of least recently used. Absent and deleted
 * keys are also limited by number.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  clocksEqual,
  copyOfText,
  type Failure,
  hasValue,
  must,
  nextExpiryMs,
  type VectorClock,
  versionOf,
  withoutEmptyMaps,
} from '@stormglass/core';
import { memoryBytesOf } from '../../encoding/capsule-size.ts';
import { KEYS_WITHOUT_VALUE_MAX, WRITES_PER_TURN_MAX } from '../../limits.ts';
import type { Codec } from '../../ports/codec.ts';
import { type Store, StoreRefusal } from '../../ports/store.ts';
import type { Pieces } from '../../turns/pieces.ts';
import { deletedKeyOf } from '../records/store-key.ts';
import type { StoredCapsule } from '../records/stored-capsule.ts';
import { type ReadValue, readLayers, type SavedLayers, type SavedValue } from './value-layers.ts';

export interface DurableValuesOptions {
  readonly store: Store;
  readonly codec: Codec<StoredCapsule>;
  readonly pieces: Pieces;
  /** The memory budget. Values that cannot be evicted may exceed it. */
  readonly bytesMax: number;
  /** Turns a record into the value to serve: restores dependencies, drops obsolete metadata. */
  readonly restored: (storeKey: string, stored: StoredCapsule) => CapsuleOrAbsent;
  readonly onLoaded: (storeKey: string, capsule: Capsule) => void;
  /** Whether the value can be reloaded whole, and no pending write needs it in memory. */
  readonly isEvictable: (storeKey: string) => boolean;
  readonly failed: (cause: unknown) => void;
}

interface Entry {
  value: CapsuleOrAbsent;
  bytes: number;
  /** The reference bit: the value was accessed since the clock hand last passed. */
  isUsed: boolean;
  /** Set if the record is unreadable. A write that replaces the value treats it as absent. */
  damage?: Failure | undefined;
  layers?: SavedLayers | undefined;
  /** The value's version, once a validation has asked for it. A value with an expiry never has it here. */
  version: VectorClock | undefined;
}

/** Entries visited by one eviction pass, which keeps the pass short when few are evictable. */
const EVICTION_SCAN_MAX = 1_000;
/**
 * The same limit for a pass that looks for keys without a value. It is small because such a pass follows
 * every load.
 */
const SURPLUS_SCAN_MAX = 32;

/** Copies the value strings: a substring would keep its whole message alive, far beyond its counted size. */
function withOwnValues(capsule: Capsule): Capsule {
  if (capsule.kind !== 'register') return capsule;
  const writes = capsule.writes.map((write) =>
    write.value === null ? write : { ...write, value: copyOfText(write.value) },
  );
  return { ...capsule, writes };
}

/** Estimated memory overhead of one entry and its capsule. */
const ENTRY_BYTES = 200;

/** Estimated memory of a version vector. */
const versionBytesOf = ({ size }: VectorClock): number => (size === 0 ? 0 : 160 + 32 * size);

const entryBytesOf = (storeKey: string, value: CapsuleOrAbsent): number =>
  ENTRY_BYTES + storeKey.length + (value === 'absent' ? 0 : memoryBytesOf(value));

export class DurableValues {
  /** The current memory budget. */
  bytesMax: number;
  readonly #options: DurableValuesOptions;
  readonly #entries = new Map<string, Entry>();
  readonly #loading = new Map<string, (() => void)[]>();
  /** Store key → number of requests that pin it while their other keys load. */
  readonly #awaited = new Map<string, number>();
  /** The clock hand: where the last eviction pass stopped. */
  #hand = this.#entries.entries();
  #bytes = 0;
  #keysWithoutValue = 0;
  #isClosed = false;

  constructor(options: DurableValuesOptions) {
    this.#options = options;
    this.bytesMax = options.bytesMax;
  }

  /** Estimated memory use of the loaded values. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The key's durable value, or `undefined` if it is not in memory. */
  get(storeKey: string): CapsuleOrAbsent | undefined {
    const entry = this.#entries.get(storeKey);
    if (entry === undefined) return undefined;
    entry.isUsed = true;
    return entry.value;
  }

  /** Whether the key is in memory with this version, and with a value that never expires. */
  isLasting(storeKey: string, version: VectorClock): boolean {
    const entry = this.#entries.get(storeKey);
    if (entry === undefined) return false;
    entry.isUsed = true;
    if (entry.version === undefined) {
      if (nextExpiryMs(entry.value) < Infinity) return false;
      entry.version = versionOf(entry.value);
      entry.bytes += versionBytesOf(entry.version);
      this.#bytes += versionBytesOf(entry.version);
    }
    return clocksEqual(entry.version, version);
  }

  /** The failure from loading the key, if its record is damaged. The key must be loaded. */
  damageOf(storeKey: string): Failure | undefined {
    return this.#entries.get(storeKey)?.damage;
  }

  /** The key's state in the store. The key must be loaded. */
  savedOf(storeKey: string): SavedValue | undefined {
    return this.#entries.get(storeKey);
  }

  /** Records the layers that a save has left in the store. The key must be loaded. */
  setLayers(storeKey: string, layers: SavedLayers | undefined): void {
    must(this.#entries.get(storeKey), 'a saved value is in memory').layers = layers;
  }

  /** Caches a value that is already durable. */
  set(storeKey: string, newValue: CapsuleOrAbsent): void {
    const value = newValue === 'absent' ? newValue : withOwnValues(withoutEmptyMaps(newValue));
    const bytes = entryBytesOf(storeKey, value);
    const entry = this.#entries.get(storeKey);
    this.#bytes += bytes - (entry?.bytes ?? 0);
    if (entry !== undefined && !hasValue(entry.value)) this.#keysWithoutValue -= 1;
    if (!hasValue(value)) this.#keysWithoutValue += 1;
    if (entry === undefined)
      this.#entries.set(storeKey, { value, bytes, isUsed: false, version: undefined });
    else {
      entry.value = value;
      entry.bytes = bytes;
      entry.version = undefined;
      if (entry.damage !== undefined) entry.damage = undefined;
      entry.isUsed = true;
    }
  }

  /** The values that are in memory. */
  all(): readonly (readonly [string, CapsuleOrAbsent])[] {
    return [...this.#entries].map(([storeKey, { value }]) => [storeKey, value]);
  }

  close(): void {
    this.#isClosed = true;
  }

  /** Runs `then` when all the keys are in memory together, synchronously if they already are. */
  withLoaded(storeKeys: readonly string[], then: () => void): void {
    const missing = storeKeys.filter((storeKey) => !this.#entries.has(storeKey));
    if (missing.length === 0) {
      then();
      return;
    }
    for (const storeKey of storeKeys) {
      this.#awaited.set(storeKey, (this.#awaited.get(storeKey) ?? 0) + 1);
    }
    let waiting = missing.length;
    const onLoaded = (): void => {
      waiting -= 1;
      if (waiting > 0) return;
      for (const storeKey of storeKeys) this.#leave(storeKey);
      if (!this.#isClosed) then();
    };
    this.#options.pieces.each(missing.values(), WRITES_PER_TURN_MAX, (storeKey) => {
      this.#load(storeKey, onLoaded);
    });
  }

  /** Evicts values until the rest fit. Must not run while a `withLoaded` callback still needs its values. */
  makeRoom(bytesMax = this.bytesMax): void {
    let left = Math.min(EVICTION_SCAN_MAX, 2 * this.#entries.size);
    for (; this.#bytes > bytesMax && left > 0; left -= 1) {
      const [storeKey, entry] = this.#advanceHand();
      if (entry.isUsed) entry.isUsed = false;
      else if (this.#isEvictable(storeKey)) this.#remove(storeKey, entry);
    }
    left = SURPLUS_SCAN_MAX;
    for (; this.#keysWithoutValue > KEYS_WITHOUT_VALUE_MAX && left > 0; left -= 1) {
      const [storeKey, entry] = this.#advanceHand();
      if (!hasValue(entry.value) && this.#isEvictable(storeKey)) this.#remove(storeKey, entry);
    }
  }

  #advanceHand(): readonly [string, Entry] {
    const next = this.#hand.next().value;
    if (next !== undefined) return next;
    this.#hand = this.#entries.entries();
    return must(this.#hand.next().value, 'there is an entry to evict');
  }

  /** Evicts every evictable value and returns their number. */
  evictAll(): number {
    const before = this.#entries.size;
    for (const [storeKey, entry] of this.#entries) {
      if (this.#isEvictable(storeKey)) this.#remove(storeKey, entry);
    }
    return before - this.#entries.size;
  }

  #isEvictable(storeKey: string): boolean {
    return !this.#awaited.has(storeKey) && this.#options.isEvictable(storeKey);
  }

  #remove(storeKey: string, { bytes, value }: Entry): void {
    if (!hasValue(value)) this.#keysWithoutValue -= 1;
    this.#entries.delete(storeKey);
    this.#bytes -= bytes;
  }

  #leave(storeKey: string): void {
    const others = (this.#awaited.get(storeKey) ?? 0) - 1;
    if (others > 0) this.#awaited.set(storeKey, others);
    else this.#awaited.delete(storeKey);
  }

  #load(storeKey: string, loaded: () => void): void {
    const queue = this.#loading.get(storeKey);
    if (queue !== undefined) {
      queue.push(loaded);
      return;
    }
    this.#loading.set(storeKey, [loaded]);
    this.#read(storeKey).then(
      (read) => {
        if (!this.#entries.has(storeKey)) this.#take(storeKey, read);
        const callbacks = this.#loading.get(storeKey) ?? [];
        this.#loading.delete(storeKey);
        for (const callback of callbacks) callback();
        this.makeRoom();
      },
      (cause: unknown) => this.#options.failed(cause),
    );
  }

  async #read(storeKey: string): Promise<ReadValue | StoreRefusal | undefined> {
    const { store, codec } = this.#options;
    const deletedKey = deletedKeyOf(storeKey);
    try {
      let bytes = await store.load(storeKey);
      if (bytes === undefined && deletedKey !== undefined) bytes = await store.load(deletedKey);
      if (bytes === undefined) return undefined;
      const stored = codec.decode(bytes);
      if (stored.layerCount === undefined) return { stored };
      return await readLayers(this.#options, storeKey, stored);
    } catch (error) {
      if (error instanceof StoreRefusal) return error;
      throw error;
    }
  }

  #take(storeKey: string, read: ReadValue | StoreRefusal | undefined): void {
    if (read instanceof StoreRefusal) {
      this.#keysWithoutValue += 1;
      this.#entries.set(storeKey, {
        value: 'absent',
        bytes: 0,
        isUsed: false,
        version: undefined,
        damage: read.failure,
      });
      return;
    }
    const found = read === undefined ? 'absent' : this.#options.restored(storeKey, read.stored);
    this.set(storeKey, found);
    if (read?.layers !== undefined) this.setLayers(storeKey, read.layers);
    if (found !== 'absent') this.#options.onLoaded(storeKey, found);
  }
}
