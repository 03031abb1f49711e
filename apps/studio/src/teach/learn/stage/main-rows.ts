/** Chooses the events for a screen that has no room for all. Pure. */
import { isDifferent, type Row } from './rows.ts';

/** The weight of a read that leads to a write of another key. Lighter rows are hardly missed. */
export const CAUSE_WEIGHT = 2;

/** Lightest first: the set-up, a writer's reads of its own key, its other reads, the rest, differences. */
export function weightOf(row: Row, rows: readonly Row[]): number {
  const { event, run, key } = row.head;
  if (isDifferent(row)) return 4;
  if (event?.kind === 'stage' && ['init', 'lose', 'heal'].includes(event.verb)) return 0;
  const writes = rows.filter(
    ({ number, head }) => number > row.number && head.run === run && head.mark === 'write',
  );
  if (event?.kind !== 'read' || writes.length === 0) return 3;
  return writes.some(({ head }) => head.key === key) ? 1 : CAUSE_WEIGHT;
}

/** At most `count` rows in their order, with the row `event`. Among equals, the oldest give way. */
export function mainRows(rows: readonly Row[], count: number, event?: number): Row[] {
  const dropped = rows
    .filter(({ number }) => number !== event)
    .toSorted((a, b) => weightOf(a, rows) - weightOf(b, rows))
    .slice(0, Math.max(0, rows.length - count));
  return rows.filter((row) => !dropped.includes(row));
}

/** The two runs or machines that acted last up to `event`, filled up from `all`. */
export function latestTwo(
  { rows, event }: { readonly rows: readonly Row[]; readonly event: number },
  field: 'run' | 'machine',
  all: readonly string[],
): string[] {
  const acted = rows.slice(0, event).flatMap(({ head }) => head[field] ?? []);
  return [...new Set([...acted.toReversed(), ...all])].slice(0, 2);
}
