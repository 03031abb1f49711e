/** Weighs the events, for a screen that has no room for the words of all. Pure. */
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
