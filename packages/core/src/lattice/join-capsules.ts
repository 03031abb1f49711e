/**
 * The join of any two states of one key, and how an incoming version relates to a stored one.
 */
import { assert } from '../base/assert.ts';
import type { Failure } from '../base/failure.ts';
import type { Key } from '../base/ids.ts';
import { compareClocks, joinClocks, type Ordering } from '../clock/vector-clock.ts';
import { rememberVersion, versionOf } from './capsule-view.ts';
import type { Capsule, CapsuleKind, CapsuleOrAbsent, CapsulesByKind } from './capsule.ts';
import { joinCounters } from './counter-capsule.ts';
import { capsuleOfParts, partsOf } from './kinds.ts';
import { joinMaps } from './map-capsule.ts';
import { joinMaxima } from './max-capsule.ts';
import { joinRegisters } from './register-capsule.ts';
import { joinSets } from './set-capsule.ts';

/**
 * The result of joining two kinds of lattice that both have a value. The key is unchanged, and the writer
 * gets a `lattice-mismatch` failure.
 */
export interface LatticeMismatch {
  readonly mismatch: { readonly held: CapsuleKind; readonly offered: CapsuleKind };
}

export const isMismatch = (value: Capsule | LatticeMismatch): value is LatticeMismatch =>
  'mismatch' in value;

/** `a` itself, the same reference, when `b` adds nothing. */
export function joinCapsules(a: Capsule, b: Capsule): Capsule | LatticeMismatch {
  const isOneKind = a.kind === b.kind && a.tombstones === undefined && b.tombstones === undefined;
  return isOneKind ? joinOfKind(a, b) : joinKinds(a, b);
}

/**
 * Joins two copies of a key, with absence as the bottom; `undefined`, no copy at all, counts as absent.
 * If their kinds conflict, `incoming` wins: storage admits a new kind only after the old one is deleted.
 */
export function joinCopies<Incoming extends CapsuleOrAbsent>(
  current: CapsuleOrAbsent | undefined,
  incoming: Incoming,
  join = joinCapsules,
): Capsule | Incoming {
  if (current === undefined || current === 'absent') return incoming;
  if (incoming === 'absent') return current;
  const joined = join(current, incoming);
  return isMismatch(joined) ? incoming : joined;
}

function joinKinds(a: Capsule, b: Capsule): Capsule | LatticeMismatch {
  if (a === b) return a;
  const held = partsOf(a).filter(isWritten);
  const joined = new Map(held.map((part) => [part.kind, part]));
  for (const part of partsOf(b).filter(isWritten)) {
    const known = joined.get(part.kind);
    joined.set(part.kind, known === undefined ? part : joinOfKind(known, part));
  }
  const isKnown =
    held.length === joined.size && held.every((part) => joined.get(part.kind) === part);
  if (isKnown) return a;
  return capsuleOfParts([...joined.values()]) ?? { mismatch: { held: a.kind, offered: b.kind } };
}

/** A part that was never written is the bottom of its lattice, and is dropped. */
const isWritten = (part: Capsule): boolean => versionOf(part).size > 0;

type Join<Kind extends CapsuleKind> = (
  a: CapsulesByKind[Kind],
  b: CapsulesByKind[Kind],
) => CapsulesByKind[Kind];

const joins: { readonly [Kind in CapsuleKind]: Join<Kind> } = {
  register: (a, b) => {
    const joined = joinRegisters(a, b);
    // Joining the two versions is cheaper than recomputing the version from all siblings.
    if (joined !== a && joined !== b && joined.writes.length > 1) {
      rememberVersion(joined, joinClocks(versionOf(a), versionOf(b)));
    }
    return joined;
  },
  counter: joinCounters,
  set: joinSets,
  map: joinMaps,
  max: joinMaxima,
};

const joinFor = <Kind extends CapsuleKind>(kind: Kind): Join<Kind> => joins[kind];

function joinOfKind(a: Capsule, b: Capsule): Capsule {
  assert(a.kind === b.kind, 'only capsules of one kind are joined directly');
  return joinFor(a.kind)(a, b);
}

export type MergeRelation = 'new' | 'dominates' | 'dominated' | 'equal' | 'concurrent';

const RELATION: Readonly<Record<Ordering, MergeRelation>> = {
  same: 'equal',
  after: 'dominated',
  before: 'dominates',
  concurrent: 'concurrent',
};

/**
 * How `incoming` relates to `before`, for `storage.merged`. Only versions are compared, so a repeated
 * write is not new even if it carries dependencies that storage has since dropped.
 */
export function relationOf(before: Capsule | undefined, incoming: Capsule): MergeRelation {
  if (before === undefined) return 'new';
  return RELATION[compareClocks(versionOf(before), versionOf(incoming))];
}

export const mismatchFailure = (
  key: Key,
  { held, offered }: LatticeMismatch['mismatch'],
): Failure => ({
  type: 'lattice-mismatch',
  key,
  detail:
    `The key ${JSON.stringify(key)} holds a ${held}; a ${offered} cannot be joined into it. ` +
    'Delete the key or use another one.',
});
