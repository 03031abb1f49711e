/** The columns of the table of keys, and the texts of its cells. Pure. */
import type { KeySummary } from '@stormglass/contract';
import { fieldOf, VALUE_FIELD } from '@stormglass/core';
import { countText } from '../../../base/text/format-amount.ts';
import { valueWithin } from '../../../base/text/short-value.ts';
import { timeText } from '../../../base/text/time-text.ts';

/** A key of the page. Its `value` is absent if it is large, and the summary if the key has gone since. */
export type KeyRow = Partial<KeySummary> & Pick<KeySummary, 'key'>;

export interface Column {
  /** A top-level field, an index's dotted path, or `$value`. */
  readonly field: string;
  readonly isNumber: boolean;
}

const COLUMNS_MAX = 7;
const CELL_LENGTH_MAX = 120;
const LIST_LENGTH_MAX = 24;

export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** `undefined` where the value lacks the top-level field. */
export function cellOf({ value }: KeyRow, field: string): unknown {
  if (isRecord(value) && Object.hasOwn(value, field)) return value[field];
  return field === VALUE_FIELD ? value : (fieldOf(value, field) ?? undefined);
}

/**
 * The indexed fields, and then the page's commonest top-level fields. Unless most values are objects,
 * the whole value has a column.
 */
export function columnsOf(rows: readonly KeyRow[], indexed: readonly string[]): readonly Column[] {
  const records = rows.map(({ value }) => value).filter(isRecord);
  const counts = new Map<string, number>();
  for (const name of records.flatMap(Object.keys)) counts.set(name, (counts.get(name) ?? 0) + 1);
  const common = [...counts].toSorted(([, a], [, b]) => b - a).map(([name]) => name);
  const isTable = 2 * records.length > rows.length && common.length > 0;
  const fields = [...new Set([...indexed, ...(isTable ? common : [])])].slice(0, COLUMNS_MAX);
  if (!isTable && !fields.includes(VALUE_FIELD)) fields.push(VALUE_FIELD);
  return fields.map((field) => {
    const cells = rows.map((row) => cellOf(row, field) ?? null).filter((cell) => cell !== null);
    return { field, isNumber: cells.length > 0 && cells.every((cell) => typeof cell === 'number') };
  });
}

const ISO_TIME = /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)$/u;

export const isTime = (value: unknown): value is string =>
  typeof value === 'string' && ISO_TIME.test(value);

export interface CellText {
  readonly text: string;
  /** The text describes the value, and does not show it. */
  readonly isQuiet?: boolean;
}

export function cellText(value: unknown, now: Date): CellText {
  if (value === undefined) return { text: '' };
  if (value === null || value === '') return { text: JSON.stringify(value), isQuiet: true };
  if (isTime(value)) return { text: timeText(value, now) };
  if (typeof value === 'string') return { text: value.slice(0, CELL_LENGTH_MAX).toWellFormed() };
  if (!Array.isArray(value)) return { text: valueWithin(JSON.stringify(value), CELL_LENGTH_MAX) };
  const isPlain =
    value.length > 0 &&
    value.length < LIST_LENGTH_MAX &&
    value.every((one) => typeof one !== 'object');
  const text = isPlain ? value.join(', ') : '';
  return text !== '' && text.length <= LIST_LENGTH_MAX
    ? { text }
    : { text: countText(value.length, 'item'), isQuiet: true };
}

const SHORT_LENGTH_MAX = 12;

/** How a version differs from the one before it: `total 200 → 400`, `seats, status changed`. */
export function changeText(before: unknown, after: unknown): string | undefined {
  if (!isRecord(before) || !isRecord(after)) return undefined;
  const textOf = (value: Readonly<Record<string, unknown>>, name: string): string =>
    Object.hasOwn(value, name) ? JSON.stringify(value[name]) : 'none';
  const names = [...new Set([...Object.keys(after), ...Object.keys(before)])];
  const changed = names.filter((name) => textOf(before, name) !== textOf(after, name));
  const [only = ''] = changed;
  if (changed.length === 0) return 'the same value';
  if (changed.length > 3) return `${changed.length} fields changed`;
  const texts = [textOf(before, only), textOf(after, only)];
  return changed.length === 1 && texts.every((text) => text.length <= SHORT_LENGTH_MAX)
    ? `${only} ${texts.join(' → ')}`
    : `${changed.join(', ')} changed`;
}
