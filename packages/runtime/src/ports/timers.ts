/**
 * One-shot timers. `wake` runs in a turn of its own, never inside `after`. A delay of 0 continues long
 * work: such wakes keep their order, but may come after timers that are due later.
 */
export type Cancel = () => void;

export interface Timers {
  readonly after: (delayMs: number, wake: () => void) => Cancel;
}
