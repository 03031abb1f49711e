/**
 * How long an accepted run backs off after a platform fault, and when it is given up (ADR 31).
 */
import { backOffMs, type Failure } from '@stormglass/core';
import { LOST_VALIDATIONS_WITH_REQUESTS_MAX } from '@stormglass/runtime';
import type { Retry } from '../protocol/run-record.ts';
import type { Segment } from './run.ts';

const FIRST_PAUSE_MS = 500;
/** Pauses double up to this length, so that a run continues soon after a short outage ends. */
const SHORT_PAUSE_MS_MAX = 10_000;
/** In a long outage a pause is this share of all pauses before it. */
const LONG_PAUSE_SHARE = 1 / 20;
const PAUSE_MS_MAX = 5 * 60_000;
const DAY_MS = 24 * 3_600_000;
/** The age of a run is the sum of its pauses, so neither downtime nor a jump of the clock adds to it. */
const PAUSED_MS_MAX = 7 * DAY_MS;

/** The segment at the start of its next pause. Jitter spreads out the runs that the same fault has hit. */
export function withFault(
  segment: Segment,
  { failure, attempts, lostValidations = segment.retry?.lostValidations }: Omit<Retry, 'atMs'>,
  { nowMs, random }: { readonly nowMs: number; readonly random: () => number },
): Segment {
  const { pauses, pausedMs, retry } = segment;
  const shortMs = backOffMs(pauses, FIRST_PAUSE_MS, SHORT_PAUSE_MS_MAX);
  const wholeMs = Math.min(Math.max(shortMs, pausedMs * LONG_PAUSE_SHARE), PAUSE_MS_MAX);
  const pauseMs = Math.round((wholeMs * (1 + random())) / 2);
  const atMs = Math.floor(nowMs) + pauseMs;
  return {
    ...segment,
    machine: undefined,
    isRepeated: false,
    retry: { failure, attempts: Math.max(attempts, retry?.attempts ?? 0), lostValidations, atMs },
    pauses: pauses + 1,
    pausedMs: pausedMs + pauseMs,
  };
}

export const isGivenUp = ({ pausedMs }: Segment): boolean => pausedMs > PAUSED_MS_MAX;

/** Whether the run has lost too many validations. Each further try could send its requests again. */
export const hasLostTooOften = ({ retry }: Segment): boolean =>
  (retry?.lostValidations ?? 0) >= LOST_VALIDATIONS_WITH_REQUESTS_MAX;

export const givenUp = (last: Failure): Failure => ({
  ...last,
  detail:
    `It was abandoned after ${PAUSED_MS_MAX / DAY_MS} days of faults. The last fault: ` +
    last.detail,
});
