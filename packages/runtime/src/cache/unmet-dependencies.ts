/**
 * Tracks the keys that wait outside the causal cut and the versions that they lack. Thousands of keys may
 * share a dependency set; it is checked once, and again when its last missing version arrives.
 */
import type { Dependencies, Key, VectorClock } from '@stormglass/core';

/** A group of missing versions and everything that it blocks. */
export interface Blocker {
  readonly missing: Map<Key, VectorClock>;
  /** Keys that cannot enter the cut until all missing versions have arrived. */
  readonly waiting: Set<Key>;
  /** Dependency sets that are unsatisfied until then. */
  readonly sets: Set<Dependencies>;
}

export class UnmetDependencies {
  /** The blocker of each key outside the cut; `undefined` until its admission is planned. */
  readonly #outside = new Map<Key, Blocker | undefined>();
  readonly #bySet = new Map<Dependencies, Blocker>();
  /** By missing key, the groups that include it. */
  readonly #byMissing = new Map<Key, Set<Blocker>>();

  /** Whether the key's latest version still has to enter the cut. */
  isOutside(key: Key): boolean {
    return this.#outside.has(key);
  }

  isAwaited(key: Key): boolean {
    return this.#byMissing.has(key);
  }

  of(dependencies: Dependencies): Blocker | undefined {
    return this.#bySet.get(dependencies);
  }

  /** Marks the key's latest version as awaiting admission. */
  begin(key: Key): void {
    this.#leave(key);
    this.#outside.set(key, undefined);
  }

  /** Stops tracking a key that was admitted or evicted. */
  end(key: Key): void {
    this.#leave(key);
    this.#outside.delete(key);
  }

  /**
   * Blocks the key on an existing group.
   * @param sets the dependency sets of the key's latest version
   */
  wait(key: Key, blocker: Blocker, sets: readonly Dependencies[]): void {
    this.#leave(key);
    this.#outside.set(key, blocker);
    blocker.waiting.add(key);
    for (const set of sets) {
      if (this.#bySet.has(set)) continue;
      this.#bySet.set(set, blocker);
      blocker.sets.add(set);
    }
  }

  /** Blocks the key, and any later key with one of these sets, on a new group of missing versions. */
  miss(key: Key, versions: ReadonlyMap<Key, VectorClock>, sets: readonly Dependencies[]): void {
    const blocker: Blocker = { missing: new Map(versions), waiting: new Set(), sets: new Set() };
    for (const missing of versions.keys()) {
      const others = this.#byMissing.get(missing);
      if (others === undefined) this.#byMissing.set(missing, new Set([blocker]));
      else others.add(blocker);
    }
    this.wait(key, blocker, sets);
  }

  /**
   * Called when a key's version or registration has changed.
   * @param isCached whether the cache now satisfies a required clock
   */
  arrived(key: Key, isCached: (needed: VectorClock) => boolean): readonly Key[] {
    const freed: Key[] = [];
    for (const blocker of this.#byMissing.get(key) ?? []) {
      const needed = blocker.missing.get(key);
      if (needed === undefined || !isCached(needed)) continue;
      this.#found(key, blocker);
      if (blocker.missing.size > 0) continue;
      freed.push(...blocker.waiting);
      this.#drop(blocker);
    }
    return freed;
  }

  #found(key: Key, blocker: Blocker): void {
    blocker.missing.delete(key);
    const others = this.#byMissing.get(key);
    others?.delete(blocker);
    if (others?.size === 0) this.#byMissing.delete(key);
  }

  #leave(key: Key): void {
    const blocker = this.#outside.get(key);
    blocker?.waiting.delete(key);
    if (blocker?.waiting.size === 0) this.#drop(blocker);
  }

  #drop(blocker: Blocker): void {
    for (const key of blocker.waiting) this.#outside.set(key, undefined);
    blocker.waiting.clear();
    for (const set of blocker.sets) this.#bySet.delete(set);
    for (const key of [...blocker.missing.keys()]) this.#found(key, blocker);
  }
}
