/**
 * Throttles an action to once per interval: immediately if the interval has passed, otherwise at its end.
 */

/** A monotonic clock and timers, replaceable in tests. */
export interface Timers {
  readonly nowMs: () => number;
  readonly after: (delayMs: number, wake: () => void) => void;
}

export const pageTimers: Timers = {
  nowMs: () => performance.now(),
  after: (delayMs, wake) => {
    setTimeout(wake, delayMs);
  },
};

export function throttle(
  intervalMs: number,
  action: () => void,
  deps: Timers = pageTimers,
): () => void {
  let lastMs = Number.NEGATIVE_INFINITY;
  let isWaiting = false;
  const fire = () => {
    isWaiting = false;
    lastMs = deps.nowMs();
    action();
  };
  return () => {
    if (isWaiting) return;
    const restMs = lastMs + intervalMs - deps.nowMs();
    if (restMs <= 0) {
      fire();
    } else {
      isWaiting = true;
      deps.after(restMs, fire);
    }
  };
}
