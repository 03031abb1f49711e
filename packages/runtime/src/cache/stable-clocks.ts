/**
 * The stable clock of each key, as storage reports it: a version that every readable copy covers. A
 * dependency on a stable version can be dropped (docs/internals/protocol.md#caches). Stability is permanent.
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

/** A larger set is pruned only if that halves it, because pruning rebuilds every version that shares it. */
const LARGE_SET = 64;
/** Unneeded clocks are swept only when there are more clocks than this. */
const SWEEP_SIZE_MIN = 1_000;

interface PrunedSet {
  readonly revision: number;
  readonly dependencies: Dependencies;
}

export class StableClocks {
  readonly #clocks = new Map<Key, VectorClock>();
  readonly #pruned = new WeakMap<Dependencies, PrunedSet>();
  /** Grows with each update; invalidates the memoised pruned sets. */
  #revision = 0;
  #sweepSize = SWEEP_SIZE_MIN;

  of(key: Key): VectorClock | undefined {
    return this.#clocks.get(key);
  }

  /** @param isNeeded whether the key is cached, or a cached version depends on it */
  merge(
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
      // The clocks are usually equal. Sharing the object lets reads compare them by identity.
      this.#clocks.set(key, held !== undefined && clocksEqual(held, stable) ? held : stable);
    }
    if (this.#clocks.size <= this.#sweepSize) return;
    for (const key of [...this.#clocks.keys()]) if (!isNeeded(key)) this.#clocks.delete(key);
    this.#sweepSize = SWEEP_SIZE_MIN + 2 * this.#clocks.size;
  }

  /** The set without its stable entries. Memoised, so versions that shared a set share the result. */
  prune(dependencies: Dependencies): Dependencies {
    if (dependencies.size === 0) return dependencies;
    const known = this.#pruned.get(dependencies);
    if (known?.revision === this.#revision) return known.dependencies;
    const before = known?.dependencies ?? dependencies;
    const rest = before === dependencies ? this.#stripped(before) : this.prune(before);
    this.#pruned.set(dependencies, { revision: this.#revision, dependencies: rest });
    return rest;
  }

  #stripped(dependencies: Dependencies): Dependencies {
    const rest = withoutStable(dependencies, (key) => this.#clocks.get(key));
    const isWorthIt = dependencies.size <= LARGE_SET || 2 * rest.size <= dependencies.size;
    return isWorthIt ? rest : dependencies;
  }
}
