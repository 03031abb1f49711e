/**
 * What every place covers where a key can be read, as storage has told, and what is left of dependencies
 * then (protocols.md 2.8). It only grows: what was stable once is stable for good.
 */
import {
  clocksEqual,
  type Dependencies,
  EMPTY_CLOCK,
  joinClocks,
  type Key,
  type VectorClock,
  withoutStable,
} from '@stormglass/core';

/** A larger set shrinks only by half or more: each change makes all versions that share it anew. */
const LARGE_SET = 64;
/** Clocks that are kept before it is looked which of them are still needed. */
const KEPT_MIN = 1_000;

interface Rest {
  readonly revision: number;
  readonly dependencies: Dependencies;
}

export class StableClocks {
  readonly #clocks = new Map<Key, VectorClock>();
  readonly #rests = new WeakMap<Dependencies, Rest>();
  /** Counts what has been learnt. */
  #revision = 0;
  #keptMax = KEPT_MIN;

  of(key: Key): VectorClock | undefined {
    return this.#clocks.get(key);
  }

  /** @param isNeeded whether the key is held, or something that is held depends on it */
  learn(
    clocks: ReadonlyMap<Key, VectorClock>,
    isNeeded: (key: Key) => boolean,
    heldVersionOf: (key: Key) => VectorClock | undefined,
  ): void {
    if (clocks.size === 0) return;
    this.#revision += 1;
    for (const [key, clock] of clocks) {
      if (!isNeeded(key)) continue;
      const stable = joinClocks(this.#clocks.get(key) ?? EMPTY_CLOCK, clock);
      const held = heldVersionOf(key);
      // Mostly they are equal; as one object, every read compares them by identity.
      this.#clocks.set(key, held !== undefined && clocksEqual(held, stable) ? held : stable);
    }
    if (this.#clocks.size <= this.#keptMax) return;
    for (const key of [...this.#clocks.keys()]) if (!isNeeded(key)) this.#clocks.delete(key);
    this.#keptMax = KEPT_MIN + 2 * this.#clocks.size;
  }

  /** Without what nobody can miss any more. Of one set it is one set, whoever asks. */
  restOf(dependencies: Dependencies): Dependencies {
    if (dependencies.size === 0) return dependencies;
    const known = this.#rests.get(dependencies);
    if (known?.revision === this.#revision) return known.dependencies;
    const before = known?.dependencies ?? dependencies;
    const rest = before === dependencies ? this.#stripped(before) : this.restOf(before);
    this.#rests.set(dependencies, { revision: this.#revision, dependencies: rest });
    return rest;
  }

  #stripped(dependencies: Dependencies): Dependencies {
    const rest = withoutStable(dependencies, (key) => this.#clocks.get(key));
    const isWorthIt = dependencies.size <= LARGE_SET || 2 * rest.size <= dependencies.size;
    return isWorthIt ? rest : dependencies;
  }
}
