/**
 * Keeps a busy machine from refusing a module as too slow. V8 ends a load by the clock, so one that has
 * waited long for a core runs again with a longer limit.
 */
import type { LoadOutcome } from './check-load.ts';

/** A load may lose this share of its limit to other processes, and still count as too slow. */
const LOST_SHARE_MAX = 1 / 2;
/** How many times its limit the second load may take. */
const STRETCH_MAX = 6;

const TOO_BUSY: LoadOutcome = {
  status: 'failed',
  failure: {
    type: 'overloaded',
    detail: 'The server is too busy to load the function. Try again.',
  },
};

/** The time for which this thread has had work, and no core. */
function starvedMs(): number {
  const { user, system } = process.threadCpuUsage();
  return performance.eventLoopUtilization().active - (user + system) / 1_000;
}

export async function loadDespiteDelays(
  limitMs: number,
  load: (limitMs: number) => Promise<LoadOutcome>,
  lostMsSoFar = starvedMs,
): Promise<LoadOutcome> {
  /** `hadMs` is the time that the load could use. */
  const measured = async (forMs: number) => {
    const beforeMs = lostMsSoFar();
    const outcome = await load(forMs);
    const hadMs = forMs - (lostMsSoFar() - beforeMs);
    const isTimedOut = outcome.status === 'failed' && outcome.failure.type === 'timeout';
    return {
      outcome,
      hadMs,
      isTimedOut,
      isStarved: isTimedOut && hadMs < limitMs * LOST_SHARE_MAX,
    };
  };
  const first = await measured(limitMs);
  if (!first.isStarved) return first.outcome;
  const stretch = Math.min(STRETCH_MAX, limitMs / Math.max(1, first.hadMs));
  const second = await measured(Math.round(limitMs * stretch));
  if (second.isStarved) return TOO_BUSY;
  // The first failure names the function's own limit.
  return second.isTimedOut ? first.outcome : second.outcome;
}
