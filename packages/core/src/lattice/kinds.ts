/**
 * A deleted key may take any kind of lattice; its earlier kinds stay as tombstones. The state of a key is
 * thus the product of one lattice per kind, of which at most one has a value.
 */
import { isDeleted, newestTimestamp } from './capsule-view.ts';
import { capsuleKinds, type Capsule, type CapsuleKind } from './capsule.ts';

/** One capsule for each kind that the key has held, the current kind first. */
export function partsOf(capsule: Capsule): readonly Capsule[] {
  const { tombstones, ...alone } = capsule;
  return tombstones === undefined ? [capsule] : [alone, ...tombstones];
}

/** The current or deleted part of the given kind, if the key ever held that kind. */
export function partOf(capsule: Capsule | undefined, kind: CapsuleKind): Capsule | undefined {
  return capsule && partsOf(capsule).find((part) => part.kind === kind);
}

/**
 * The inverse of {@link partsOf}; `undefined` if more than one part has a value. If none has, the key
 * takes the kind that was deleted last.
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
 * Adds the deleted parts of `held` to a new write, so that a replica that missed those deletes can still
 * join it. A put over an existing value is returned unchanged: its context says what it replaces.
 */
export function withTombstonesOf(held: Capsule | undefined, made: Capsule): Capsule {
  if (held === undefined || (held.kind === made.kind && held.tombstones === undefined)) return made;
  if (made.kind === 'register' && !isDeleted(made) && !isDeleted(held)) return made;
  const others = partsOf(held).filter((part) => part.kind !== made.kind && isDeleted(part));
  return capsuleOfParts([made, ...others]) ?? made;
}
