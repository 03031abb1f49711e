/**
 * Rate-limits failed sign-ins in a sliding window. The limit is global, not per address, because many users
 * may share one address.
 */
export const WRONG_TRIES_MAX = 200;
const WINDOW_MS = 60_000;

/** Times are those of a monotonic clock. */
export class WrongTries {
  readonly #timesMs: number[] = [];

  add(nowMs: number): void {
    this.#timesMs.push(nowMs);
    if (this.#timesMs.length > WRONG_TRIES_MAX) this.#timesMs.shift();
  }

  /** 0 when the next try may be made now. */
  waitSeconds(nowMs: number): number {
    const oldestMs = this.#timesMs.at(-WRONG_TRIES_MAX) ?? -Infinity;
    return Math.max(0, Math.ceil((oldestMs + WINDOW_MS - nowMs) / 1_000));
  }
}
