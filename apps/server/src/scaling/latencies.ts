/**
 * A histogram of latencies that merges over machines and periods. Each bucket also sums the parts of its
 * calls' time, so a percentile comes with its causes.
 */
import * as z from 'zod';

/** Buckets for each doubling: a percentile is off by less than 2.2 %. */
const RESOLUTION = 32;

const callTimes = z.object({
  calls: z.number(),
  elapsedUs: z.number(),
  computingUs: z.number(),
  readingUs: z.number(),
  storingUs: z.number(),
  /** Sleeping, and waiting for a response or a message. */
  outsideUs: z.number(),
  /** The function that computed longest in a call; the name is that of the first. */
  heaviest: z.string(),
  heaviestUs: z.number(),
});
/** Sums over `calls`. */
export type CallTimes = z.infer<typeof callTimes>;

export const latencyBuckets = z.array(callTimes);

const SUMS = [
  'elapsedUs',
  'computingUs',
  'readingUs',
  'storingUs',
  'outsideUs',
  'heaviestUs',
] as const;

export class Latencies {
  readonly #buckets = new Map<number, CallTimes>();

  /** Takes one call, or a bucket of another histogram. */
  add(times: CallTimes): void {
    const index = Math.floor(Math.log2(1 + times.elapsedUs / times.calls) * RESOLUTION);
    const bucket = this.#buckets.get(index);
    if (bucket === undefined) {
      this.#buckets.set(index, { ...times });
      return;
    }
    bucket.calls += times.calls;
    bucket.elapsedUs += times.elapsedUs;
    bucket.computingUs += times.computingUs;
    bucket.readingUs += times.readingUs;
    bucket.storingUs += times.storingUs;
    bucket.outsideUs += times.outsideUs;
    bucket.heaviestUs += times.heaviestUs;
    bucket.heaviest ||= times.heaviest;
  }

  buckets(): CallTimes[] {
    return [...this.#buckets.values()];
  }

  /** The mean call of the bucket in which the percentile lies; `undefined` without calls. */
  at(percentile: number): CallTimes | undefined {
    const sorted = [...this.#buckets].toSorted(([a], [b]) => a - b);
    let rank = (sorted.reduce((sum, [, { calls }]) => sum + calls, 0) * percentile) / 100;
    for (const [, bucket] of sorted) {
      rank -= bucket.calls;
      if (rank > 0) continue;
      const mean = { ...bucket, calls: 1 };
      for (const sum of SUMS) mean[sum] /= bucket.calls;
      return mean;
    }
    return undefined;
  }
}
