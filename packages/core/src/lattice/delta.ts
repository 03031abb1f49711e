/**
 * Deltas: capsules that omit what their receiver already has (docs/internals/protocol.md#deltas). A delta
 * contains the merges between its `base` and its clock. Deltas can be joined with each other and with whole
 * values. The result is a whole value once no merges are missing from it.
 */
import { countOf, EMPTY_CLOCK, type VectorClock } from '../clock/vector-clock.ts';
import { entriesBeyond } from '../collections/layered-map.ts';
import { elementsBeyond } from '../collections/layered-set.ts';
import type { Capsule, CapsuleOrAbsent, MergedCapsule } from './capsule.ts';
import { partOf, partsOf } from './kinds.ts';
import { baseOfJoin } from './merged-metadata.ts';

type Delta = MergedCapsule & { readonly base: VectorClock };

const isDeltaPart = (part: Capsule): part is Delta =>
  part.kind !== 'register' && part.base !== undefined;

/** An earlier kind of the key can be a delta too: a session may merge, delete and write another kind. */
const isDelta = (capsule: Capsule): boolean =>
  isDeltaPart(capsule) || capsule.tombstones?.some(isDeltaPart) === true;

function mergedPartOf(
  held: CapsuleOrAbsent | undefined,
  { kind }: Delta,
): MergedCapsule | undefined {
  const part = held === 'absent' ? undefined : partOf(held, kind);
  return part?.kind === 'register' ? undefined : part;
}

/**
 * Whether `incoming` is a delta whose base is not covered by the whole value `held`. The clock of their join
 * would count merges that the join does not contain, so it must not be served or saved. The receiver needs
 * the whole value instead.
 */
export function lacksBase(held: CapsuleOrAbsent | undefined, incoming: Capsule): boolean {
  if (!isDelta(incoming)) return false;
  return partsOf(incoming)
    .filter(isDeltaPart)
    .some((delta) => {
      const part = mergedPartOf(held, delta);
      return part === undefined || baseOfJoin(part, delta) !== undefined;
    });
}

/**
 * The delta from a whole set or map to a later version, with the later version's metadata. If both versions
 * are equal, the delta is empty, and serves only to check that its receiver is up to date.
 * @returns `undefined` for other kinds, which are small, and if a delete lies between the versions
 */
export function deltaSince(
  before: CapsuleOrAbsent | undefined,
  after: Capsule,
): Capsule | undefined {
  if (before === undefined || before === 'absent') return undefined;
  if (before.kind === 'set' && after.kind === 'set' && before.epoch === after.epoch)
    return {
      ...after,
      base: before.clock,
      elements: elementsBeyond(before.elements, after.elements),
    };
  if (before.kind === 'map' && after.kind === 'map' && before.epoch === after.epoch)
    return { ...after, base: before.clock, fields: entriesBeyond(before.fields, after.fields) };
  return undefined;
}

function withEachDelta(capsule: Capsule, change: (delta: Delta) => Capsule): Capsule {
  if (!isDelta(capsule)) return capsule;
  const changePart = (part: Capsule): Capsule => (isDeltaPart(part) ? change(part) : part);
  const changed = changePart(capsule);
  const tombstones = capsule.tombstones?.map(changePart);
  return tombstones === undefined ? changed : { ...changed, tombstones };
}

/** Marks a delta as a whole value. Use this only if the receiver has every merge that exists. */
export const withoutBase = (capsule: Capsule): Capsule =>
  withEachDelta(capsule, ({ base: _base, ...whole }) => whole);

/**
 * Makes the join of `held` and a delta safe to serve even though `held` lacks the delta's base. For each
 * writer in the base, the clock is lowered to the count in `held`, so that it does not claim missing merges.
 */
export const withoutGaps = (joined: Capsule, held: CapsuleOrAbsent): Capsule =>
  withEachDelta(joined, (delta) => {
    const { base, ...whole } = delta;
    const counted = mergedPartOf(held, delta)?.clock ?? EMPTY_CLOCK;
    const clock = new Map(delta.clock);
    // Keep entries of 0, because a collection with an empty clock would count as never written.
    for (const writer of base.keys()) clock.set(writer, countOf(counted, writer));
    return { ...whole, clock };
  });
