/**
 * Tracks the functions and DAGs whose scheduler queue is known to stay full for a moment. Their calls can be
 * refused without reading the body, which costs the server's thread far less than a round trip to the
 * scheduler.
 */
import type { Failure } from '@stormglass/core';

export class FullLines {
  readonly #byTarget = new Map<string, { readonly failure: Failure; readonly untilMs: number }>();

  /** The scheduler has refused a call with this failure, and would do so to all others for `forMs`. */
  add(target: string, failure: Failure, nowMs: number, forMs: number): void {
    for (const [other, { untilMs }] of this.#byTarget)
      if (untilMs <= nowMs) this.#byTarget.delete(other);
    this.#byTarget.set(target, { failure, untilMs: nowMs + forMs });
  }

  refusalOf(target: string, nowMs: number): Failure | undefined {
    const full = this.#byTarget.get(target);
    return full !== undefined && nowMs < full.untilMs ? full.failure : undefined;
  }
}
