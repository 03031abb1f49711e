/**
 * The client that writes while clocks are wrong, and afterwards looks what has become of its writes.
 */
import type { ConsistencyLevel } from '@stormglass/core';

export interface ClockStep {
  readonly do: 'outlast-clocks';
  readonly level: ConsistencyLevel;
  /** For how long it writes. */
  readonly durationMs: number;
}

/** Its one node puts `value` into `key`, with a `ttlMs` if it gets one, and reads nothing. */
export const BLIND_PUT = 'blind-put';
/** Longer than any schedule lasts. */
export const LONG_TTL_MS = 10 * 60_000;
export const SHORT_TTL_MS = 1_000;
