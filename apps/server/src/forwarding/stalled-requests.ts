/**
 * Answers the requests that are under way while storage holds this machine up for too long. Their work goes
 * on when storage answers, so an idempotency key stays locked until the outcome is known.
 */
import type { ServerResponse } from 'node:http';
import { writeProblem } from '../http/answer.ts';
import { problemFor } from '../http/problem-document.ts';

const LOOKS_PER_WAIT = 60;

const IN_DOUBT =
  'Storage has not answered this machine in time, and this request may still take effect. GET /readyz ' +
  'names the cause. Try again in a moment, with the same Idempotency-Key.';

export class StalledRequests {
  /** When each request came, on the `performance.now` clock. */
  readonly #sinceMs = new Map<ServerResponse, number>();
  readonly #timer: NodeJS.Timeout;

  /** @param heldUpMs for how long the engine or a storage node has left this machine without an answer */
  constructor(heldUpMs: () => number, waitMs: number) {
    this.#timer = setInterval(() => {
      if (heldUpMs() >= waitMs) this.#answer(performance.now() - waitMs);
    }, waitMs / LOOKS_PER_WAIT).unref();
  }

  watch(response: ServerResponse): void {
    this.#sinceMs.set(response, performance.now());
    // A forwarded answer has as many listeners as Node allows without a warning.
    response.setMaxListeners(response.getMaxListeners() + 1);
    response.on('close', () => this.#sinceMs.delete(response));
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #answer(untilMs: number): void {
    for (const [response, sinceMs] of this.#sinceMs) {
      if (sinceMs <= untilMs) writeProblem(response, problemFor('unavailable', IN_DOUBT));
    }
  }
}
