/**
 * Pipelines the puts of a call that writes very many keys. At the causal levels the first put of a key that
 * the cache does not hold waits for storage; ten thousand such round trips in a row take seconds. So the
 * function continues immediately, the key is prefetched, and the put waits in a queue. Everything else that
 * the call asks waits behind it, so requests still take effect in their order. A delete counts as a put.
 */
import type { Failure } from '@stormglass/core';
import { FETCHES_AT_ONCE_MAX } from '../../limits.ts';
import type { Pieces } from '../../turns/pieces.ts';
import { StepQueue } from '../../turns/step-queue.ts';

export class PutPipeline {
  /** The first refusal of a put that had already been acknowledged to the function. */
  failure: Failure | undefined;
  /** The function has returned, so any refused write now fails the call. */
  hasReturned = false;
  readonly #steps: StepQueue;

  constructor(pieces: Pieces) {
    this.#steps = new StepQueue(pieces);
  }

  /** While the pipeline is full a put is acknowledged only when written, which applies back-pressure. */
  get isFull(): boolean {
    return this.#steps.length >= FETCHES_AT_ONCE_MAX;
  }

  /**
   * Queues a put. The put calls `next` when it is answered, passing any refusal that the function has not
   * seen.
   */
  add(put: (next: (failure: Failure | undefined) => void) => void): void {
    this.#steps.add((next) =>
      put((failure) => {
        this.failure ??= failure;
        next();
      }),
    );
  }

  /** Runs `action` when all puts before it are written; what follows does not wait for it. */
  afterPuts(action: () => void): void {
    this.#steps.afterSteps(action);
  }

  /** Drops the queued steps of an ended call. */
  clear(): void {
    this.#steps.clear();
  }
}
