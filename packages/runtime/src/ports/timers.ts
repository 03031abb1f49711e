/**
 * One-shot timers. `wake` runs in a turn of its own, never inside `after`.
 */
export type Cancel = () => void;

export interface Timers {
  readonly after: (delayMs: number, wake: () => void) => Cancel;
}
