/** How many cases a property test of the editor tries. */
import { inject } from 'vitest';

/** A bug that shows in one case of a thousand is missed by this many cases once in twenty times. */
const SOAK_CASES = 3_000;

/** `usual` keeps the other suites quick. */
export const cases = (usual: number): number => (inject('suite') === 'soak' ? SOAK_CASES : usual);
