/**
 * An index of the dependencies of cached versions. Versions of one commit share one dependency set, which
 * is stored, counted and checked once.
 */
import {
  covers,
  type Dependencies,
  dependencyBytes,
  EMPTY_CLOCK,
  joinClocks,
  type Key,
  type VectorClock,
} from '@stormglass/core';

interface SharedSet {
  /** Cached keys with a version that has this set. */
  readonly sharers: Set<Key>;
  /** How many of those versions are in the causal cut. While this is positive, the cut satisfies the set. */
  inCut: number;
}

interface KeySets {
  /** Dependency sets of the key's latest version. */
  readonly latest: readonly Dependencies[];
  /** Dependency sets of the key's version in the cut. */
  readonly causalCut: readonly Dependencies[];
}

const NO_SETS: readonly Dependencies[] = [];
const NO_KEY_SETS: KeySets = { latest: NO_SETS, causalCut: NO_SETS };

export interface DependencyIndexOptions {
  readonly isCached: (key: Key) => boolean;
  readonly isInCut: (key: Key) => boolean;
}

export class DependencyIndex {
  readonly #options: DependencyIndexOptions;
  readonly #sets = new Map<Dependencies, SharedSet>();
  /** Key → the sets that name it. */
  readonly #setsByKey = new Map<Key, Set<Dependencies>>();
  readonly #setsOfCached = new Map<Key, KeySets>();
  /**
   * Minimum versions of keys outside the cut, required by versions that have since left the cut. These
   * requirements still apply, because storage may not have received the required version yet.
   */
  readonly #orphaned = new Map<Key, VectorClock>();
  /** Required keys that are not cached, least recently polled first. */
  readonly #uncached = new Set<Key>();
  #bytes = 0;

  constructor(options: DependencyIndexOptions) {
    this.#options = options;
  }

  /** Approximate memory of the sets. */
  get bytes(): number {
    return this.#bytes;
  }

  get isEmpty(): boolean {
    return this.#sets.size === 0 && this.#orphaned.size === 0;
  }

  /** Whether a cached or formerly cached version depends on the key. */
  isRequired(key: Key): boolean {
    return this.#setsByKey.has(key) || this.#orphaned.has(key);
  }

  /** Whether a version with this set is in the cut, which proves that the cut satisfies the set. */
  isMet(dependencies: Dependencies): boolean {
    return (this.#sets.get(dependencies)?.inCut ?? 0) > 0;
  }

  /** Records the dependency sets of a cached key's two versions. */
  set(key: Key, latest: readonly Dependencies[], causalCut: readonly Dependencies[]): void {
    const before = this.#setsOfCached.get(key) ?? NO_KEY_SETS;
    if (this.#uncached.size > 0) this.#uncached.delete(key);
    if (this.#orphaned.size > 0 && this.#options.isInCut(key)) this.#orphaned.delete(key);
    if (isSame(before.latest, latest) && isSame(before.causalCut, causalCut)) return;
    if (latest.length === 0 && causalCut.length === 0) this.#setsOfCached.delete(key);
    else this.#setsOfCached.set(key, { latest, causalCut });
    if (latest !== causalCut) for (const dependency of latest) this.#link(dependency, key);
    for (const dependency of causalCut) this.#link(dependency, key).inCut += 1;
    // A successor in the cut inherits all dependencies that are not stable.
    const isReplaced = this.#options.isInCut(key);
    for (const dependency of before.causalCut) this.#leaveCut(dependency, isReplaced);
    for (const dependency of new Set([...before.latest, ...before.causalCut])) {
      if (!latest.includes(dependency) && !causalCut.includes(dependency))
        this.#unlink(dependency, key);
    }
  }

  /** Removes the sets of an evicted key. */
  remove(key: Key): void {
    this.set(key, NO_SETS, NO_SETS);
    this.#updateUncached(key);
  }

  /** A clock that the cut requires of an entering key and that `version` does not cover, if any. */
  requiredOf(key: Key, version: VectorClock): VectorClock | undefined {
    const orphaned = this.#orphaned.get(key);
    if (orphaned !== undefined && !covers(version, orphaned)) return orphaned;
    for (const dependencies of this.#setsByKey.get(key) ?? []) {
      const required = dependencies.get(key);
      if (required === undefined || covers(version, required)) continue;
      if (this.isMet(dependencies)) return required;
    }
    return undefined;
  }

  /** Up to `count` required keys that are not cached. Successive calls rotate through all of them. */
  nextUncached(count: number, isWanted: (key: Key) => boolean): readonly Key[] {
    const keys: Key[] = [];
    for (const key of this.#uncached) {
      if (keys.length === count) break;
      if (isWanted(key)) keys.push(key);
    }
    for (const key of keys) {
      this.#uncached.delete(key);
      this.#uncached.add(key);
    }
    return keys;
  }

  /**
   * Called when the stable clocks of these keys have advanced.
   * @returns the cached keys whose dependency sets can now shrink
   */
  prunableKeys(
    keys: Iterable<Key>,
    prune: (dependencies: Dependencies) => Dependencies,
  ): ReadonlySet<Key> {
    const seen = new Set<Dependencies>();
    const dependents = new Set<Key>();
    for (const key of keys) {
      const orphaned = this.#orphaned.get(key);
      if (orphaned !== undefined && prune(new Map([[key, orphaned]])).size === 0) {
        this.#orphaned.delete(key);
        this.#updateUncached(key);
      }
      for (const dependencies of this.#setsByKey.get(key) ?? []) {
        if (seen.has(dependencies)) continue;
        seen.add(dependencies);
        if (prune(dependencies) === dependencies) continue;
        for (const dependent of this.#sets.get(dependencies)?.sharers ?? []) {
          dependents.add(dependent);
        }
      }
    }
    return dependents;
  }

  #link(dependencies: Dependencies, key: Key): SharedSet {
    const known = this.#sets.get(dependencies);
    if (known !== undefined) {
      known.sharers.add(key);
      return known;
    }
    const set: SharedSet = { sharers: new Set([key]), inCut: 0 };
    this.#sets.set(dependencies, set);
    this.#bytes += dependencyBytes(dependencies);
    for (const dependency of dependencies.keys()) {
      const sets = this.#setsByKey.get(dependency);
      if (sets === undefined) {
        this.#setsByKey.set(dependency, new Set([dependencies]));
        this.#updateUncached(dependency);
      } else sets.add(dependencies);
    }
    return set;
  }

  /**
   * When the set's last version leaves without a successor, its requirements on keys outside the cut
   * remain.
   */
  #leaveCut(dependencies: Dependencies, isReplaced: boolean): void {
    const set = this.#sets.get(dependencies);
    if (set === undefined) return;
    set.inCut -= 1;
    if (set.inCut > 0 || isReplaced) return;
    for (const [dependency, required] of dependencies) {
      if (this.#options.isInCut(dependency)) continue;
      const orphaned = this.#orphaned.get(dependency) ?? EMPTY_CLOCK;
      this.#orphaned.set(dependency, joinClocks(orphaned, required));
      this.#updateUncached(dependency);
    }
  }

  #unlink(dependencies: Dependencies, key: Key): void {
    const set = this.#sets.get(dependencies);
    set?.sharers.delete(key);
    if (set?.sharers.size !== 0) return;
    this.#sets.delete(dependencies);
    this.#bytes -= dependencyBytes(dependencies);
    for (const dependency of dependencies.keys()) {
      const sets = this.#setsByKey.get(dependency);
      sets?.delete(dependencies);
      if (sets?.size !== 0) continue;
      this.#setsByKey.delete(dependency);
      this.#updateUncached(dependency);
    }
  }

  #updateUncached(key: Key): void {
    if (this.isRequired(key) && !this.#options.isCached(key)) this.#uncached.add(key);
    else this.#uncached.delete(key);
  }
}

const isSame = (a: readonly Dependencies[], b: readonly Dependencies[]): boolean =>
  a === b || (a.length === b.length && a.every((one, index) => one === b[index]));
