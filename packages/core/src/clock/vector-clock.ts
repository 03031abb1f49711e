/**
 * Vector clocks: writer → count, where a missing writer counts 0 (T1). A clock is a `Map`, not an object,
 * so that a writer named `__proto__` does not disappear.
 */
import type { WriterId } from '../base/ids.ts';
import { copyOfMap } from '../collections/grown-map.ts';
import { compareTexts } from '../text/text-order.ts';

export type VectorClock = ReadonlyMap<WriterId, number>;
export type Ordering = 'before' | 'same' | 'after' | 'concurrent';

export const EMPTY_CLOCK: VectorClock = new Map();

/** The clock of these entries; a repeated writer keeps its largest count, zeros are dropped. */
export function clockOf(entries: Iterable<readonly [WriterId, number]>): VectorClock {
  const clock = new Map<WriterId, number>();
  for (const [writer, count] of entries) {
    if (count > (clock.get(writer) ?? 0)) clock.set(writer, count);
  }
  return clock;
}

export const countOf = (clock: VectorClock, writer: WriterId): number => clock.get(writer) ?? 0;

/** Whether `clock` has seen everything in `required`: required ≤ clock. */
export function covers(clock: VectorClock, required: VectorClock): boolean {
  if (clock === required || required.size === 0) return true;
  for (const [writer, count] of required) {
    if (countOf(clock, writer) < count) return false;
  }
  return true;
}

export function compareClocks(a: VectorClock, b: VectorClock): Ordering {
  const aCoversB = covers(a, b);
  const bCoversA = covers(b, a);
  if (aCoversB) return bCoversA ? 'same' : 'after';
  return bCoversA ? 'before' : 'concurrent';
}

export function clocksEqual(a: VectorClock, b: VectorClock): boolean {
  if (a === b) return true;
  let common = 0;
  for (const [writer, count] of a) {
    const other = b.get(writer);
    if ((other ?? 0) !== count) return false;
    if (other !== undefined) common += 1;
  }
  return common === b.size || covers(a, b);
}

/** The pointwise maximum; `a` itself when `b` adds nothing. */
export function joinClocks(a: VectorClock, b: VectorClock): VectorClock {
  if (covers(a, b)) return a;
  if (a.size === 0) return b;
  const joined = copyOfMap(a);
  for (const [writer, count] of b) {
    if (count > countOf(a, writer)) joined.set(writer, count);
  }
  return joined;
}

/** The pointwise maximum of all clocks, in one pass over their entries. */
export function joinAllClocks(clocks: readonly VectorClock[]): VectorClock {
  const first = clocks[0] ?? EMPTY_CLOCK;
  let joined: Map<WriterId, number> | undefined;
  for (let index = 1; index < clocks.length; index += 1) {
    for (const [writer, count] of clocks[index] ?? EMPTY_CLOCK) {
      if (count <= countOf(joined ?? first, writer)) continue;
      joined ??= copyOfMap(first);
      joined.set(writer, count);
    }
  }
  return joined ?? first;
}

/** Joins `other` into `clock` in place. `clock` must not be shared. */
export function growClock(clock: Map<WriterId, number>, other: VectorClock): void {
  for (const [writer, count] of other) {
    if (count > countOf(clock, writer)) clock.set(writer, count);
  }
}

/** A copy of `clock` with the writer's entry set to `count`, which must be larger than before. */
export const withCount = (clock: VectorClock, writer: WriterId, count: number): VectorClock =>
  copyOfMap(clock).set(writer, count);

/** The pointwise minimum: what both have seen. `a` itself when `b` covers it. */
export function meetClocks(a: VectorClock, b: VectorClock): VectorClock {
  if (covers(b, a)) return a;
  const met = new Map<WriterId, number>();
  for (const [writer, count] of a) {
    const both = Math.min(count, countOf(b, writer));
    if (both > 0) met.set(writer, both);
  }
  return met;
}

/** The most writers that a formatted clock lists. A hot key can have thousands. */
const WRITERS_SHOWN_MAX = 8;

/**
 * Formats raw ids and counts, as in `{w1.1:3,w2.1:1}`, for tests. Text for users comes from `versionText`.
 */
export function formatClock(clock: VectorClock): string {
  const parts = [...clock]
    .filter(([, count]) => count > 0)
    .toSorted(([a], [b]) => compareTexts(a, b))
    .map(([writer, count]) => `${writer}:${count}`);
  const rest = parts.length - WRITERS_SHOWN_MAX;
  if (rest > 0) parts.splice(WRITERS_SHOWN_MAX, rest, `and ${rest} more`);
  return `{${parts.join(',')}}`;
}

/** A cache's counts begin at its incarnation times this constant, and continue from any larger count seen. */
export const COUNTS_PER_INCARNATION = 1_000_000;
