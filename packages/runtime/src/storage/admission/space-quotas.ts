/**
 * Counts the keys and bytes of the limited spaces that this node owns, and refuses writes that would exceed
 * their limits. Writes that are not yet durable hold a reservation, so concurrent writes cannot exceed a
 * limit together. A space is measured when it is first needed, so no space is read at startup.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  copyOfText,
  type Failure,
  isDeleted,
  joinCopies,
  type Key,
  localName,
  MAIN_SPACE,
  type MapField,
  mapSum,
  qualify,
  setSum,
  SPACE_LIMITS,
  spaceFull,
  type SpaceId,
  spaceOf,
  utf8BytesOf,
  valueOf,
} from '@stormglass/core';
import type { Codec } from '../../ports/codec.ts';
import { ignoreRefusal, type Store, type StoreEntry } from '../../ports/store.ts';
import { DELETED_PREFIX, parseStoreKey, storeKeyOf } from '../records/store-key.ts';
import type { StoredCapsule } from '../records/stored-capsule.ts';
import type { MergeRequest } from './storage-requests.ts';
import { readLayers } from '../values/value-layers.ts';

export interface KeyUsage {
  readonly keys: number;
  /** UTF-8 bytes of the keys and their values, siblings included. */
  readonly bytes: number;
}

/** Key → its bytes; 0 for a deleted key. */
type Sizes = Map<Key, number>;

interface Account {
  readonly durable: Sizes;
  durableBytes: number;
  /** Disk space of the tombstones of this cluster start. Earlier ones are being removed. */
  deletedBytes: number;
  /** For the writes of each merge or commit, the sizes that their keys will have afterwards. */
  readonly reserved: Map<MergeRequest['writes'], Sizes>;
}

/** Estimated disk space of a tombstone, without its key. */
const TOMBSTONE_BYTES = 200;

/** Limits for one page of the scan. */
const STEP = { limit: 500, bytesMax: 4 * 1024 * 1024 };

export interface SpaceQuotasOptions {
  readonly store: Store;
  readonly codec: Pick<Codec<StoredCapsule>, 'decode'>;
  /** The key's value including pending writes, if it is in memory. */
  readonly heldOf: (key: Key) => Capsule | undefined;
  readonly clusterStart: () => number | undefined;
  readonly failed: (cause: unknown) => void;
}

interface Measuring {
  /** The keys that expired or were recovered during the scan, which may or may not reflect those changes. */
  readonly changed: Map<Key, Capsule>;
  readonly waiting: (() => void)[];
}

export class SpaceQuotas {
  readonly #options: SpaceQuotasOptions;
  readonly #heldOf: SpaceQuotasOptions['heldOf'];
  /** The size of each space's artifacts, as reported with the latest write to that space. */
  readonly #artifactBytes = new Map<SpaceId, number>();
  readonly #accounts = new Map<SpaceId, Account>();
  readonly #measured = new Set<SpaceId>();
  readonly #measuring = new Map<SpaceId, Measuring>();

  constructor(options: SpaceQuotasOptions) {
    this.#options = options;
    this.#heldOf = options.heldOf;
  }

  isMeasured(space: SpaceId): boolean {
    return space === MAIN_SPACE || this.#measured.has(space);
  }

  /** Measures a space that has not been measured yet. Callbacks run in the order in which they were added. */
  measure(space: SpaceId, then: () => void): void {
    const known = this.#measuring.get(space);
    const measuring: Measuring = known ?? { changed: new Map(), waiting: [] };
    measuring.waiting.push(then);
    this.#measuring.set(space, measuring);
    if (known === undefined) this.#measure(space, measuring).catch(this.#options.failed);
  }

  /** Calls back when no request waits for a space to be measured. */
  whenNoneWaits(then: () => void): void {
    const [first] = this.#measuring.values();
    if (first === undefined) then();
    else first.waiting.push(() => this.whenNoneWaits(then));
  }

  /**
   * Discards all measurements. Call this at a cluster start, because only the tombstones of the current start
   * count. No write may be in progress.
   */
  forget(): void {
    this.#accounts.clear();
    this.#measured.clear();
  }

  usageOf(space: SpaceId): KeyUsage {
    const account = this.#accounts.get(space);
    return { keys: account?.durable.size ?? 0, bytes: account?.durableBytes ?? 0 };
  }

  /** Call for each write that a gateway or scheduler sends, before {@link reserve}. */
  noteArtifacts(message: {
    readonly writes: MergeRequest['writes'];
    readonly artifactBytes?: number | undefined;
  }): void {
    const { writes, artifactBytes } = message;
    if (artifactBytes !== undefined) this.#artifactBytes.set(spaceOfWrites(writes), artifactBytes);
    else if (this.#artifactBytes.size > 0) this.#artifactBytes.delete(spaceOfWrites(writes));
  }

  /**
   * Reserves room for writes to one space, until {@link release} is called with the same list. Writes to
   * existing keys that do not increase the usage always fit.
   */
  reserve(writes: MergeRequest['writes']): Failure | undefined {
    const space = spaceOfWrites(writes);
    // Only expiries and recovered commits arrive before their space has been measured.
    if (!this.#measured.has(space)) return undefined;
    const account = this.#accountOf(space);
    const isNew = ([key]: (typeof writes)[number]): boolean =>
      !account.durable.has(key) && this.#heldOf(key) === undefined;
    if (account.deletedBytes >= SPACE_LIMITS.deletedBytes && writes.some(isNew)) {
      return spaceFull('deleted');
    }
    const sizes: Sizes = new Map(
      writes.map(([key, capsule]) => [key, this.#sizeAfter(account, key, capsule)]),
    );
    const before = usageWith(account, new Map());
    const after = usageWith(account, sizes);
    const room = {
      keys: SPACE_LIMITS.keys,
      bytes: SPACE_LIMITS.bytes - (this.#artifactBytes.get(space) ?? 0),
    };
    for (const limit of ['keys', 'bytes'] as const) {
      if (after[limit] > Math.max(room[limit], before[limit])) return spaceFull(limit);
    }
    account.reserved.set(writes, sizes);
    return undefined;
  }

  /** Call when the writes are durable or refused. */
  release(writes: MergeRequest['writes']): void {
    const space = spaceOfWrites(writes);
    const account = this.#accounts.get(space);
    if (account === undefined) return;
    account.reserved.delete(writes);
    if (account.durable.size + account.reserved.size === 0 && account.deletedBytes === 0)
      this.#accounts.delete(space);
  }

  /** @param before the durable state that the capsule replaces */
  onDurable(key: Key, capsule: Capsule, before: CapsuleOrAbsent = 'absent'): void {
    const space = spaceOf(key);
    if (!this.#measured.has(space)) {
      this.#measuring.get(space)?.changed.set(key, capsule);
      return;
    }
    const account = this.#accountOf(space);
    account.deletedBytes += tombstoneBytesOf(key, capsule) - tombstoneBytesOf(key, before);
    const size = sizeOf(key, capsule);
    account.durableBytes += size - (account.durable.get(key) ?? 0);
    if (size === 0) account.durable.delete(key);
    else account.durable.set(copyOfText(key), size);
  }

  async #measure(space: SpaceId, measuring: Measuring): Promise<void> {
    const { clusterStart } = this.#options;
    const start = clusterStart();
    const found = await this.#read(space, start);
    if (start !== clusterStart()) {
      measuring.changed.clear();
      return this.#measure(space, measuring);
    }
    this.#measuring.delete(space);
    this.#measured.add(space);
    for (const [key, capsule] of new Map([...found, ...measuring.changed]))
      this.onDurable(key, capsule);
    for (const then of measuring.waiting) then();
  }

  /**
   * Reads the space's values and its tombstones from this cluster start. The space's limits bound the size of
   * both.
   */
  async #read(space: SpaceId, start: number | undefined): Promise<ReadonlyMap<Key, Capsule>> {
    const { store, codec } = this.#options;
    const prefix = storeKeyOf('user', qualify(space, ''));
    const found = new Map<Key, Capsule>();
    const heads: (readonly [string, StoredCapsule])[] = [];
    await Promise.all([
      visitEntries(store, prefix, ({ key, bytes }) => {
        const stored = codec.decode(bytes);
        if (stored.layerCount === undefined) found.set(parseStoreKey(key).key, stored);
        else heads.push([key, stored]);
      }),
      visitEntries(store, DELETED_PREFIX + prefix, ({ key, bytes }) => {
        const tombstone = codec.decode(bytes);
        if (tombstone.start === start)
          found.set(parseStoreKey(key.slice(DELETED_PREFIX.length)).key, tombstone);
      }),
    ]);
    for (const [key, head] of heads) {
      const read = await readLayers({ store, codec }, key, head).catch(ignoreRefusal);
      if (read !== undefined) found.set(parseStoreKey(key).key, read.stored);
    }
    return found;
  }

  #sizeAfter({ durable }: Account, key: Key, incoming: Capsule): number {
    const held = this.#heldOf(key);
    const size = sizeOf(key, joinCopies(held, incoming));
    // The value may have been evicted since a large commit was prepared. Use the sum of both sizes, which is
    // an upper bound on the size of the join.
    return held === undefined && size > 0 ? size + (durable.get(key) ?? 0) : size;
  }

  #accountOf(space: SpaceId): Account {
    const account = this.#accounts.get(space) ?? {
      durable: new Map(),
      durableBytes: 0,
      deletedBytes: 0,
      reserved: new Map(),
    };
    this.#accounts.set(space, account);
    return account;
  }
}

async function visitEntries(
  store: Store,
  prefix: string,
  visit: (entry: StoreEntry) => void,
): Promise<void> {
  let after: string | undefined;
  do {
    const found = await store.scan({ prefix, after, ...STEP });
    for (const entry of found) visit(entry);
    after = found.at(-1)?.key;
  } while (after !== undefined);
}

const spaceOfWrites = (writes: MergeRequest['writes']): SpaceId => spaceOf(writes[0]?.[0] ?? '');

/** The highest usage once `own` is written. A reserved write may still fail, so it never frees room. */
function usageWith({ durable, durableBytes, reserved }: Account, own: Sizes): KeyUsage {
  const changed = new Map(own);
  for (const sizes of reserved.values()) {
    for (const [key, size] of sizes)
      changed.set(key, Math.max(size, changed.get(key) ?? durable.get(key) ?? 0));
  }
  let keys = durable.size;
  let bytes = durableBytes;
  for (const [key, size] of changed) {
    keys += Number(size > 0) - Number(durable.has(key));
    bytes += size - (durable.get(key) ?? 0);
  }
  return { keys, bytes };
}

/** The bytes of all members in the JSON text, each with the comma or bracket that follows it. */
const elementBytes = setSum((element) => utf8BytesOf(element) + 1);
const fieldBytes = mapSum<MapField>(
  (name, { value }) => utf8BytesOf(JSON.stringify(name)) + utf8BytesOf(value) + 2,
);

/**
 * The size that counts against the quota. It excludes clocks and dependencies, which users do not control and
 * which a restart drops.
 */
function sizeOf(key: Key, capsule: Capsule): number {
  if (isDeleted(capsule)) return 0;
  const nameBytes = utf8BytesOf(localName(key));
  if (capsule.kind === 'set') return nameBytes + 1 + Math.max(1, elementBytes(capsule.elements));
  if (capsule.kind === 'map') return nameBytes + 1 + Math.max(1, fieldBytes(capsule.fields));
  const values =
    capsule.kind === 'register' ? capsule.writes.map(({ value }) => value) : [valueOf(capsule)];
  return values.reduce((sum, value) => sum + utf8BytesOf(value ?? ''), nameBytes);
}

const tombstoneBytesOf = (key: Key, state: CapsuleOrAbsent): number =>
  state !== 'absent' && isDeleted(state) ? TOMBSTONE_BYTES + utf8BytesOf(key) : 0;
