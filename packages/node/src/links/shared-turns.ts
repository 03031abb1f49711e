/**
 * Runs short pieces of work one after another, and lets others use the thread as soon as those, and
 * what their callers did with the results, have taken some milliseconds.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';

/** What a turn may take before others have theirs. */
const TURN_MS = 5;

const SETTLED = Promise.resolve();

interface Piece {
  readonly run: () => void;
}

export class SharedTurns {
  #waiting: Piece[] = [];
  #isRunning = false;

  /** Runs `work` at once when nothing waits. */
  run<T>(work: () => T): Promise<T> {
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    const run = (): void => {
      try {
        resolve(work());
      } catch (error) {
        reject(error);
      }
    };
    this.#waiting.push({ run });
    if (!this.#isRunning) void this.#runAll();
    return promise;
  }

  async #runAll(): Promise<void> {
    this.#isRunning = true;
    let beganMs = performance.now();
    while (this.#waiting.length > 0) {
      const pieces = this.#waiting;
      this.#waiting = [];
      for (const { run } of pieces) {
        run();
        // The caller goes on with the result first, so that its time counts.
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
