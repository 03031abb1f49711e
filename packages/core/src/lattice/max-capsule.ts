/**
 * The maximum of the numbers merged into it.
 */
import type { MaxCapsule } from './capsule.ts';
import { joinMerged } from './merged-metadata.ts';

function joinStates(a: MaxCapsule, b: MaxCapsule): MaxCapsule {
  if (b.max === undefined || (a.max !== undefined && a.max >= b.max)) return a;
  return { ...a, max: b.max };
}

export const joinMaxima = (a: MaxCapsule, b: MaxCapsule): MaxCapsule =>
  joinMerged(a, b, joinStates, (state, metadata) => ({ ...state, ...metadata }));
