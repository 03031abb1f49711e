/**
 * The set: JSON texts, joined by union. `distinct-elements.ts` removes duplicates on reading.
 */
import { grownSet } from '../collections/layered-set.ts';
import type { SetCapsule } from './capsule.ts';
import { joinMerged } from './merged-metadata.ts';

type Elements = SetCapsule['elements'];

const keepsFormerTag = ({ hasFormerTag, elements }: SetCapsule, union: Elements): boolean =>
  hasFormerTag === true && elements.size === union.size;

function joinStates(a: SetCapsule, b: SetCapsule): SetCapsule {
  const elements = grownSet(a.elements, b.elements);
  const hasFormerTag = keepsFormerTag(a, elements) || keepsFormerTag(b, elements);
  if (elements === a.elements && hasFormerTag === (a.hasFormerTag === true)) return a;
  const { hasFormerTag: _, ...rest } = a;
  return hasFormerTag ? { ...rest, elements, hasFormerTag } : { ...rest, elements };
}

export const joinSets = (a: SetCapsule, b: SetCapsule): SetCapsule =>
  joinMerged(a, b, joinStates, (state, metadata) => ({ ...state, ...metadata }));
