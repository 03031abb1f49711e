/**
 * Answers the requests that were under way when the engine went away. Their work goes on when it is back,
 * so an idempotency key stays locked until the outcome is known.
 */
import type { ServerResponse } from 'node:http';
import { writeProblem } from '../http/answer.ts';
import { problemFor } from '../http/problem-document.ts';

const LOOKS_PER_WAIT = 60;
/** The rest of the wait has passed while the lease ran out. */
const SHARE_WITHOUT_LEASE = 0.8;

const IN_DOUBT =
  'This machine lost the engine while it had this request, which may still take effect. Try again in a ' +
  'moment, with the same Idempotency-Key.';

export class StalledRequests {
  /** When each request came, on the `performance.now` clock. */
  readonly #sinceMs = new Map<ServerResponse, number>();
  readonly #timer: NodeJS.Timeout;

  constructor(hasLease: () => boolean, waitMs: number) {
    let leasedMs = performance.now();
    this.#timer = setInterval(() => {
      const nowMs = performance.now();
      if (hasLease()) leasedMs = nowMs;
      else if (nowMs - leasedMs >= SHARE_WITHOUT_LEASE * waitMs) this.#answer(nowMs - waitMs);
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
