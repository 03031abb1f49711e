/**
 * Delta encoding for the dependencies of a list of writes. A session's writes depend on all its earlier
 * writes, so full dependency maps would grow with the square of their number.
 */
import {
  covers,
  type Dependencies,
  type Key,
  type VectorClock,
  writableMap,
} from '@stormglass/core';

/** The dependencies of one write, relative to the map accumulated from the earlier deltas. */
export interface DependencyDelta {
  /** If true, the accumulated map is discarded and `added` holds all the dependencies. */
  readonly isWhole: boolean;
  /** Accumulated keys on which this write does not depend. They stay for later deltas. */
  readonly without: Key[];
  /** New keys in order, and new clocks of accumulated keys. */
  readonly added: Dependencies;
}

/** Whether both clocks have the same entries in the same order. */
function isUnchanged(clock: VectorClock, previous: VectorClock): boolean {
  if (clock === previous) return true;
  if (clock.size !== previous.size) return false;
  const known = previous.entries();
  for (const [writer, count] of clock) {
    const [knownWriter, knownCount] = known.next().value ?? [];
    if (writer !== knownWriter || count !== knownCount) return false;
  }
  return true;
}

/** The delta of a write whose dependencies are the same as the previous write's. */
const NO_CHANGE: DependencyDelta = { isWhole: false, without: [], added: new Map() };

/** Encodes each dependency map as a delta to the earlier ones. */
export class DependencyDeltaEncoder {
  #accumulated = new Map<Key, VectorClock>();
  #last: Dependencies | undefined;

  next(depends: Dependencies): DependencyDelta {
    if (depends === this.#last) return NO_CHANGE;
    const wasPartial = (this.#last?.size ?? 0) < this.#accumulated.size;
    this.#last = depends;
    const change = this.#changeTo(depends);
    if (change === undefined || change.without.length + change.added.size > depends.size) {
      this.#accumulated = new Map(depends);
      return { isWhole: true, without: [], added: depends };
    }
    // An empty delta means "same as the previous map", but the previous map omitted some keys. Resend one
    // entry so that the delta is not empty.
    if (wasPartial && change.without.length + change.added.size === 0)
      return { isWhole: false, without: [], added: new Map(depends.entries().take(1)) };
    for (const [key, clock] of change.added) this.#accumulated.set(key, clock);
    return { isWhole: false, ...change };
  }

  /** Returns `undefined` if the keys are in a different order, which a delta cannot express. */
  #changeTo(depends: Dependencies): Omit<DependencyDelta, 'isWhole'> | undefined {
    const without: Key[] = [];
    const added = new Map<Key, VectorClock>();
    const entries = depends.entries();
    let entry = entries.next();
    for (const [key, known] of this.#accumulated) {
      if (!entry.done && entry.value[0] === key) {
        const clock = entry.value[1];
        if (!isUnchanged(clock, known)) added.set(key, clock);
        entry = entries.next();
      } else if (depends.has(key)) return undefined;
      else without.push(key);
    }
    for (; !entry.done; entry = entries.next()) added.set(entry.value[0], entry.value[1]);
    return { without, added };
  }
}

/** Decodes the deltas, in order, into full dependency maps. */
export class DependencyDeltaDecoder {
  #accumulated = new Map<Key, VectorClock>();
  #last: Dependencies = this.#accumulated;

  /** An empty delta returns the previous object, so that writes keep sharing their dependencies. */
  next({ isWhole, without, added }: DependencyDelta): Dependencies {
    if (!isWhole && without.length === 0 && added.size === 0) return this.#last;
    this.#last = this.#next({ isWhole, without, added });
    return this.#last;
  }

  #next({ isWhole, without, added }: DependencyDelta): Dependencies {
    this.#accumulated = isWhole ? new Map() : this.#copyFor(added);
    for (const [key, clock] of added) this.#accumulated.set(key, clock);
    if (without.length === 0) return this.#accumulated;
    const depends = new Map(this.#accumulated);
    for (const key of without) depends.delete(key);
    return depends;
  }

  /**
   * Copies the accumulated map. A map that shares its entries with an earlier map is assumed to cover it, so
   * make an independent copy if the delta lowers any clock.
   */
  #copyFor(added: Dependencies): Map<Key, VectorClock> {
    const before = this.#accumulated;
    const isGrowth = added
      .entries()
      .every(([key, clock]) => covers(clock, before.get(key) ?? clock));
    return isGrowth ? writableMap(before, false) : new Map(before);
  }
}
