/**
 * The rules of the pool under a steady load, beyond those of `runPool`.
 */
import { isShort, type SteadyLoad } from './pool-workload.ts';
import type { PoolRun } from './run-pool.ts';

/** How long the pool keeps a size that it has needed. */
const HOLD_MS = 15_000;
/** A short call's own waiting, a few time slices of others, and one start of a worker. */
const SHORT_CALL_MS_MAX = 1_200;

/** One sentence for each broken rule. */
export function brokenSteadyRules(load: SteadyLoad, { changes, answers }: PoolRun): string[] {
  const { settings, callers, pauseMs } = load;
  const broken: string[] = [];
  for (const [index, { kind, atMs }] of changes.entries()) {
    const before = changes[index - 1];
    if (before === undefined || before.kind === kind) continue;
    // Callers that pause overlap more at some times than at others, so the pool may grow again.
    const isFlapping = kind === 'add' ? pauseMs === 0 : atMs - before.atMs < HOLD_MS;
    if (isFlapping)
      broken.push(`It flapped: ${before.kind} at ${before.atMs} ms, ${kind} at ${atMs} ms`);
  }
  const usual = settings.workers.length;
  const peak = Math.max(usual, ...changes.map(({ size }) => size));
  const needed = Math.max(usual, Math.min(callers + 1, settings.workersMax));
  // A short call that waits for the first new worker asks for one more.
  if (peak > needed + 1 || (peak < needed && pauseMs === 0)) {
    broken.push(`${callers} callers got ${peak} workers, not ${needed}`);
  }
  for (const [invocation, { durationMs, failure }] of answers) {
    if (isShort(invocation) && durationMs > SHORT_CALL_MS_MAX) {
      broken.push(`${invocation} took ${durationMs} ms`);
    } else if (failure !== undefined && callers < settings.workersMax) {
      broken.push(`${invocation} got ${failure}`);
    }
  }
  return broken;
}
