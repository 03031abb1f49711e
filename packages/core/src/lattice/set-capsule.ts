/**
 * The set: JSON texts, joined by union. `distinct-elements.ts` removes duplicates on reading.
 */
import type { SetCapsule } from './capsule.ts';
import { joinMerged } from './merged-metadata.ts';

function joinStates(a: SetCapsule, b: SetCapsule): SetCapsule {
  if (b.elements.isSubsetOf(a.elements)) return a;
  return { ...a, elements: a.elements.union(b.elements) };
}

export const joinSets = (a: SetCapsule, b: SetCapsule): SetCapsule =>
  joinMerged(a, b, joinStates, (state, metadata) => ({ ...state, ...metadata }));
