/**
 * The parts of a settled hit, made once for each cached version. They go with the cache's entry, which every
 * change of a key replaces: a write, a delete, an eviction and the end of a lease.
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

/** These parts are outside the cache's memory budget, so they are all dropped after this many. */
const SETTLED_MAX = 8_192;

export interface SettledVersion {
  readonly capsule: CapsuleOrAbsent;
  /** The entry for a session's reads. */
  readonly read: SessionRead;
  /** The entry for a trace, from the first traced hit on. */
  hit: PlainHit | undefined;
}

export class SettledVersions {
  /** False under a planted defect in the decisions that a settled hit skips, since it would hide that. */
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

  /** The key's latest version, or the one in the causal cut if that is settled. Counts as a use. */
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
    // The hybrid clock never falls, so once is enough.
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
