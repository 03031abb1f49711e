/**
 * Spins the event loop for a bounded time when a message is likely to arrive soon. Waking a sleeping
 * thread takes about 50 µs on a virtual machine, more than a short invocation computes, and every
 * invocation wakes two threads.
 *
 * A fruitless spin may have occupied the core that the sender needed, so spinning backs off
 * exponentially; each message that arrives in time halves the back-off. With concurrent callers there
 * is no spinning, because they need the cores.
 */
import { availableParallelism } from 'node:os';

const SKIPPED_MAX = 64;
/** How long spinning stays off after concurrent callers were seen. */
const CONTENTION_MS = 10;

export interface BusyWaitDependencies {
  readonly cores: number;
  readonly nowMs: () => number;
  /** Calls back after the event loop has polled for I/O without sleeping. */
  readonly afterTurn: (callback: () => void) => void;
}

const thisThread: BusyWaitDependencies = {
  cores: availableParallelism(),
  nowMs: () => performance.now(),
  afterTurn: (callback) => {
    setImmediate(callback);
  },
};

export class BusyWait {
  readonly #deps: BusyWaitDependencies;
  /** When the current wait ends; 0 if there is none. */
  #untilMs = 0;
  #isSpinning = false;
  #isTurning = false;
  /** Back-off: how many spins to skip after the next fruitless one. */
  #skipNext = 1;
  #toSkip = 0;
  #contendedUntilMs = 0;

  constructor(deps: BusyWaitDependencies = thisThread) {
    this.#deps = deps;
  }

  /** Ends the current wait as successful and begins a new one. */
  start(durationMs: number): void {
    this.stop();
    // On a single core, spinning would keep the sender from running.
    if (this.#deps.cores === 1) return;
    const nowMs = this.#deps.nowMs();
    if (nowMs < this.#contendedUntilMs) return;
    this.#untilMs = nowMs + durationMs;
    this.#isSpinning = this.#toSkip === 0;
    if (!this.#isSpinning) {
      this.#toSkip -= 1;
      return;
    }
    if (this.#isTurning) return;
    this.#isTurning = true;
    this.#deps.afterTurn(this.#turn);
  }

  /** Turns spinning off for a while, because several requests are in flight. */
  noteContention(): void {
    this.stop();
    this.#contendedUntilMs = this.#deps.nowMs() + CONTENTION_MS;
  }

  /** Ends the current wait, because the expected message has arrived. */
  stop(): void {
    if (this.#untilMs === 0) return;
    if (this.#isSpinning) this.#skipNext = Math.max(1, this.#skipNext / 2);
    else if (this.#deps.nowMs() < this.#untilMs) this.#toSkip >>= 1;
    this.#untilMs = 0;
    this.#isSpinning = false;
  }

  readonly #turn = (): void => {
    const hasExpired = this.#isSpinning && this.#deps.nowMs() >= this.#untilMs;
    if (hasExpired) {
      this.#untilMs = 0;
      this.#isSpinning = false;
      this.#toSkip = this.#skipNext;
      this.#skipNext = Math.min(SKIPPED_MAX, this.#skipNext * 2);
    }
    if (this.#isSpinning) this.#deps.afterTurn(this.#turn);
    else this.#isTurning = false;
  };
}
