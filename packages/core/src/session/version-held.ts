/**
 * The version of what a cache holds of a key.
 */
import { EMPTY_CLOCK, type VectorClock } from '../clock/vector-clock.ts';
import type { Capsule } from '../lattice/capsule.ts';
import { versionOf } from '../lattice/capsule-view.ts';

/** The version of what a cache holds; absent has the empty one (T7). */
export const versionHeld = (held: Capsule | 'absent'): VectorClock =>
  held === 'absent' ? EMPTY_CLOCK : versionOf(held);

/** `found` for a decision: the version that the cache held, when it held the key at all. */
export const foundIn = (
  held: Capsule | 'absent' | undefined,
): { readonly found?: VectorClock | undefined } =>
  held === undefined ? {} : { found: versionHeld(held) };
