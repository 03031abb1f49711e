/** Figures and comparisons as the tables and plots word them. */

/** Three significant digits below 1,000, whole numbers from there: 0.412, 12.3, 1,167. */
export const figure = (value: number): string =>
  value.toLocaleString(
    'en-US',
    Math.abs(value) < 1_000 ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: 0 },
  );

/** A table's cell for a figure that was not measured. */
export const ABSENT = '–';

/** A quotient for a table, with two decimals, or as many as two significant digits need: 8.68, 0.0077. */
export function ratio(own: number, other: number): string {
  const value = own / other;
  if (!Number.isFinite(value)) return ABSENT;
  return value < 0.1 ? value.toPrecision(2) : value.toFixed(2);
}

/** A share in whole per cent: "51 %". */
export const percent = (share: number): string => `${Math.round(100 * share)} %`;

/** "a, b and c" */
export const listOf = (items: readonly string[]): string =>
  new Intl.ListFormat('en-GB').format(items);

/** The costs that the peer of every Redis figure is spared. */
export const REDIS_LACKS = 'no isolation, trace or network';

export const REDIS_CAVEAT = `Fastify with Redis has ${REDIS_LACKS}: its code runs inside the route, and its Redis on the same computer.`;

/** A sentence on the 503s that a bench has repeated, or none. */
export function refusalsText(refusals = 0): string[] {
  if (refusals === 0) return [];
  const count = refusals === 1 ? 'one refusal' : `${figure(refusals)} refusals`;
  return [`The clients repeated their requests after ${count} with 503, warm-ups included.`];
}
