/** The effect of a write on the store, in the words of the key's kind of lattice. Pure. */
import { coversVersion, type RecordOf } from '@stormglass/contract';
import { EXPIRY_WRITER } from '@stormglass/core';
import { countText } from './format-amount.ts';

type Merge = RecordOf<'storage.merged'>;

const registerWords = {
  new: 'first version',
  dominates: 'newer, replaces what was there',
  dominated: 'older than what is there, nothing changes',
  equal: 'already there',
  concurrent: 'concurrent, joined with what was there',
} as const;

/** An LWW put does not cover the tombstone of an expiry, but is in no conflict with it. */
const followsExpiry = ({ before, incoming }: Merge): boolean =>
  before?.[EXPIRY_WRITER] !== undefined &&
  coversVersion(incoming, { ...before, [EXPIRY_WRITER]: 0 });

/** `added: 100 → 101`, `gains 2 elements`, `concurrent, kept as a sibling` */
export function mergeText(merge: Merge): string {
  const { lattice, relation, siblings, amountBefore, amountAfter } = merge;
  if (relation === 'equal' || relation === 'dominated') return registerWords[relation];
  if (merge.expired === true) return siblings === 0 ? 'expired' : 'expired; other values stay';
  if (siblings === 0) return 'deleted';
  if (relation === 'concurrent' && followsExpiry(merge)) return registerWords.dominates;
  if (leavesSiblings(merge))
    return relation === 'concurrent'
      ? 'concurrent, kept as a sibling'
      : `kept as ${siblings} siblings`;
  if (lattice === undefined || lattice === 'register') return registerWords[relation];
  if (amountAfter === undefined) return lattice === 'counter' ? 'added' : 'merged';
  const gain = amountAfter - (amountBefore ?? 0);
  switch (lattice) {
    case 'counter':
      return `${gain < 0 ? 'subtracted' : 'added'}: ${amountBefore ?? 0} → ${amountAfter}`;
    case 'max':
      if (amountBefore === undefined) return `first maximum: ${amountAfter}`;
      return gain > 0 ? `raised: ${amountBefore} → ${amountAfter}` : `stays at ${amountAfter}`;
    case 'set':
      return gain > 0
        ? `gains ${countText(gain, 'element')}, now ${amountAfter}`
        : 'gains no element';
    case 'map':
      return gain > 0 ? `gains ${countText(gain, 'field')}, now ${amountAfter}` : 'fields merged';
  }
}

/** A stored event may not count the siblings. */
export const leavesSiblings = ({ siblings, relation }: Merge): boolean =>
  siblings === undefined ? relation === 'concurrent' : siblings > 1;

/** Why concurrent merges into a lattice are no conflict. */
export const latticeRules = {
  counter: 'A counter adds up the merges of all writers, so concurrent ones do not conflict.',
  set: 'A set keeps the elements of all merges, so concurrent ones do not conflict.',
  map: 'A map keeps the fields of all merges. For one field the later timestamp wins.',
  max: 'A maximum keeps the largest number of all merges, so concurrent ones do not conflict.',
  register: undefined,
} as const;
