/**
 * Durations of scripted animations: zero if the user prefers reduced motion.
 */
const reduced = matchMedia('(prefers-reduced-motion: reduce)');

export const motionMs = (durationMs: number): number => (reduced.matches ? 0 : durationMs);
