/**
 * Measures the pauses of the server's process (docs/internals/scheduling.md#process-pauses). A blocked main
 * thread counts too, since no function runs on it.
 */
import { runningTimers, processPauseMeter, type Timers } from '@stormglass/runtime';
import { monotonicNs, nodeTimers, systemClock } from '../system-ports.ts';

const READ_MS = 100;

let meter: (() => number) | undefined;
let tick = { dueMs: Infinity, delayedMs: 0 };

/** 0 until {@link watchProcessPauses} is called. */
export const processPauseUs = (): number => meter?.() ?? 0;

/**
 * By how much the readings have come late so far. A throttled process has many delays and no process pause.
 */
export const delayedMs = (): number => tick.delayedMs + Math.max(0, performance.now() - tick.dueMs);

/** For the timeouts of what the server does for a function. */
export const nodeRunningTimers: Timers = runningTimers({
  clock: systemClock(monotonicNs()),
  timers: nodeTimers,
  processPauseUs,
});

/** Call once in a process. */
export function watchProcessPauses(): void {
  meter = processPauseMeter(() => performance.now());
  setInterval(() => {
    processPauseUs();
    tick = { delayedMs: delayedMs(), dueMs: performance.now() + READ_MS };
  }, READ_MS).unref();
}
