/**
 * Runs an action at most once in an interval. After a pause it runs in the next turn.
 */
export class Throttle {
  readonly #intervalMs: number;
  readonly #action: () => void;
  #ranAtMs = -Infinity;
  #timer: NodeJS.Timeout | undefined;

  constructor(intervalMs: number, action: () => void) {
    this.#intervalMs = intervalMs;
    this.#action = action;
  }

  request(): void {
    const delayMs = Math.max(0, Math.ceil(this.#ranAtMs + this.#intervalMs - performance.now()));
    this.#timer ??= setTimeout(() => this.runNow(), delayMs).unref();
  }

  runNow(): void {
    this.cancel();
    this.#ranAtMs = performance.now();
    this.#action();
  }

  cancel(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }
}
