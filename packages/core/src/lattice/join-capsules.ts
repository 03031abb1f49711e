/**
 * The join of any two capsules of one key, their order, and what an incoming capsule meant to a replica.
 */
import type { Failure } from '../base/failure.ts';
import type { Key } from '../base/ids.ts';
import { compareClocks, joinClocks, type Ordering } from '../clock/vector-clock.ts';
import { rememberVersion, versionOf } from './capsule-view.ts';
import type { Capsule, CapsuleKind, CapsuleOrAbsent } from './capsule.ts';
import { joinCounters } from './counter-capsule.ts';
import { capsuleOfParts, partsOf } from './kinds.ts';
import { joinMaps } from './map-capsule.ts';
import { joinMaxima } from './max-capsule.ts';
import { joinRegisters } from './register-capsule.ts';
import { joinSets } from './set-capsule.ts';

/**
 * The key holds one kind of lattice, the offered value is of another, and neither has seen the other
 * deleted; nothing was changed (`lattice-mismatch`).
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

/** Nothing was ever written to the bottom of a lattice, and so there is nothing to keep of it. */
const isWritten = (part: Capsule): boolean => versionOf(part).size > 0;

function joinOfKind(a: Capsule, b: Capsule): Capsule {
  if (a.kind === 'register' && b.kind === 'register') {
    const joined = joinRegisters(a, b);
    // Of many siblings it is known from the versions of both, without a look at each.
    if (joined !== a && joined !== b && joined.writes.length > 1) {
      rememberVersion(joined, joinClocks(versionOf(a), versionOf(b)));
    }
    return joined;
  }
  if (a.kind === 'counter' && b.kind === 'counter') return joinCounters(a, b);
  if (a.kind === 'set' && b.kind === 'set') return joinSets(a, b);
  if (a.kind === 'map' && b.kind === 'map') return joinMaps(a, b);
  if (a.kind === 'max' && b.kind === 'max') return joinMaxima(a, b);
  throw new Error(`A ${a.kind} and a ${b.kind} are of two kinds`);
}

export type MergeRelation = 'new' | 'dominates' | 'dominated' | 'equal' | 'concurrent';

const RELATION: Readonly<Record<Ordering, MergeRelation>> = {
  same: 'equal',
  after: 'dominated',
  before: 'dominates',
  concurrent: 'concurrent',
};

/**
 * What `incoming` was to `before`, for `storage.merged`, by their versions: a write that arrives
 * once more, with dependencies that were forgotten meanwhile, is nothing new.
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
