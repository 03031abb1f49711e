/**
 * Monotonic time and wall time.
 */
export interface Clock {
  /** Microseconds since the cluster started; never goes back. For durations and for `at` of events. */
  readonly nowUs: () => number;
  /**
   * Milliseconds since 1970. It follows a jump of the clock only once that has lasted, and never back. For
   * timestamps of writes, and for what cannot be undone.
   */
  readonly wallMs: () => number;
  /** By how many milliseconds the clock has jumped ahead of `wallMs`, while that has not lasted. Else 0. */
  readonly jumpedAheadMs?: () => number;
  /**
   * By how many milliseconds the controller's clock, by which waits end and delayed runs start, is ahead of
   * {@link latestMsOf}. Negative if it is behind, and `undefined` while the two agree.
   */
  readonly controllerAheadMs?: () => number | undefined;
}

/**
 * The latest time that it may be, in milliseconds since 1970. A life that begins now counts from it, so that
 * it is whole whether a jump lasts or not. It goes back when a jump is reverted.
 */
export const latestMsOf = (clock: Pick<Clock, 'wallMs' | 'jumpedAheadMs'>): number =>
  // In this order, the end of a wait between the two readings does not count the jump twice.
  clock.wallMs() + (clock.jumpedAheadMs?.() ?? 0);
