/**
 * The version of what a cache holds of a key.
 */
import type { VectorClock } from '../clock/vector-clock.ts';
import { versionOf } from '../lattice/capsule-view.ts';
import type { CapsuleOrAbsent } from '../lattice/capsule.ts';

/** `found` for a decision: the version that the cache held, when it held the key at all. */
export const foundIn = (
  held: CapsuleOrAbsent | undefined,
): { readonly found?: VectorClock | undefined } =>
  held === undefined ? {} : { found: versionOf(held) };
