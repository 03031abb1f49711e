/**
 * The rules of a node's `retry`: which failures it repeats, and after what pause.
 */
import { backOffMs } from '../base/back-off.ts';
import { type Failure, type Result, succeed } from '../base/failure.ts';
import { conditionOf } from './condition.ts';
import type { Retry } from './dag.ts';
import { evaluate } from './expression.ts';
import { FLOW_LIMITS } from './flow-limits.ts';
import { errorOfFailure, isUncaught } from './taken-edges.ts';

/**
 * The fraction by which a pause varies at random, so that runs that failed together do not retry together.
 */
const JITTER = 0.2;

/**
 * Whether a failed call is retried. If `when` cannot be evaluated, it returns an `invalid-condition` failure,
 * which cannot be caught.
 * @param retry the number of the retry that would follow, from 1
 */
export function isRetried(
  { maxRetries, when }: Retry,
  retry: number,
  failure: Failure,
): Result<boolean> {
  if (retry > maxRetries || isUncaught(failure)) return succeed(false);
  const condition = when === undefined ? undefined : conditionOf(when);
  if (condition === undefined || !('expression' in condition)) return succeed(true);
  const holds = evaluate(condition, { error: errorOfFailure(failure) });
  return holds.ok ? succeed(Boolean(holds.value)) : holds;
}

/**
 * @param retry counts from 1
 * @param draw uniform between 0 and 1
 */
export function retryPauseMs({ delayMs }: Retry, retry: number, draw: number): number {
  const { retryDelayDefaultMs, retryDelayMaxMs } = FLOW_LIMITS;
  const meanMs = backOffMs(retry - 1, delayMs ?? retryDelayDefaultMs, retryDelayMaxMs);
  return Math.round(meanMs * (1 + JITTER * (2 * draw - 1)));
}

/** The longest that a call of `callMs` can take with all its retries and their pauses. */
export function longestWithRetriesMs(policy: Retry | undefined, callMs: number): number {
  let totalMs = callMs;
  if (policy === undefined) return totalMs;
  for (let retry = 1; retry <= policy.maxRetries; retry += 1)
    totalMs += retryPauseMs(policy, retry, 1) + callMs;
  return totalMs;
}
