/**
 * The time as scaling sees it, so that a test can play hours.
 */
export interface ScalingClock {
  /** Never goes back. */
  readonly nowMs: () => number;
  /** The CPU time of the server's thread, on which the storage nodes run. */
  readonly cpuMs: () => number;
  /** Calls back when the event loop has handled the input that is ready now. */
  readonly atEndOfTurn: (then: () => void) => void;
  /** Returns a function that cancels the timer. */
  readonly after: (delayMs: number, wake: () => Promise<void>) => () => void;
}

export const systemScalingClock: ScalingClock = {
  nowMs: () => performance.now(),
  cpuMs: () => {
    const { user, system } = process.threadCpuUsage();
    return (user + system) / 1_000;
  },
  atEndOfTurn: (then) => void setImmediate(then),
  after: (delayMs, wake) => {
    const timer = setTimeout(() => void wake(), delayMs).unref();
    return () => clearTimeout(timer);
  },
};
