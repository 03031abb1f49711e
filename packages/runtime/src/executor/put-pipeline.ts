/**
 * Pipelines the puts of a call that writes very many keys. At the causal levels the first put of a key that
 * the cache does not hold waits for storage; ten thousand such round trips in a row take seconds. So the
 * function goes on at once, the key is prefetched, and the put waits in a queue. Everything else that the
 * call asks waits behind it, so requests still take effect in their order.
 */
import type { Failure } from '@stormglass/core';
import { FETCHES_AT_ONCE_MAX } from '../limits.ts';
import type { Pieces } from '../turns/pieces.ts';

const STEPS_PER_TURN_MAX = 100;

/** Calls `next` when the following step may begin, with the failure of a put that was refused. */
type Step = (next: (failure?: Failure) => void) => void;

export class PutPipeline {
  /** The first refusal of a put that had already been acknowledged to the function. */
  failure: Failure | undefined;
  /** The function has returned, so any refused write now fails the call. */
  hasReturned = false;
  readonly #pieces: Pieces;
  /** A queue of two stacks: `shift` takes linear time on a long array. */
  #added: Step[] = [];
  #reversed: Step[] = [];
  #isStepOpen = false;
  #isRunning = false;

  constructor(pieces: Pieces) {
    this.#pieces = pieces;
  }

  get #length(): number {
    return this.#added.length + this.#reversed.length;
  }

  /** While the pipeline is full a put is acknowledged only when written, which applies back-pressure. */
  get isFull(): boolean {
    return this.#length >= FETCHES_AT_ONCE_MAX;
  }

  get isEmpty(): boolean {
    return !this.#isStepOpen && this.#length === 0;
  }

  add(step: Step): void {
    this.#added.push(step);
    this.#run();
  }

  /** Runs `action` when all puts before it are written; what follows does not wait for it. */
  afterPuts(action: () => void): void {
    if (this.isEmpty) action();
    else {
      this.add((next) => {
        action();
        next();
      });
    }
  }

  /** Drops the queued steps of an ended call. */
  clear(): void {
    this.#added = [];
    this.#reversed = [];
  }

  /** A loop, because most steps end at once and recursion would exhaust the stack. */
  #run(): void {
    if (this.#isRunning) return;
    this.#isRunning = true;
    for (let steps = 0; !this.#isStepOpen && this.#length > 0; steps += 1) {
      if (steps === STEPS_PER_TURN_MAX) {
        this.#pieces.later(() => {
          this.#isRunning = false;
          this.#run();
        });
        return;
      }
      if (this.#reversed.length === 0) this.#reversed = this.#added.splice(0).toReversed();
      this.#isStepOpen = true;
      this.#reversed.pop()?.((failure) => {
        this.failure ??= failure;
        this.#isStepOpen = false;
        this.#run();
      });
    }
    this.#isRunning = false;
  }
}
