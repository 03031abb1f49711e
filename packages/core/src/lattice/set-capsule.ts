/**
 * The set: JSON texts, joined by union. `distinct-elements.ts` removes duplicates on reading.
 */
import { grownSet, growthOf } from '../collections/set-growth.ts';
import type { SetCapsule } from './capsule.ts';
import { joinMerged } from './merged-metadata.ts';

function joinStates(a: SetCapsule, b: SetCapsule): SetCapsule {
  if (growthOf(b.elements, a.elements) !== undefined) return a;
  if (growthOf(a.elements, b.elements) !== undefined) return { ...a, elements: b.elements };
  const elements = grownSet(a.elements, b.elements);
  return elements === a.elements ? a : { ...a, elements };
}

export const joinSets = (a: SetCapsule, b: SetCapsule): SetCapsule =>
  joinMerged(a, b, joinStates, (state, metadata) => ({ ...state, ...metadata }));
