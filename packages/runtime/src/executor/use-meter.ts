/**
 * Adds up what each function has used on this executor since the last report, whether or not its runs are
 * traced. A call is counted when it ends.
 */
import type { FunctionDefinition } from '@stormglass/core';
import type { FunctionUse } from '../protocol/values/function-use.ts';
import type { Call } from './attempt/local-attempt.ts';

/** Bounds the memory of an executor whose usage is never collected, as in the test kit. */
const METERED_DEFINITIONS_MAX = 10_000;

export class UseMeter {
  /**
   * Keyed by definition, which saves building a name for each call. The server adds up the versions of a
   * function.
   */
  #uses = new Map<FunctionDefinition, FunctionUse>();

  /**
   * Counts a call that has ended, with the times of its timer that are not counted yet.
   * @param isComplete false if the platform has stopped the call, which a later attempt may then make again
   */
  add(
    definition: FunctionDefinition,
    { local, path, name, timer }: Call,
    isComplete: boolean,
  ): void {
    let use = this.#uses.get(definition);
    if (use === undefined) {
      if (this.#uses.size >= METERED_DEFINITIONS_MAX) return;
      use = { space: definition.space, name: definition.name, ...NO_USE };
      this.#uses.set(definition, use);
    }
    use.attempts += 1;
    // A call's name differs from its path if the call is a retry or is nested in a retry.
    if (isComplete && local.start.repeatsCalls !== true && name === path) use.calls += 1;
    timer.addOwnTimesTo(use);
  }

  take(): FunctionUse[] {
    const uses = [...this.#uses.values()];
    if (uses.length > 0) this.#uses = new Map();
    return uses;
  }
}

const NO_USE = { calls: 0, attempts: 0, computingUs: 0, storageUs: 0, outsideUs: 0 };
