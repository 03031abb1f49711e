/**
 * Holds a cache's keys, in least-recently-used order, with two versions of each: the latest one, and the one
 * in the *causal cut* (docs/internals/protocol.md#caches).
 *
 * Storage nodes push new versions independently of each other, so an effect can arrive before its cause:
 *
 *   1. A client writes post v2, then a reply that depends on it. This cache holds post v1.
 *   2. The push of the reply arrives. The push of the post is delayed.
 *   3. A function reads the reply and then the post, both from this cache, and sees v1.
 *
 * So `merge` changes only an entry's `latest` version, which serves the levels that do not order reads
 * across keys. The causal levels read `causalCut`. A version moves there only through `admit`, whose caller
 * first fetches the cached keys that must be newer for it, and then admits them all in one step. In step 3,
 * the cut does not contain the new reply until it also contains post v2. Cloudburst's caches keep such a cut
 * too, following the "bolt-on" protocol of Bailis et al. (SIGMOD 2013).
 *
 * Invariant: an entry's `version` covers its `cutVersion`. The cut may lag behind the latest version, but it
 * is never ahead of it, so admitting a key never moves the cut backwards. The exception is a key that now
 * holds another kind of lattice, which cannot be joined with the cached one and replaces it (`joinCopies`).
 * The invariant is therefore not asserted.
 *
 * Tests: the simulator's one-cache.sim.test.ts covers the cut, and cached-versions.alone.test.ts covers the
 * memory that entries use.
 */
import {
  type CapsuleOrAbsent,
  type Dependencies,
  EMPTY_CLOCK,
  hasValue,
  joinCopies,
  type Key,
  type ProtocolStrategies,
  rememberVersion,
  type VectorClock,
  versionOf,
  withDependencies,
  withoutEmptyMaps,
} from '@stormglass/core';
import { memoryBytesOf } from '../encoding/capsule-size.ts';
import { KEYS_WITHOUT_VALUE_MAX } from '../limits.ts';
import { DecodedForms } from './decoded-forms.ts';
import { DependencyIndex } from './dependency-index.ts';
import { UnreadKeys } from './unread-keys.ts';

export interface CacheEntry {
  readonly latest: CapsuleOrAbsent;
  /** `undefined` until a version is admitted, and after the key's registration has expired. */
  readonly causalCut: CapsuleOrAbsent | undefined;
  readonly bytes: number;
  /** The clock of `latest`. */
  readonly version: VectorClock;
  /** The clock of `causalCut`; empty if the key is outside the cut. */
  readonly cutVersion: VectorClock;
}

/** Estimated overhead of an entry beyond key and value: objects, clocks and slots in maps. */
const ENTRY_BYTES = 750;
/** Estimated overhead of a non-empty clock beyond its entries. */
const CLOCK_BYTES = 200;

/** The fraction of most recently used keys within which the LRU order is only approximate. */
const NEWEST_SHARE = 1 / 8;
/** How many eviction candidates are collected at a time. */
const OLDEST_COUNT = 256;

function bytesOf(key: Key, capsule: CapsuleOrAbsent): number {
  const bytes = ENTRY_BYTES + key.length;
  if (capsule === 'absent') return bytes;
  const clocks =
    capsule.kind === 'register' ? capsule.writes.filter(({ context }) => context.size > 0) : [];
  return bytes + memoryBytesOf(capsule) + CLOCK_BYTES * clocks.length;
}

export class CachedVersions {
  readonly #strategies: ProtocolStrategies;
  readonly #onLeft: (key: Key, causalCut: CapsuleOrAbsent) => void;
  readonly #entries = new Map<Key, CacheEntry>();
  /**
   * Recently used keys, which are not moved to the end of the Map when they are used again. Each move leaves
   * a hole in the Map, and every lookup of a hot key would have to walk over all of its holes.
   */
  readonly #newest = new Set<Key>();
  /** Eviction candidates. Collected in batches, because iterating from the start walks over the holes. */
  #oldest = new Set<Key>();
  /** Absent and deleted keys, oldest first. */
  readonly #withoutValue = new Set<Key>();
  readonly dependencies: DependencyIndex;
  /** The decoded forms of the `latest` versions. */
  readonly decoded = new DecodedForms();
  readonly unread = new UnreadKeys();
  #bytes = 0;

  /** @param onLeft called with a version that is replaced in the cut or evicted from it */
  constructor(
    strategies: ProtocolStrategies,
    onLeft: (key: Key, causalCut: CapsuleOrAbsent) => void = () => undefined,
  ) {
    this.#strategies = strategies;
    this.#onLeft = onLeft;
    this.dependencies = new DependencyIndex({
      isCached: (key) => this.#entries.has(key),
      isInCut: (key) => this.#entries.get(key)?.causalCut !== undefined,
    });
  }

  get keys(): number {
    return this.#entries.size;
  }

  get bytes(): number {
    return this.#bytes + this.dependencies.bytes + this.decoded.bytes;
  }

  /** Least recently used first. */
  all(): readonly Key[] {
    return [...this.#entries.keys()];
  }

  peek(key: Key): CacheEntry | undefined {
    return this.#entries.get(key);
  }

  /** Returns the key's entry and marks it as most recently used. */
  use(key: Key): CacheEntry | undefined {
    const entry = this.#entries.get(key);
    if (this.unread.pushes.size > 0) this.unread.pushes.delete(key);
    if (entry === undefined || this.#newest.has(key)) return entry;
    this.#entries.delete(key);
    this.#entries.set(key, entry);
    this.#noteNewest(key);
    return entry;
  }

  #noteNewest(key: Key): void {
    if (this.#newest.size >= this.#entries.size * NEWEST_SHARE) this.#newest.clear();
    this.#newest.add(key);
    this.#oldest.delete(key);
  }

  /** Joins a version into the latest one; true if the latest changed. */
  merge(key: Key, incoming: CapsuleOrAbsent): boolean {
    const entry = this.#entries.get(key);
    const latest = this.#joined(entry?.latest, incoming);
    if (entry !== undefined && latest === entry.latest) return false;
    const { causalCut, cutVersion = EMPTY_CLOCK } = entry ?? {};
    const version = versionOf(latest);
    this.decoded.drop(key);
    if (hasValue(latest)) this.#withoutValue.delete(key);
    else this.#withoutValue.add(key);
    this.#set(key, { latest, causalCut, bytes: bytesOf(key, latest), version, cutVersion });
    return true;
  }

  /** Moves the latest versions of these keys into the cut, in one step. */
  admit(keys: readonly Key[]): void {
    for (const key of keys) {
      const entry = this.#entries.get(key);
      if (entry === undefined || entry.causalCut === entry.latest) continue;
      if (entry.causalCut !== undefined) this.#onLeft(key, entry.causalCut);
      this.#set(key, { ...entry, causalCut: entry.latest, cutVersion: entry.version });
    }
  }

  remove(key: Key): CacheEntry | undefined {
    const entry = this.#entries.get(key);
    if (entry === undefined) return undefined;
    this.#entries.delete(key);
    this.#oldest.delete(key);
    this.#withoutValue.delete(key);
    this.unread.pushes.delete(key);
    this.#bytes -= entry.bytes;
    this.dependencies.remove(key);
    this.decoded.drop(key);
    if (entry.causalCut !== undefined) this.#onLeft(key, entry.causalCut);
    return entry;
  }

  /** Takes the key out of the cut; its latest version stays. */
  demote(key: Key): void {
    const entry = this.#entries.get(key);
    if (entry !== undefined)
      this.#set(key, { ...entry, causalCut: undefined, cutVersion: EMPTY_CLOCK });
  }

  /** Replaces each dependency set of the key's versions by its unstable part. */
  pruneDependencies(key: Key, prune: (dependencies: Dependencies) => Dependencies): void {
    const entry = this.#entries.get(key);
    if (entry === undefined) return;
    const without = (capsule: CapsuleOrAbsent): CapsuleOrAbsent =>
      capsule === 'absent' ? capsule : withDependencies(capsule, prune);
    const latest = without(entry.latest);
    let causalCut = entry.causalCut;
    if (causalCut === entry.latest) causalCut = latest;
    else if (causalCut !== undefined) causalCut = without(causalCut);
    if (latest !== entry.latest || causalCut !== entry.causalCut)
      this.#set(key, { ...entry, latest, causalCut });
  }

  /** The least recently used key that may be evicted. */
  leastRecentlyUsed(mayLeave: (key: Key) => boolean): Key | undefined {
    const known = this.#oldest.values().find(mayLeave);
    if (known !== undefined) return known;
    this.#oldest = new Set(this.#entries.keys().filter(mayLeave).take(OLDEST_COUNT));
    return this.#oldest.values().next().value;
  }

  get hasSurplus(): boolean {
    return this.#withoutValue.size > KEYS_WITHOUT_VALUE_MAX;
  }

  /** Returns the oldest absent or deleted keys in excess of `KEYS_WITHOUT_VALUE_MAX`. */
  surplusWithoutValue(): readonly Key[] {
    return [...this.#withoutValue].slice(0, -KEYS_WITHOUT_VALUE_MAX);
  }

  #joined(entry: CapsuleOrAbsent | undefined, incoming: CapsuleOrAbsent): CapsuleOrAbsent {
    const isFirst = (entry ?? 'absent') === 'absent' && incoming !== 'absent';
    return isFirst
      ? withoutEmptyMaps(incoming)
      : joinCopies(entry, incoming, this.#strategies.joinCapsules);
  }

  #set(key: Key, entry: CacheEntry): void {
    const before = this.#entries.get(key);
    this.#bytes += entry.bytes - (before?.bytes ?? 0);
    if (entry.latest !== before?.latest && entry.latest !== 'absent') {
      rememberVersion(entry.latest, entry.version);
    }
    this.#entries.set(key, entry);
    if (before === undefined) this.#noteNewest(key);
    const ofCut = this.#setsOf(entry.causalCut);
    this.dependencies.set(
      key,
      entry.causalCut === entry.latest ? ofCut : this.#setsOf(entry.latest),
      ofCut,
    );
  }

  #setsOf(capsule: CapsuleOrAbsent | undefined): readonly Dependencies[] {
    if (capsule === undefined || capsule === 'absent') return [];
    return this.#strategies.requirementsOf(capsule);
  }
}
