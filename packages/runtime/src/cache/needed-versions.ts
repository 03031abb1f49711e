/**
 * What the versions that a cache holds depend on. Those of one commit share one set of dependencies, which
 * is kept, counted and looked at once.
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
  /** Held keys of which a version depends on it. */
  readonly sharers: Set<Key>;
  /** How many of these versions are in the causal cut: while there is one, the cut meets the set. */
  inCut: number;
}

interface Needs {
  /** Of the newest version of a key, */
  readonly fresh: readonly Dependencies[];
  /** and of the one in the cut. */
  readonly cut: readonly Dependencies[];
}

const NO_SETS: readonly Dependencies[] = [];
const NO_NEEDS: Needs = { fresh: NO_SETS, cut: NO_SETS };

export interface NeededVersionsOptions {
  readonly isHeld: (key: Key) => boolean;
  readonly isInCut: (key: Key) => boolean;
}

export class NeededVersions {
  readonly #options: NeededVersionsOptions;
  readonly #sets = new Map<Dependencies, SharedSet>();
  /** Key → the sets that name it. */
  readonly #naming = new Map<Key, Set<Dependencies>>();
  readonly #needs = new Map<Key, Needs>();
  /**
   * Of keys that are not in the cut, what versions needed that have left it: storage may not have got it
   * yet, and nobody here names it any more.
   */
  readonly #owed = new Map<Key, VectorClock>();
  /** Named or owed, and not held; asked about last comes last. */
  readonly #unheld = new Set<Key>();
  #bytes = 0;

  constructor(options: NeededVersionsOptions) {
    this.#options = options;
  }

  /** About what the sets take. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Whether anything that is held depends on anything. */
  get isEmpty(): boolean {
    return this.#sets.size === 0 && this.#owed.size === 0;
  }

  /** Whether something that is or was held depends on the key. */
  isNamed(key: Key): boolean {
    return this.#naming.has(key) || this.#owed.has(key);
  }

  /** Whether nothing in the cut is older than the set says. */
  isMet(dependencies: Dependencies): boolean {
    return (this.#sets.get(dependencies)?.inCut ?? 0) > 0;
  }

  /** A key is held, in these versions. */
  set(key: Key, fresh: readonly Dependencies[], cut: readonly Dependencies[]): void {
    const before = this.#needs.get(key) ?? NO_NEEDS;
    if (this.#unheld.size > 0) this.#unheld.delete(key);
    if (this.#owed.size > 0 && this.#options.isInCut(key)) this.#owed.delete(key);
    if (isSame(before.fresh, fresh) && isSame(before.cut, cut)) return;
    if (fresh.length === 0 && cut.length === 0) this.#needs.delete(key);
    else this.#needs.set(key, { fresh, cut });
    if (fresh !== cut) for (const one of fresh) this.#link(one, key);
    for (const one of cut) this.#link(one, key).inCut += 1;
    // What takes its place in the cut needs as much, as far as anybody can miss it.
    const isReplaced = this.#options.isInCut(key);
    for (const one of before.cut) this.#leaveCut(one, isReplaced);
    for (const one of new Set([...before.fresh, ...before.cut])) {
      if (!fresh.includes(one) && !cut.includes(one)) this.#unlink(one, key);
    }
  }

  /** A key is not held any more. */
  remove(key: Key): void {
    this.set(key, NO_SETS, NO_SETS);
    this.#look(key);
  }

  /** What the cut needs of a key that has not been in it, where `version` is less. */
  neededOf(key: Key, version: VectorClock): VectorClock | undefined {
    const owed = this.#owed.get(key);
    if (owed !== undefined && !covers(version, owed)) return owed;
    for (const dependencies of this.#naming.get(key) ?? []) {
      const required = dependencies.get(key);
      if (required === undefined || covers(version, required)) continue;
      if (this.isMet(dependencies)) return required;
    }
    return undefined;
  }

  /** Some of the keys that are depended on and not held; others the next time. */
  unheld(count: number, isAsked: (key: Key) => boolean): readonly Key[] {
    const asked: Key[] = [];
    for (const key of this.#unheld) {
      if (asked.length === count) break;
      if (isAsked(key)) asked.push(key);
    }
    for (const key of asked) {
      this.#unheld.delete(key);
      this.#unheld.add(key);
    }
    return asked;
  }

  /**
   * Every place covers more of these keys now.
   * @returns held keys whose versions have dependencies that need not be kept
   */
  forget(
    keys: Iterable<Key>,
    restOf: (dependencies: Dependencies) => Dependencies,
  ): ReadonlySet<Key> {
    const seen = new Set<Dependencies>();
    const dependents = new Set<Key>();
    for (const key of keys) {
      const owed = this.#owed.get(key);
      if (owed !== undefined && restOf(new Map([[key, owed]])).size === 0) {
        this.#owed.delete(key);
        this.#look(key);
      }
      for (const dependencies of this.#naming.get(key) ?? []) {
        if (seen.has(dependencies)) continue;
        seen.add(dependencies);
        if (restOf(dependencies) === dependencies) continue;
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
      const naming = this.#naming.get(dependency);
      if (naming === undefined) {
        this.#naming.set(dependency, new Set([dependencies]));
        this.#look(dependency);
      } else naming.add(dependencies);
    }
    return set;
  }

  /**
   * When the last version with this set leaves the cut, what it needed of keys that are not there may
   * still be on its way.
   */
  #leaveCut(dependencies: Dependencies, isReplaced: boolean): void {
    const set = this.#sets.get(dependencies);
    if (set === undefined) return;
    set.inCut -= 1;
    if (set.inCut > 0 || isReplaced) return;
    for (const [dependency, required] of dependencies) {
      if (this.#options.isInCut(dependency)) continue;
      const owed = this.#owed.get(dependency) ?? EMPTY_CLOCK;
      this.#owed.set(dependency, joinClocks(owed, required));
      this.#look(dependency);
    }
  }

  #unlink(dependencies: Dependencies, key: Key): void {
    const set = this.#sets.get(dependencies);
    set?.sharers.delete(key);
    if (set?.sharers.size !== 0) return;
    this.#sets.delete(dependencies);
    this.#bytes -= dependencyBytes(dependencies);
    for (const dependency of dependencies.keys()) {
      const naming = this.#naming.get(dependency);
      naming?.delete(dependencies);
      if (naming?.size !== 0) continue;
      this.#naming.delete(dependency);
      this.#look(dependency);
    }
  }

  #look(key: Key): void {
    if (this.isNamed(key) && !this.#options.isHeld(key)) this.#unheld.add(key);
    else this.#unheld.delete(key);
  }
}

const isSame = (a: readonly Dependencies[], b: readonly Dependencies[]): boolean =>
  a === b || (a.length === b.length && a.every((one, index) => one === b[index]));
