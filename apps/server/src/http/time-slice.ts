/** The longest time between two yields to the event loop. */
const SLICE_MS = 5;

/**
 * The time for which a loop may hold the thread. A loop with `await` needs one too: a promise that is
 * resolved from memory does not let other requests in.
 */
export class TimeSlice {
  #untilMs = performance.now() + SLICE_MS;

  get isOver(): boolean {
    return performance.now() >= this.#untilMs;
  }

  /** Yields to the event loop, and begins the next slice. */
  async renew(): Promise<void> {
    await new Promise((resolve) => setImmediate(resolve));
    this.#untilMs = performance.now() + SLICE_MS;
  }
}
