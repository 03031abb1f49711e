/**
 * The totals of what a machine's workers and functions have used since the server started. They include
 * former workers, up to each one's last report, so they never fall.
 */
import { MAIN_SPACE, type SpaceId } from '@stormglass/core';
import type { FunctionUse, WorkerStats } from '@stormglass/runtime';

/** Beyond this many functions, the one that ran longest ago is forgotten. */
const FUNCTIONS_MAX = 10_000;

export class UseTotals {
  /** The CPU time of the worker processes. */
  cpuUs = 0;
  /** By space and name. The function that ran longest ago comes first. */
  readonly #functions = new Map<string, FunctionUse>();

  /** @param before the previous report of the same process */
  add({ cpuUs = 0, used = [] }: WorkerStats, before: WorkerStats | undefined): void {
    this.cpuUs += cpuUs - (before?.cpuUs ?? 0);
    for (const use of used) {
      const id = `${use.space ?? MAIN_SPACE}/${use.name}`;
      const known = this.#functions.get(id);
      this.#functions.delete(id);
      this.#functions.set(id, known === undefined ? use : sumOfUses(known, use));
      const [oldest = id] = this.#functions.keys();
      if (this.#functions.size > FUNCTIONS_MAX) this.#functions.delete(oldest);
    }
  }

  /** The function that ran last comes last. */
  functionsOf(space: SpaceId): FunctionUse[] {
    return [...this.#functions.values().filter((use) => (use.space ?? MAIN_SPACE) === space)];
  }
}

export const sumOfUses = (a: FunctionUse, b: FunctionUse): FunctionUse => ({
  ...a,
  calls: a.calls + b.calls,
  attempts: a.attempts + b.attempts,
  computingUs: a.computingUs + b.computingUs,
  storageUs: a.storageUs + b.storageUs,
  outsideUs: a.outsideUs + b.outsideUs,
});
