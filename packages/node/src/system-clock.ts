/**
 * The Clock, Timers and Random ports on the operating system.
 */
import type { Clock } from '@stormglass/runtime';

/** Reads the machine's monotonic clock, in nanoseconds. */
export const monotonicNs = (): bigint => process.hrtime.bigint();

/**
 * Processes on one machine that share `startedAtNs` agree on `nowUs`. If they also share
 * `startedAtWallMs`, they agree on `wallMs` even when the system time is changed.
 */
export function systemClock(startedAtNs: bigint, startedAtWallMs?: number): Clock {
  // `performance.now` reads the same clock without allocating a BigInt, but from a per-process origin.
  // Its first call takes milliseconds, which must not fall between the two readings below.
  performance.now();
  const offsetUs = Number(monotonicNs() - startedAtNs) / 1_000 - performance.now() * 1_000;
  const originMs =
    startedAtWallMs === undefined ? performance.timeOrigin : startedAtWallMs + offsetUs / 1_000;
  return {
    nowUs: () => Math.floor(performance.now() * 1_000 + offsetUs),
    // Fractional, so that two writes in one millisecond are still ordered.
    wallMs: () => originMs + performance.now(),
  };
}
