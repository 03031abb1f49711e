/**
 * Monotonic time and wall time.
 */
export interface Clock {
  /** Microseconds since the cluster started; never goes back. For durations and for `at` of events. */
  readonly nowUs: () => number;
  /**
   * Milliseconds since 1970. It never goes back, and follows a forward jump of the clock only once the jump
   * has persisted. Use it for the timestamps of writes and for anything irreversible.
   */
  readonly wallMs: () => number;
  /**
   * How many milliseconds the clock has jumped ahead of `wallMs`, while the jump is still unconfirmed.
   * Otherwise 0.
   */
  readonly jumpedAheadMs?: () => number;
  /**
   * How many milliseconds the controller's clock is ahead of {@link latestMsOf}: negative if it is behind,
   * and `undefined` while the two agree. The controller's clock determines when waits end and delayed runs
   * start.
   */
  readonly controllerAheadMs?: () => number | undefined;
}

/**
 * An upper bound on the current time, in milliseconds since 1970. A time to live that starts now counts from
 * this, so that it is not cut short whether or not a clock jump persists. This value goes back when a jump is
 * reverted.
 */
export const latestMsOf = (clock: Pick<Clock, 'wallMs' | 'jumpedAheadMs'>): number =>
  // Read in this order, so that a jump that is confirmed between the two readings is not counted twice.
  clock.wallMs() + (clock.jumpedAheadMs?.() ?? 0);
