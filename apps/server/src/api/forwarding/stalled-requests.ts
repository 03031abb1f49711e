/**
 * Answers the requests that are in flight while storage holds this machine up for too long. Their work
 * continues when storage answers, so an idempotency key stays locked until the outcome is known.
 */
import type { ServerResponse } from 'node:http';
import { InFlightMap } from '@stormglass/core';
import { writeProblem } from '../../http/answer.ts';
import { problemFor } from '../../http/problem-document.ts';

const LOOKS_PER_WAIT = 60;

const IN_DOUBT =
  'Storage did not answer this machine in time, and this request may still take effect. GET ' +
  '/readyz names the cause. Try again in a moment, with the same Idempotency-Key.';

interface Watched {
  readonly response: ServerResponse;
  /** When the request came, or last waited for something else, on the `performance.now` clock. */
  sinceMs: number;
  readonly waitsElsewhere: (() => boolean) | undefined;
}

export class StalledRequests {
  readonly #watched = new InFlightMap<ServerResponse, Watched>();
  readonly #timer: NodeJS.Timeout;

  /** @param heldUpMs for how long the engine or a storage node has left this machine without an answer */
  constructor(heldUpMs: () => number, waitMs: number) {
    this.#timer = setInterval(() => {
      if (heldUpMs() >= waitMs) this.#answer(performance.now() - waitMs);
    }, waitMs / LOOKS_PER_WAIT).unref();
  }

  /** @param waitsElsewhere whether the request now waits for something that has its own limit of time */
  watch(response: ServerResponse, waitsElsewhere?: () => boolean): void {
    this.#watched.set(response, { response, sinceMs: performance.now(), waitsElsewhere });
    // A forwarded answer has as many listeners as Node allows without a warning.
    response.setMaxListeners(response.getMaxListeners() + 1);
    response.on('close', () => this.#watched.delete(response));
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #answer(untilMs: number): void {
    for (const watched of this.#watched.values()) {
      if (watched.waitsElsewhere?.() === true) watched.sinceMs = performance.now();
      if (watched.sinceMs <= untilMs)
        writeProblem(watched.response, problemFor('unavailable', IN_DOUBT));
    }
  }
}
