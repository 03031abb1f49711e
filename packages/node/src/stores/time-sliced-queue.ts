/**
 * Runs short synchronous tasks in order, and yields to the event loop once the tasks and their callers'
 * continuations have used up a time slice.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';

const TURN_MS = 5;

const SETTLED = Promise.resolve();

export class TimeSlicedQueue {
  #waiting: (() => void)[] = [];
  #isRunning = false;

  /** Runs `work` immediately if the queue is idle. */
  run<T>(work: () => T): Promise<T> {
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    const run = (): void => {
      try {
        resolve(work());
      } catch (error) {
        reject(error);
      }
    };
    this.#waiting.push(run);
    if (!this.#isRunning) void this.#runAll();
    return promise;
  }

  async #runAll(): Promise<void> {
    this.#isRunning = true;
    let beganMs = performance.now();
    while (this.#waiting.length > 0) {
      const tasks = this.#waiting;
      this.#waiting = [];
      for (const run of tasks) {
        run();
        // Let the caller's continuation run first, so that its time counts towards the slice.
        await SETTLED;
        await SETTLED;
        await SETTLED;
        if (performance.now() - beganMs < TURN_MS) continue;
        await nextTurn();
        beganMs = performance.now();
      }
    }
    this.#isRunning = false;
  }
}
