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
const COMPANY_MS = 10;

export interface BusyWaitWorld {
  readonly cores: number;
  readonly nowMs: () => number;
  /** Calls back after the event loop has polled for I/O without sleeping. */
  readonly afterTurn: (callback: () => void) => void;
}

const thisThread: BusyWaitWorld = {
  cores: availableParallelism(),
  nowMs: () => performance.now(),
  afterTurn: (callback) => {
    setImmediate(callback);
  },
};

export class BusyWait {
  readonly #world: BusyWaitWorld;
  /** When the current wait ends; 0 if there is none. */
  #untilMs = 0;
  #isAwake = false;
  #isTurning = false;
  /** Back-off: how many spins to skip after the next fruitless one. */
  #skipNext = 1;
  #toSkip = 0;
  #companyUntilMs = 0;

  constructor(world: BusyWaitWorld = thisThread) {
    this.#world = world;
  }

  /** Ends the current wait as successful and begins a new one. */
  start(durationMs: number): void {
    this.stop();
    // On a single core, spinning would keep the sender from running.
    if (this.#world.cores === 1) return;
    const nowMs = this.#world.nowMs();
    if (nowMs < this.#companyUntilMs) return;
    this.#untilMs = nowMs + durationMs;
    this.#isAwake = this.#toSkip === 0;
    if (!this.#isAwake) {
      this.#toSkip -= 1;
      return;
    }
    if (this.#isTurning) return;
    this.#isTurning = true;
    this.#world.afterTurn(this.#turn);
  }

  /** Turns spinning off for a while, because several requests are in flight. */
  noteCompany(): void {
    this.stop();
    this.#companyUntilMs = this.#world.nowMs() + COMPANY_MS;
  }

  /** Ends the current wait, because the expected message has arrived. */
  stop(): void {
    if (this.#untilMs === 0) return;
    if (this.#isAwake) this.#skipNext = Math.max(1, this.#skipNext / 2);
    else if (this.#world.nowMs() < this.#untilMs) this.#toSkip >>= 1;
    this.#untilMs = 0;
    this.#isAwake = false;
  }

  readonly #turn = (): void => {
    const isInVain = this.#isAwake && this.#world.nowMs() >= this.#untilMs;
    if (isInVain) {
      this.#untilMs = 0;
      this.#isAwake = false;
      this.#toSkip = this.#skipNext;
      this.#skipNext = Math.min(SKIPPED_MAX, this.#skipNext * 2);
    }
    if (this.#isAwake) this.#world.afterTurn(this.#turn);
    else this.#isTurning = false;
  };
}
