/** The table that sets Stormglass's figures beside those of others. */
import type { Table } from '../harness/benchmark.ts';
import { ABSENT, figure, ratio } from './wording.ts';

export interface Entry {
  readonly name: string;
  readonly value: number;
}

/** One of Stormglass's figures, and the figures that it is compared with. */
export interface Compared extends Entry {
  readonly beside: readonly Entry[];
}

/**
 * A case has a row for each comparison, and its own figure only in the first.
 *
 * @param unit heads the figures' columns, such as "Median ms"
 */
export const comparisonTable = (unit: string, cases: readonly Compared[]): Table => ({
  head: ['Case', unit, 'Beside', 'Its figure', 'Ratio'],
  rows: cases.flatMap(({ name, value, beside }) =>
    beside.length === 0
      ? [[name, figure(value), ABSENT, ABSENT, ABSENT]]
      : beside.map((other, at) => [
          ...(at === 0 ? [name, figure(value)] : ['', '']),
          other.name,
          figure(other.value),
          ratio(value, other.value),
        ]),
  ),
});

/** A cost in ms, beside that of one baseline. */
export const costBeside = (
  name: string,
  ms: number,
  baseline: string,
  baselineMs: number,
): Compared => ({
  name,
  value: ms,
  beside: [{ name: baseline, value: baselineMs }],
});
