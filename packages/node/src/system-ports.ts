/**
 * The Clock, Timers and Random ports on the operating system.
 */
import { randomFillSync } from 'node:crypto';
import type { Clock, Random, Timers } from '@stormglass/runtime';
import { inLaterTurn } from './turns.ts';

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

/**
 * Makes a reader of the monotonic clock, in milliseconds, which shows the same in all processes of the
 * machine.
 */
export const machineMonotonicMs = (): (() => number) => systemClock(0n, 0).wallMs;

/** Longer delays would wrap around and fire immediately. */
const DELAY_MS_MAX = 2 ** 31 - 1;

export const nodeTimers: Timers = {
  after: (delayMs, wake) => {
    const timer = setTimeout(wake, Math.min(delayMs, DELAY_MS_MAX));
    return () => clearTimeout(timer);
  },
  immediately: (wake) => {
    const immediate = setImmediate(wake);
    return () => clearImmediate(immediate);
  },
  inLaterTurn,
  atTurnEnd: (step) => void setImmediate(step),
};

const DRAWS_AT_A_TIME = 512;
const HIGH_BITS = 2 ** 26;

/**
 * Draws from the system's generator. All draws are independent, so `fork` returns the same stream.
 */
export function systemRandom(): Random {
  const words = new Uint32Array(DRAWS_AT_A_TIME * 2);
  let next = words.length;
  const random: Random = {
    next: () => {
      if (next === words.length) {
        randomFillSync(words);
        next = 0;
      }
      const high = words[next] ?? 0;
      const low = words[next + 1] ?? 0;
      next += 2;
      // 26 + 27 bits fill the 53-bit mantissa.
      return ((high >>> 6) + (low >>> 5) / 2 ** 27) / HIGH_BITS;
    },
    fork: () => random,
  };
  return random;
}
