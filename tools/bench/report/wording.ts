/** Figures and comparisons as the plots and findings word them. */

/** Three significant digits below 1,000, whole numbers from there: 0.412, 12.3, 1,167. */
export const figure = (value: number): string =>
  value.toLocaleString(
    'en-US',
    Math.abs(value) < 1_000 ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: 0 },
  );

/** A ratio with two significant digits: "2.4 times". */
export const times = (ratio: number): string =>
  `${ratio.toLocaleString('en-US', { maximumSignificantDigits: 2 })} times`;

/** Two runs on one machine differ by about this ratio. */
const NOISE = 1.1;

/** Compares two durations: "2.4 times faster than", "about as fast as", "3 times slower than". */
export function compareTimes(own: number, other: number): string {
  if (own > other * NOISE) return `${times(own / other)} slower than`;
  return other > own * NOISE ? `${times(other / own)} faster than` : 'about as fast as';
}

/** Compares two throughputs, in the words of `compareTimes`. */
export const compareRates = (own: number, other: number): string => compareTimes(other, own);

/** "a, b and c" */
export const listOf = (items: readonly string[]): string =>
  new Intl.ListFormat('en-GB').format(items);
