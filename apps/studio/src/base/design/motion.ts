/**
 * Durations of scripted animations: zero if the user prefers reduced motion.
 */
export const motionMs = (durationMs: number): number =>
  matchMedia('(prefers-reduced-motion: reduce)').matches ? 0 : durationMs;
