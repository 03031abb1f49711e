/**
 * A running time (docs/internals/scheduling.md#process-pauses) that does not depend on the machine's speed.
 * In a test cluster the functions share their thread with the server and its clients, whose work would use up
 * their time limits.
 */
import { onTestFinished } from 'vitest';

const TICK_MS = 5;

/**
 * Returns a `processPauseUs` for the current test. Whatever holds a timer up counts as a process pause, so a turn
 * of the event loop takes at most a few milliseconds of running time.
 */
export function steadyRunningTime(): () => number {
  let [tickedMs, lateMs] = [performance.now(), 0];
  const lateMsAt = (nowMs: number): number => lateMs + Math.max(0, nowMs - tickedMs - TICK_MS);
  const timer = setInterval(() => {
    const nowMs = performance.now();
    [tickedMs, lateMs] = [nowMs, lateMsAt(nowMs)];
  }, TICK_MS);
  onTestFinished(() => clearInterval(timer));
  return () => Math.round(lateMsAt(performance.now()) * 1_000);
}
