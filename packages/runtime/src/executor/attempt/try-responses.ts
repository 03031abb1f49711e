/**
 * Tracks whether the tries of a node with `retry` got new responses, or only those of an earlier try or run.
 * In the second case a further try would get the same ones again.
 */
import type { Failure } from '@stormglass/core';

const REMEDY =
  'The node was not tried again, because its requests had taken effect before, and this try got ' +
  'only their recorded responses. To send a request until its answer changes, use "repeat". To send ' +
  'them once more, use "stormglass retry --send".';

export const failureOnRecorded = (failure: Failure): Failure => ({
  ...failure,
  detail: `${failure.detail} ${REMEDY}`,
});

export class TryResponses {
  /** By the name of a call or of a call around it: whether all its responses were reused. */
  readonly #areReused = new Map<string, boolean>();

  note(call: string, isReused: boolean): void {
    let name = '';
    for (const part of call.split(/(?=[/[])/u)) {
      name += part;
      this.#areReused.set(name, isReused && this.#areReused.get(name) !== false);
    }
  }

  areAllReused(call: string): boolean {
    return this.#areReused.get(call) === true;
  }
}
