/**
 * One-shot timers. `wake` runs in a turn of its own, never inside the call that sets it.
 */
export type Cancel = () => void;

export interface Timers {
  readonly after: (delayMs: number, wake: () => void) => Cancel;
  /** Continues long work. Such steps keep their order, but requests and timers may come in between. */
  readonly inLaterTurn: (step: () => void) => void;
  /** Runs `step` without a delay, but after the messages that are ready to be handled in this turn. */
  readonly atTurnEnd: (step: () => void) => void;
}
