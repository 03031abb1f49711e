/**
 * Keeps the verdict from flickering while the server judges a moment late. A green that was withdrawn stays
 * away for a while. It is never held, since a loss may be among the runs that are not judged yet. Pure.
 */
import type { DagTraffic } from '@stormglass/contract';
import { backOffMs } from '@stormglass/core';
import { isAllJudged } from './updates.ts';

/** Judging has to keep up this long after its first lapse, and twice as long after each further one. */
const FIRST_HOLD_MS = 5_000;
const HOLD_MS_MAX = 60_000;
/** More unjudged runs than these seconds have are no delay, but a sample. */
const BACKLOG_SECONDS = 10;

export interface Pace {
  /** Every run is judged, and the verdict is given. */
  readonly isJudged: boolean;
  readonly lapses: number;
  /** Present while the verdict is held back, by the clock of the traffic's seconds. */
  readonly heldUntilMs?: number;
}

/** Some runs will never be judged, and the page says which. */
function hasGaps({ runs, judged, untraced, truncated = 0, series }: DagTraffic): boolean {
  const newest = series.slice(-BACKLOG_SECONDS).reduce((sum, second) => sum + second.runs, 0);
  return untraced + truncated > 0 || runs - judged > newest;
}

export function paceAfter(before: Pace | undefined, traffic: DagTraffic): Pace {
  const { isJudged: wasJudged = false, lapses: earlier = 0, heldUntilMs } = before ?? {};
  const isJudged = traffic.runs > 0 && isAllJudged(traffic);
  const { at = '', runs = 0 } = traffic.series.at(-1) ?? {};
  const nowMs = Date.parse(at);
  const isKeptUp = isJudged && nowMs >= (heldUntilMs ?? 0);
  // Once the traffic pauses, nothing more can fall behind.
  if (runs === 0 || isKeptUp || hasGaps(traffic) || (!wasJudged && heldUntilMs === undefined))
    return { isJudged, lapses: earlier };
  if (isJudged && before !== undefined) return before;
  const lapses = earlier + Number(wasJudged);
  const holdMs = backOffMs(lapses - 1, FIRST_HOLD_MS, HOLD_MS_MAX);
  return { isJudged: false, lapses, heldUntilMs: nowMs + holdMs };
}
