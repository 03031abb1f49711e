/**
 * Running time is a process's time without its pauses (docs/internals/scheduling.md#process-pauses). The
 * timeouts and timers of functions use it. Leases must not, since other processes continue meanwhile.
 */
import { PROCESS_PAUSE_MS_MIN } from '../limits.ts';
import type { Clock } from '../ports/clock.ts';
import type { Ports } from '../ports/ports.ts';
import type { Timers } from '../ports/timers.ts';

export const runningUs = ({
  clock,
  processPauseUs,
}: Pick<Ports, 'clock' | 'processPauseUs'>): number => clock.nowUs() - (processPauseUs?.() ?? 0);

/** Timers whose delays count running time. */
export function runningTimers<Given extends Pick<Timers, 'after'>>(
  ports: Pick<Ports, 'processPauseUs'> & {
    readonly timers: Given;
    readonly clock: Pick<Clock, 'nowUs'>;
  },
): Given {
  const { timers, processPauseUs, clock } = ports;
  if (processPauseUs === undefined) return timers;
  return {
    ...timers,
    after: (delayMs: number, wake: () => void) => {
      let stoodUs = processPauseUs();
      const dueUs = clock.nowUs() - stoodUs + delayMs * 1_000;
      const onDue = (): void => {
        const beforeUs = stoodUs;
        stoodUs = processPauseUs();
        if (stoodUs === beforeUs) wake();
        else cancel = timers.after(Math.max(0, dueUs + stoodUs - clock.nowUs()) / 1_000, onDue);
      };
      let cancel = timers.after(delayMs, onDue);
      return () => cancel();
    },
  };
}

/**
 * Detects process pauses from the gaps between its readings. The caller must therefore either read it often,
 * or report through `ranMsSinceReading` how long the process has been running.
 */
export function processPauseMeter(
  nowMs: () => number,
  ranMsSinceReading = (): number => 0,
): () => number {
  let readMs = nowMs();
  let totalUs = 0;
  return () => {
    const atMs = nowMs();
    const gapMs = atMs - readMs - ranMsSinceReading();
    readMs = atMs;
    if (gapMs >= PROCESS_PAUSE_MS_MIN) totalUs += Math.round(gapMs * 1_000);
    return totalUs;
  };
}
