/** A table of pandas as aligned lines of text. Pure. */
import type { Marked } from './marked-values.ts';
import { countText } from './phrases.ts';

const ROWS_MAX = 50;
const CELL_LENGTH_MAX = 32;

const labelText = (label: unknown): string =>
  Array.isArray(label)
    ? label.map(labelText).join(' ').trim()
    : label === null
      ? ''
      : cellText(label);

/** A fraction keeps six digits, and all before its point. */
function numberText(number: number): string {
  const isWhole = Number.isInteger(number);
  if (isWhole || Math.abs(number) >= 1_000)
    return String(isWhole ? number : Number(number.toFixed(2)));
  return String(Number(number.toPrecision(6)));
}

function cellText(cell: unknown): string {
  if (typeof cell === 'number') return numberText(cell);
  const json = JSON.stringify(cell) ?? '';
  const text = typeof cell === 'string' ? json.slice(1, -1).replaceAll(/\\(["\\])/gu, '$1') : json;
  const characters = Array.from(text.slice(0, 4 * CELL_LENGTH_MAX));
  return characters.length > CELL_LENGTH_MAX
    ? `${characters.slice(0, CELL_LENGTH_MAX - 1).join('')}…`
    : text;
}

export const columnsText = (columns: readonly unknown[]): string =>
  columns.map(labelText).filter(Boolean).join(',');

/** `undefined` if the fields describe no table. */
export function tableText(kind: string, { fields, isCut, indent }: Marked): string | undefined {
  const { columns, rows = isCut ? [] : undefined } = fields;
  if (!Array.isArray(columns) || !Array.isArray(rows)) return undefined;
  const shown: readonly unknown[] = rows.slice(0, ROWS_MAX);
  const aligned = columns.map((label: unknown, at) => {
    const cells = shown.map((row): unknown => (Array.isArray(row) ? row[at] : undefined));
    const texts = [labelText(label), ...cells.map(cellText)];
    const width = Math.max(...texts.map(({ length }) => length));
    const isNumeric = cells.some((cell) => typeof cell === 'number');
    return texts.map((text) => (isNumeric ? text.padStart(width) : text.padEnd(width)));
  });
  const lines = [columns, ...shown].map((_, at) =>
    aligned
      .map((texts) => texts[at])
      .join('  ')
      .trimEnd(),
  );
  const title = isCut ? kind : `${kind}, ${countText(rows.length, 'row')}`;
  const more = isCut || rows.length > shown.length ? ['…'] : [];
  return [title, ...lines, ...more].join(indent === undefined ? '\n' : `\n${indent}  `);
}
