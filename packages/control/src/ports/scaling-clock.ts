/**
 * The clock and CPU measurements that scaling uses. They are a port so that a test can simulate hours.
 */
export interface ScalingClock {
  /** Never goes back. */
  readonly nowMs: () => number;
  /** The CPU time of the server's thread, on which the storage nodes run. */
  readonly cpuMs: () => number;
  readonly cores: () => number;
  /** Calls back when the event loop has handled the input that is ready now. */
  readonly atEndOfTurn: (then: () => void) => void;
  /** Returns a function that cancels the timer. */
  readonly after: (delayMs: number, wake: () => Promise<void>) => () => void;
}
