/**
 * Predicts from earlier calls which functions block a thread for long. A wrong prediction costs a move,
 * never a result.
 */
import { type FunctionDefinition, functionVersionId } from '@stormglass/core';
import { LONG_CALL_MS, LONG_FUNCTION_BELIEVED_MS } from '../limits.ts';
import type { Clock } from '../ports/clock.ts';
import type { Plan } from './plan.ts';

/** How long a prediction lasts if the call had computed for less than `LONG_CALL_MS`. */
const TENTATIVE_MS = 1_000;

export class ComputeHistory {
  readonly #clock: Clock;
  /** `name@version` → when the prediction expires, in microseconds. */
  readonly #long = new Map<string, number>();
  /** Functions that have succeeded at least once. */
  readonly #tried = new WeakSet<FunctionDefinition>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Records that a call of the function has blocked its thread for `forMs`. */
  noteLong(definition: FunctionDefinition, forMs: number): void {
    const believedMs = forMs >= LONG_CALL_MS ? LONG_FUNCTION_BELIEVED_MS : TENTATIVE_MS;
    const name = functionVersionId(definition);
    const untilUs = this.#clock.nowUs() + believedMs * 1_000;
    this.#long.set(name, Math.max(untilUs, this.#long.get(name) ?? 0));
  }

  /**
   * Records a success. One that has hardly computed clears the predictions for the plan.
   * @param computedUs the longest that it may have blocked a thread; waiting does not count
   */
  noteDone({ definitions }: Plan, computedUs: number): void {
    for (const definition of definitions.values()) this.#tried.add(definition);
    if (this.#long.size === 0 || computedUs > (LONG_CALL_MS * 1_000) / 2) return;
    for (const definition of definitions.values()) this.#long.delete(functionVersionId(definition));
  }

  forget(versionId: string): void {
    this.#long.delete(versionId);
  }

  /** Whether one of the plan's functions has not succeeded since the scheduler started. */
  isUntried({ definitions }: Plan): boolean {
    for (const definition of definitions.values()) {
      if (!this.#tried.has(definition)) return true;
    }
    return false;
  }

  isLong({ definitions }: Plan): boolean {
    if (this.#long.size === 0) return false;
    const nowUs = this.#clock.nowUs();
    for (const definition of definitions.values()) {
      const name = functionVersionId(definition);
      const untilUs = this.#long.get(name);
      if (untilUs === undefined) continue;
      if (untilUs > nowUs) return true;
      this.#long.delete(name);
    }
    return false;
  }
}
