/**
 * Memoizes the objects that a settled hit needs, once per cached version. They are keyed by the cache entry,
 * so any change that replaces the entry invalidates them: a write, a delete, an eviction or the expiry of a
 * lease.
 */
import type { PlainHit } from '@stormglass/contract';
import {
  type CapsuleOrAbsent,
  correctedProtocol,
  type Key,
  type SessionRead,
  versionOf,
} from '@stormglass/core';
import type { CacheState } from './cache-state.ts';
import type { CacheEntry } from './cached-versions.ts';

/**
 * These objects do not count against the cache's memory budget, so all of them are dropped once there are
 * this many.
 */
const SETTLED_MAX = 8_192;

export interface SettledVersion {
  readonly capsule: CapsuleOrAbsent;
  /** The entry for a session's reads. */
  readonly read: SessionRead;
  /** The entry for a trace, created on the first traced hit. */
  hit: PlainHit | undefined;
}

export class SettledVersions {
  /**
   * False if a defect is planted in one of the decisions that a settled hit skips, because skipping it would
   * hide the defect.
   */
  readonly isEnabled: boolean;
  readonly #state: CacheState;
  #latest = new WeakMap<CacheEntry, SettledVersion>();
  #inCut = new WeakMap<CacheEntry, SettledVersion>();
  #count = 0;

  constructor(state: CacheState) {
    this.#state = state;
    this.isEnabled = (['decideRead', 'recordRead', 'pinnedVersion'] as const).every(
      (name) => state.strategies[name] === correctedProtocol[name],
    );
  }

  /**
   * Returns the key's latest version or, with `isFromCut`, its version in the causal cut if that version is
   * settled. Marks the key as recently used.
   */
  of(key: Key, isFromCut: boolean): SettledVersion | undefined {
    const entry = this.#state.versions.use(key);
    if (entry === undefined) return undefined;
    const known = (isFromCut ? this.#inCut : this.#latest).get(entry);
    return known ?? this.#settle(key, entry, isFromCut);
  }

  #settle(key: Key, entry: CacheEntry, isFromCut: boolean): SettledVersion | undefined {
    const { id, registrations, strategies } = this.#state;
    const capsule = isFromCut ? entry.causalCut : entry.latest;
    if (capsule === undefined) return undefined;
    if (isFromCut && !strategies.isSettled(capsule, registrations.stable.of(key))) return undefined;
    // The hybrid clock never goes backwards, so observing the version once is enough.
    this.#state.observe(capsule);
    this.#count += 1;
    if (this.#count % SETTLED_MAX === 0) {
      this.#latest = new WeakMap();
      this.#inCut = new WeakMap();
    }
    const read = { version: versionOf(capsule), holders: [id] };
    const settled: SettledVersion = { capsule, read, hit: undefined };
    (isFromCut ? this.#inCut : this.#latest).set(entry, settled);
    return settled;
  }
}
