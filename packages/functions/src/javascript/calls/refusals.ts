/**
 * The refusals that a call has received. A thrown error has only their type and their words, so the other
 * fields of an uncaught one come from here.
 */
import type { Failure } from '@stormglass/core';

/** A call may catch any number of them. It throws the latest, or the first of several that it awaits. */
const FIRST_KEPT = 16;

export const CALL_HAS_ENDED =
  'This `cloud` belongs to a call that has ended. Do not keep it in a module variable or a cached client: each call gets its own.';

export class Refusals {
  readonly #kept: Failure[] = [];

  add(failure: Failure): void {
    this.#kept[Math.min(this.#kept.length, FIRST_KEPT)] = failure;
  }

  withDetail(message: string | undefined): Failure | undefined {
    return this.#kept.findLast(({ detail }) => detail === message);
  }
}
