/**
 * Remembers when the recent versions of each key were current, so that a read-only run can be validated at an
 * instant in the past (docs/internals/commits.md#read-only-runs). It keeps clocks and times, and no values.
 *
 * A period ends when the write that replaces the version is prepared, and the next begins when that write is
 * joined. A commit's place in the serial order lies between the two, so a period is never too long.
 */
import { clocksEqual, type Key, must, type VectorClock } from '@stormglass/core';

/** Times on this node's clock. The period is empty unless `fromUs` is less than `untilUs`. */
export interface Period {
  readonly fromUs: number;
  readonly untilUs: number;
}

export const NEVER: Period = { fromUs: -Infinity, untilUs: -Infinity };

export interface Change {
  readonly before: VectorClock;
  /** The earliest time at which `before` may have stopped being current. */
  readonly endedUs: number;
  /** The time from which the next version was certainly current. */
  readonly joinedUs: number;
}

/** The number of changes in one generation. Two generations are kept. */
const CHANGES_MAX = 10_000;
/** A change whose clock has more entries counts as several, which bounds the memory of a generation. */
const ENTRIES_PER_CHANGE = 10;
const NO_CHANGES: readonly Change[] = [];

export class VersionPeriods {
  #newer = new Map<Key, Change[]>();
  #older = new Map<Key, Change[]>();
  #count = 0;
  #newerSinceUs: number;
  /** Every change since this time is known. */
  #knownSinceUs: number;

  constructor(nowUs: number) {
    this.#newerSinceUs = nowUs;
    this.#knownSinceUs = nowUs;
  }

  add(key: Key, change: Change): void {
    const changes = this.#newer.get(key);
    if (changes === undefined) this.#newer.set(key, [change]);
    else changes.push(change);
    this.#count += Math.max(1, change.before.size / ENTRIES_PER_CHANGE);
    if (this.#count < CHANGES_MAX) return;
    [this.#older, this.#newer, this.#count] = [this.#newer, new Map(), 0];
    [this.#knownSinceUs, this.#newerSinceUs] = [this.#newerSinceUs, change.joinedUs];
  }

  /** The latest time at which the key's newest version can have become current. */
  changedUs(key: Key): number {
    return (this.#newer.get(key) ?? this.#older.get(key))?.at(-1)?.joinedUs ?? this.#knownSinceUs;
  }

  /**
   * The changes that led from one version of a key to a later one: their number, and the earliest time at
   * which one can have taken effect. If they are forgotten, that time is `-Infinity`.
   */
  since(
    key: Key,
    version: VectorClock,
    later: VectorClock,
  ): { readonly endedUs: number; readonly changes: number } {
    let [endedUs, count] = [Infinity, 0];
    for (const generation of [this.#newer, this.#older]) {
      const changes = generation.get(key) ?? NO_CHANGES;
      for (let at = changes.length - 1; at >= 0; at -= 1) {
        const change = must(changes[at], 'the index is in the list');
        if (clocksEqual(change.before, later)) [endedUs, count] = [Infinity, 0];
        else [endedUs, count] = [Math.min(endedUs, change.endedUs), count + 1];
        if (clocksEqual(change.before, version)) return { endedUs, changes: count };
      }
    }
    return { endedUs: -Infinity, changes: Infinity };
  }

  /** The period of a version that has been replaced. It is empty if the version is forgotten. */
  of(key: Key, version: VectorClock): Period {
    let untilUs: number | undefined;
    for (const generation of [this.#newer, this.#older]) {
      const changes = generation.get(key) ?? NO_CHANGES;
      for (let at = changes.length - 1; at >= 0; at -= 1) {
        const { before, endedUs, joinedUs } = must(changes[at], 'the index is in the list');
        if (untilUs !== undefined) return { fromUs: joinedUs, untilUs };
        if (clocksEqual(before, version)) untilUs = endedUs;
      }
    }
    return untilUs === undefined ? NEVER : { fromUs: this.#knownSinceUs, untilUs };
  }
}
