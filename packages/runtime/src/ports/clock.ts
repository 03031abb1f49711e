/**
 * Monotonic time and wall time.
 */
export interface Clock {
  /** Microseconds since the cluster started; never goes back. For durations and for `at` of events. */
  readonly nowUs: () => number;
  /** Milliseconds since 1970 as this machine believes; may jump. Only for timestamps of writes. */
  readonly wallMs: () => number;
  /**
   * By how many milliseconds the controller's clock, by which waits end and delayed runs start, is ahead of
   * `wallMs`. Negative if it is behind, and `undefined` while the two agree.
   */
  readonly controllerAheadMs?: () => number | undefined;
}
