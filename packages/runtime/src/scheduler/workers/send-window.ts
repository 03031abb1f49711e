/**
 * Tracks the work that has been sent to a worker but not started. Like the send window of a network link, it
 * limits the work in flight. Calls then wait in the scheduler, which can reorder or refuse them
 * (docs/internals/adr/0030-one-run-queue.md).
 */
import { WINDOW_MS } from '../../limits.ts';
import type { Attempt } from '../state/attempt.ts';

interface Sent {
  readonly attempt: Attempt;
  readonly workMs: number;
}

export class SendWindow {
  /** In the order in which the worker gets them. */
  readonly #sent: Sent[] = [];
  #workMs = 0;

  /** An empty window takes an attempt of any length. */
  get hasRoom(): boolean {
    return this.#workMs < WINDOW_MS;
  }

  add(attempt: Attempt, workMs: number): void {
    this.#sent.push({ attempt, workMs });
    this.#workMs += workMs;
  }

  /** Records that the worker has started this attempt, and therefore all attempts sent before it. */
  acknowledge(attempt: Attempt): void {
    this.#drop(0, this.#indexOf(attempt) + 1);
  }

  /** Removes an attempt that has ended. That says nothing about the attempts sent before it. */
  remove(attempt: Attempt): void {
    const index = this.#indexOf(attempt);
    if (index !== -1) this.#drop(index, 1);
  }

  #indexOf(attempt: Attempt): number {
    return this.#sent.findIndex((sent) => sent.attempt === attempt);
  }

  #drop(from: number, count: number): void {
    if (count === 0) return;
    for (const { workMs } of this.#sent.splice(from, count)) this.#workMs -= workMs;
    // Rounding errors must not add up.
    if (this.#sent.length === 0) this.#workMs = 0;
  }
}
