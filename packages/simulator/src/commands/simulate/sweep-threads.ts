/**
 * The thread pool of a sweep. Threads take small ranges of seeds, so slow seeds do not leave cores
 * idle.
 */
import { once } from 'node:events';
import { setFlagsFromString } from 'node:v8';
import { Worker } from 'node:worker_threads';
import type { ConsistencyLevel } from '@stormglass/core';
import type { SweepOptions } from './sweep-options.ts';
import { addTally, emptyTally, type Tally } from './tally.ts';

/** Seeds that a thread gets at a time. */
const RANGE = 20;
/** Nearly all objects are short-lived, so a larger young generation means fewer collections. */
const YOUNG_GENERATION_MB = 64;
/**
 * Flags for the threads' isolates: start with a large young generation, and collect without helper
 * threads, which would compete for the busy cores. Less inlining shortens the compiler's warm-up.
 */
const V8_FLAGS = [
  '--min-semi-space-size=16',
  '--no-parallel-scavenge',
  // Objects of a run die with it, so none should be allocated directly in the old generation.
  '--no-allocation-site-pretenuring',
  '--max-inlined-bytecode-size-cumulative=300',
];

export class SweepThreads {
  readonly #workers: readonly Worker[];
  readonly #options: SweepOptions;

  constructor(options: SweepOptions) {
    this.#options = options;
    const entry = new URL('simulate-thread-main.ts', import.meta.url);
    for (const flag of V8_FLAGS) setFlagsFromString(flag);
    const resourceLimits = { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB };
    this.#workers = Array.from(
      { length: options.threads },
      () => new Worker(entry, { resourceLimits }),
    );
  }

  /** Runs the schedules of one level, calling `onProgress` after each range. */
  async run(
    { level, firstSeed, untilMs }: Pick<SeedRange, 'level' | 'firstSeed' | 'untilMs'>,
    onProgress: (tally: Tally) => void,
  ): Promise<{ readonly tally: Tally; readonly nextSeed: number }> {
    const { schedules, isTwice, isStrict, machines, hasReplicas } = this.#options;
    const sum = emptyTally();
    let next = firstSeed;
    const end = firstSeed + schedules;
    const work = async (worker: Worker): Promise<void> => {
      while (next < end && (next === firstSeed || Date.now() < untilMs)) {
        const range: SeedRange = {
          level,
          firstSeed: next,
          schedules: Math.min(RANGE, end - next),
          untilMs,
          isTwice,
          isStrict,
          machines,
          hasReplicas,
        };
        next += range.schedules;
        addTally(sum, await this.#request(worker, range));
        onProgress(sum);
      }
    };
    await Promise.all(this.#workers.map(work));
    sum.broken.sort((a, b) => a.seed - b.seed);
    return { tally: sum, nextSeed: next };
  }

  async close(): Promise<void> {
    await Promise.all(this.#workers.map((worker) => worker.terminate()));
  }

  async #request(worker: Worker, range: SeedRange): Promise<Tally> {
    worker.postMessage(range);
    // Rejects when the thread fails meanwhile.
    const [tally]: Tally[] = await once(worker, 'message');
    if (tally === undefined) throw new Error('A thread answered without a tally');
    return tally;
  }
}

export interface SeedRange {
  readonly level: ConsistencyLevel;
  readonly firstSeed: number;
  readonly schedules: number;
  /** At this time, by `Date.now()`, the thread leaves out the rest of the range. */
  readonly untilMs: number;
  readonly isTwice: boolean;
  readonly isStrict: boolean;
  readonly machines: number | undefined;
  readonly hasReplicas: boolean | undefined;
}
