/**
 * Stops every clock and timer of this thread, so that no rule that goes by the time depends on the machine.
 */
import { mock } from 'node:test';

const START_MS = Date.UTC(2030, 0, 1);

/** Call this before the product is imported. Returns the only way to move the time on. */
export function stopTime(): (durationMs: number) => void {
  mock.timers.enable({ apis: ['setTimeout', 'setInterval', 'Date'], now: START_MS });
  Object.defineProperty(performance, 'timeOrigin', { value: START_MS });
  performance.now = () => Date.now() - START_MS + 1;
  process.hrtime.bigint = () => BigInt(performance.now()) * 1_000_000n;
  process.threadCpuUsage = () => ({ user: 0, system: 0 });
  return (durationMs) => mock.timers.tick(durationMs);
}
