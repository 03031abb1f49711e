/**
 * Separates an accepted run's working time from its time in the queue and in waits.
 */
import type { AcceptedInvocation } from '../protocol/accepted-records.ts';
import type { Segment } from './run.ts';

/**
 * The run's times at the end of its segment.
 * @param hasCheckpoint the run has one, or is about to, so that its duration includes waits
 */
export function timesAfter(
  { times, waiting, startedAtMs }: AcceptedInvocation,
  segment: Pick<Segment, 'sentAtMs'> | undefined,
  nowMs: number,
  hasCheckpoint: boolean,
): AcceptedInvocation['times'] {
  // A run that is cancelled while it is suspended has no segment in progress.
  if (waiting?.dueMs !== undefined) return times;
  const isFirst = waiting === undefined || waiting.segment === 1;
  const dueAtMs = isFirst ? (waiting?.startAtMs ?? startedAtMs) : waiting.segmentAtMs;
  const sinceDue = (atMs: number): number => Math.max(0, Math.round(atMs - dueAtMs));
  return {
    queuedMs: isFirst ? sinceDue(segment?.sentAtMs ?? nowMs) : times?.queuedMs,
    ...(hasCheckpoint && { workedMs: (times?.workedMs ?? 0) + sinceDue(nowMs) }),
  };
}
