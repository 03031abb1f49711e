/**
 * The public form of a vector clock: an object from writer id to count, with writers sorted.
 */
import * as z from 'zod';
import {
  compareClocks,
  countOf,
  type Ordering,
  setOwn,
  type VectorClock,
  type WriterId,
} from '@stormglass/core';

export const versionVector = z.record(z.string(), z.number());
export type VersionVector = Readonly<Record<string, number>>;

export function toVersionVector(clock: VectorClock): VersionVector {
  if (clock.size < 2) return vectorOf(clock, clock.keys());
  if (clock.size < MEMOIZED_SIZE_MIN) return vectorOf(clock, [...clock.keys()].toSorted());
  const known = vectors.get(clock);
  if (known !== undefined) return known;
  const vector = vectorFromLast(clock) ?? vectorOf(clock, [...clock.keys()].toSorted());
  vectors.set(clock, vector);
  last = { clock, vector };
  return vector;
}

/** A smaller vector is cheaper to build than to memoize. */
const MEMOIZED_SIZE_MIN = 4;
/** Memoized, because many events report the same version. */
const vectors = new WeakMap<VectorClock, VersionVector>();
/** The clock of several writers that was converted last. */
let last: { readonly clock: VectorClock; readonly vector: VersionVector } | undefined;

/**
 * The vector of a clock that has the same writers as the last one, as successive versions of a hot key do;
 * otherwise `undefined`. Copying an object is several times as fast as sorting its names and building it.
 */
function vectorFromLast(clock: VectorClock): VersionVector | undefined {
  if (last?.clock.size !== clock.size) return undefined;
  const changed: WriterId[] = [];
  for (const [writer, count] of clock) {
    const before = last.clock.get(writer);
    if (before === undefined) return undefined;
    if (before !== count) changed.push(writer);
  }
  const vector = { ...last.vector };
  for (const writer of changed) setOwn(vector, writer, countOf(clock, writer));
  return vector;
}

/** @param writers the clock's writers, sorted */
function vectorOf(clock: VectorClock, writers: Iterable<WriterId>): VersionVector {
  const vector: Record<string, number> = {};
  for (const writer of writers) setOwn(vector, writer, countOf(clock, writer));
  return vector;
}

export const versionVectors = z.record(z.string(), versionVector);
/** Key → version vector, as dependencies appear in public. */
export type VersionVectors = Readonly<Record<string, VersionVector>>;

export function toVersionVectors(clocks: ReadonlyMap<string, VectorClock>): VersionVectors {
  if (clocks.size === 0) return {};
  // V8 starts an object without a prototype in dictionary mode, which avoids a hidden class per key.
  const byKey: Record<string, VersionVector> = Object.create(null);
  for (const [key, clock] of clocks) byKey[key] = toVersionVector(clock);
  Object.setPrototypeOf(byKey, Object.prototype);
  return byKey;
}

/** Whether `version` has every write that `required` has. */
export function coversVersion(version: VersionVector, required: VersionVector): boolean {
  for (const writer in required) if ((version[writer] ?? 0) < (required[writer] ?? 0)) return false;
  return true;
}

export function joinVersions(a: VersionVector, b: VersionVector): VersionVector {
  if (coversVersion(a, b)) return a;
  const newer = Object.entries(b).filter(([writer, count]) => count > (a[writer] ?? 0));
  return { ...a, ...Object.fromEntries(newer) };
}

export const fromVersionVector = (version: VersionVector): VectorClock =>
  new Map(Object.entries(version));

/** How `a` stands to `b` in the partial order of vector clocks. */
export const compareVersions = (a: VersionVector, b: VersionVector): Ordering =>
  compareClocks(fromVersionVector(a), fromVersionVector(b));
