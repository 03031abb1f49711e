/**
 * One-shot timers. `wake` runs in its own event-loop turn, never inside the call that sets the timer.
 */
export type Cancel = () => void;

export interface Timers {
  readonly after: (delayMs: number, wake: () => void) => Cancel;
  /**
   * Like `after(0, wake)`, without the millisecond that a real timer waits at least. Absent where time is
   * simulated.
   */
  readonly immediately?: (wake: () => void) => Cancel;
  /**
   * Continues long-running work in a later event-loop turn. Such steps keep their order, but requests and
   * timers may run between them.
   */
  readonly inLaterTurn: (step: () => void) => void;
  /** Runs `step` in this event-loop turn, after the messages that are ready to be handled. */
  readonly atTurnEnd: (step: () => void) => void;
}
