/**
 * Estimates the source clock's time from readings of it, as a linear function of the monotonic clock.
 *
 * A reading is delayed by an unknown part of its round trip, so it only gives a range. The line passes
 * through the ranges of the newest readings, along their lower ends.
 */
import type { SourceLine } from '../protocol/values/clock-setting.ts';

/**
 * The allowed slopes of the line. The rates of two clocks that are each 10% off can differ by a factor of 1.1
 * / 0.9.
 */
const RATE = { min: 0.75, max: 1.25 };
/**
 * The number of readings needed to estimate the rate. Any two readings lie on a line, even if there is a jump
 * between them.
 */
const READINGS_FOR_RATE = 3;
const READINGS_MAX = 32;
/** Real clocks wander, so a reading may miss the line by this much. */
const TOLERANCE_MS = 0.25;
/** A reading that misses the line by more than this counts as a jump. */
const JUMP_MS_MIN = 5;

interface Range {
  readonly min: number;
  readonly max: number;
}

/** The range of the source's time at the monotonic time `atMs`. */
interface Reading extends Range {
  readonly atMs: number;
}

export const sourceMsAt = ({ atMs, sourceMs, rate }: SourceLine, nowMs: number): number =>
  sourceMs + rate * (nowMs - atMs);

const overlapOf = (a: Range, b: Range): Range => ({
  min: Math.max(a.min, b.min),
  max: Math.min(a.max, b.max),
});

const nearestIn = ({ min, max }: Range, value: number): number =>
  Math.min(Math.max(value, min), max);

function carriedTo(atMs: number, reading: Reading, rate: number): Range {
  const passedMs = rate * (atMs - reading.atMs);
  return { min: reading.min + passedMs, max: reading.max + passedMs };
}

/** The slopes of the lines through two readings. */
function ratesBetween(older: Reading, newer: Reading): Range {
  const apartMs = Math.max(newer.atMs - older.atMs, Number.EPSILON);
  return {
    min: (newer.min - older.max - TOLERANCE_MS) / apartMs,
    max: (newer.max - older.min + TOLERANCE_MS) / apartMs,
  };
}

/** The newest readings that fit a single line, and the range of slopes of the lines that fit them. */
function straightPartOf(newestFirst: readonly Reading[]): [readonly Reading[], Range] {
  const straight: Reading[] = [];
  let rates: Range = RATE;
  for (const older of newestFirst) {
    const left = straight.reduce((all, newer) => overlapOf(all, ratesBetween(older, newer)), rates);
    if (left.min > left.max) break;
    straight.push(older);
    rates = left;
  }
  return [straight, rates];
}

export class SourceEstimate {
  #newestFirst: readonly Reading[] = [];
  #rate = 1;
  /** The range of the source's time at the newest reading. */
  #known: Reading | undefined;

  /** By how much the source may be ahead of the line. */
  get errorMs(): number {
    return this.#known === undefined ? 0 : this.#known.max - this.#known.min;
  }

  /**
   * Adds a reading. The very first reading counts as a jump, and so do the first two readings after the rate
   * changes.
   */
  take(reading: Reading): { readonly line: SourceLine; readonly isJump: boolean } {
    const { atMs } = reading;
    const shared = this.#known && overlapOf(reading, carriedTo(atMs, this.#known, this.#rate));
    const isJump = shared === undefined || shared.min - shared.max > JUMP_MS_MIN;
    const [straight, rates] = straightPartOf([reading, ...this.#newestFirst]);
    this.#newestFirst = straight.slice(0, READINGS_MAX);
    // Choose the possible rate that is nearest to the previous estimate. The true rate is in the range, so
    // this never increases the error.
    if (straight.length >= READINGS_FOR_RATE) this.#rate = nearestIn(rates, this.#rate);
    let known: Range = reading;
    for (const older of straight) {
      const { min, max } = overlapOf(known, carriedTo(atMs, older, this.#rate));
      if (min - max > TOLERANCE_MS) break;
      known = { min: nearestIn(known, min), max: Math.max(nearestIn(known, min), max) };
    }
    this.#known = { ...known, atMs };
    return { line: { atMs, sourceMs: known.min, rate: this.#rate }, isJump };
  }
}
