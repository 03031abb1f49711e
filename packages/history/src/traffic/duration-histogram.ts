/**
 * Durations in buckets, which add up over seconds where percentiles do not.
 */

/** Buckets for each doubling: a percentile is too high by less than 1.1 %. */
const RESOLUTION = 64;

export class DurationHistogram {
  readonly #buckets = new Map<number, { count: number; longestUs: number }>();

  add(durationUs: number, count = 1): void {
    this.#addTo(Math.floor(Math.log2(1 + durationUs) * RESOLUTION), count, durationUs);
  }

  addAll(other: DurationHistogram, weight = 1): void {
    for (const [index, { count, longestUs }] of other.#buckets)
      this.#addTo(index, count * weight, longestUs);
  }

  get count(): number {
    return this.#buckets.values().reduce((sum, { count }) => sum + count, 0);
  }

  p95Ms(): number | undefined {
    return this.percentileMs(95);
  }

  /** The longest duration in the bucket of the percentile; `undefined` without durations. */
  percentileMs(percent: number): number | undefined {
    const buckets = [...this.#buckets].toSorted(([a], [b]) => a - b).map(([, bucket]) => bucket);
    let rank = (this.count * percent) / 100;
    for (const { count, longestUs } of buckets) {
      rank -= count;
      if (rank <= 0) return longestUs / 1_000;
    }
    return undefined;
  }

  #addTo(index: number, count: number, longestUs: number): void {
    const bucket = this.#buckets.get(index);
    if (bucket === undefined) {
      this.#buckets.set(index, { count, longestUs });
      return;
    }
    bucket.count += count;
    bucket.longestUs = Math.max(bucket.longestUs, longestUs);
  }
}
