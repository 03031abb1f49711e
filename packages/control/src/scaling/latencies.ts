/**
 * A latency histogram that can be merged across machines and periods. Each bucket also sums the components of
 * its calls' time, so that a percentile can be broken down by cause.
 */
import type { CallTimes } from '../protocol/scaling-topics.ts';

/** The number of buckets per doubling of latency. A percentile is then off by less than 2.2 %. */
const RESOLUTION = 32;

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
