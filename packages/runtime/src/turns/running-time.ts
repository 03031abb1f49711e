/**
 * Running time is a process's time without its standstills (docs/internals/scheduling.md#standstills). The
 * time-outs and timers of functions use it. Leases must not, since other processes go on meanwhile.
 */
import { STANDSTILL_MS_MIN } from '../limits.ts';
import type { Clock } from '../ports/clock.ts';
import type { Ports } from '../ports/ports.ts';
import type { Timers } from '../ports/timers.ts';

export const runningUs = ({ clock, stoodStillUs }: Pick<Ports, 'clock' | 'stoodStillUs'>): number =>
  clock.nowUs() - (stoodStillUs?.() ?? 0);

/** Timers whose delays count running time. */
export function runningTimers<Given extends Pick<Timers, 'after'>>(
  ports: Pick<Ports, 'stoodStillUs'> & {
    readonly timers: Given;
    readonly clock: Pick<Clock, 'nowUs'>;
  },
): Given {
  const { timers, stoodStillUs, clock } = ports;
  if (stoodStillUs === undefined) return timers;
  return {
    ...timers,
    after: (delayMs: number, wake: () => void) => {
      let stoodUs = stoodStillUs();
      const dueUs = clock.nowUs() - stoodUs + delayMs * 1_000;
      const onDue = (): void => {
        const beforeUs = stoodUs;
        stoodUs = stoodStillUs();
        if (stoodUs === beforeUs) wake();
        else cancel = timers.after(Math.max(0, dueUs + stoodUs - clock.nowUs()) / 1_000, onDue);
      };
      let cancel = timers.after(delayMs, onDue);
      return () => cancel();
    },
  };
}

/**
 * Tells standstills from the gaps between its readings. So something must read it often, or say how long the
 * process has run.
 */
export function standstillMeter(
  nowMs: () => number,
  ranMsSinceReading = (): number => 0,
): () => number {
  let readMs = nowMs();
  let totalUs = 0;
  return () => {
    const atMs = nowMs();
    const gapMs = atMs - readMs - ranMsSinceReading();
    readMs = atMs;
    if (gapMs >= STANDSTILL_MS_MIN) totalUs += Math.round(gapMs * 1_000);
    return totalUs;
  };
}
