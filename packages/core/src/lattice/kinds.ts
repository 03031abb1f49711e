/**
 * A key that was deleted is free for any kind of lattice. What it was before stays beside as a tombstone,
 * so the state of a key is the product of one lattice for each kind, of which one at most has a value.
 */
import { isDeleted, newestTimestamp } from './capsule-view.ts';
import { capsuleKinds, type Capsule, type CapsuleKind } from './capsule.ts';

/** One for each kind that the key has held, this one first. */
export function partsOf(capsule: Capsule): readonly Capsule[] {
  const { tombstones, ...alone } = capsule;
  return tombstones === undefined ? [capsule] : [alone, ...tombstones];
}

/** What the key is, or has been, as a lattice of this kind. */
export function partOf(capsule: Capsule | undefined, kind: CapsuleKind): Capsule | undefined {
  return capsule && partsOf(capsule).find((part) => part.kind === kind);
}

/**
 * The capsule of parts of different kinds; `undefined` where more than one has a value. Where none has,
 * the key is of the kind that was deleted last.
 */
export function capsuleOfParts(parts: readonly Capsule[]): Capsule | undefined {
  const [first, ...others] = parts.toSorted(compareParts);
  if (first === undefined || others.some((part) => !isDeleted(part))) return undefined;
  return others.length === 0 ? first : { ...first, tombstones: others };
}

function compareParts(a: Capsule, b: Capsule): number {
  return (
    Number(isDeleted(a)) - Number(isDeleted(b)) ||
    newestTimestamp(b) - newestTimestamp(a) ||
    capsuleKinds.indexOf(a.kind) - capsuleKinds.indexOf(b.kind)
  );
}

/**
 * What is written to a key comes with what was deleted there, so that whoever still has that takes it. A
 * put beside others says itself what it has seen: `made` itself.
 */
export function withTombstonesOf(held: Capsule | undefined, made: Capsule): Capsule {
  if (held === undefined || (held.kind === made.kind && held.tombstones === undefined)) return made;
  if (made.kind === 'register' && !isDeleted(made) && !isDeleted(held)) return made;
  const others = partsOf(held).filter((part) => part.kind !== made.kind && isDeleted(part));
  return capsuleOfParts([made, ...others]) ?? made;
}
