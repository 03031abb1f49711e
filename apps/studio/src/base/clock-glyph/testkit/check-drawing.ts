/**
 * Renders a picture, and checks its verdicts, joins and captions against its drawn rows as a reader would.
 * It uses none of the studio's functions for versions, so it cannot share their mistakes.
 */
import type { ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect } from 'vitest';

interface Tag {
  readonly attributes: string;
  readonly children: (Tag | string)[];
}

/** The drawn count of each column, without zeros. */
type Row = Readonly<Record<string, string>>;

/** React closes every element, and escapes angle brackets in texts and attributes. */
function parse(markup: string): Tag {
  const root: Tag = { attributes: '', children: [] };
  const open = [root];
  for (const [token] of markup.matchAll(/<[^>]*>|[^<]+/gu)) {
    if (token.startsWith('</')) open.pop();
    else if (token.startsWith('<')) {
      const tag: Tag = { attributes: token, children: [] };
      open.at(-1)?.children.push(tag);
      if (!token.endsWith('/>')) open.push(tag);
    } else open.at(-1)?.children.push(token);
  }
  return root;
}

const valueOf = ({ attributes }: Tag, name: string) =>
  new RegExp(` ${name}="([^"]*)"`, 'u').exec(attributes)?.[1];

const tagsIn = (tag: Tag, name: string, value?: string): Tag[] =>
  tag.children.flatMap((child) => {
    if (typeof child === 'string') return [];
    const found = valueOf(child, name);
    const isMatch = found !== undefined && (value ?? found) === found;
    return [...(isMatch ? [child] : []), ...tagsIn(child, name, value)];
  });

const textOf = (tag: Tag | string): string =>
  typeof tag === 'string' ? tag : tag.children.map(textOf).join('');

function rowOf(vector: Tag): Row {
  const entries = (valueOf(vector, 'aria-label') ?? '').slice(1, -1).split(', ');
  return Object.fromEntries(
    entries.map((entry) => entry.split(': ')).filter(([, count]) => count !== '0'),
  );
}

const rowsIn = (tag: Tag): Row[] => tagsIn(tag, 'data-testid', 'version').map(rowOf);

/** Orders the counts of one column: numbers, `2M+8`, or times. */
const rankOf = (count = '0'): string =>
  count.includes(':')
    ? count.padStart(30, '9')
    : (count.includes('M+') ? count : `0M+${count}`).replaceAll(/\d+/gu, (digits) =>
        digits.padStart(9, '0'),
      );

export const columnsAhead = (row: Row, other: Row): string[] =>
  Object.keys(row).filter((name) => rankOf(row[name]) > rankOf(other[name]));

function verdictOn(upper: Row, lower: Row): string {
  const arrows = [columnsAhead(upper, lower), columnsAhead(lower, upper)];
  return ['same', 'covers', 'concurrent'][arrows.filter(({ length }) => length > 0).length] ?? '';
}

const verdictsOn = (rows: readonly Row[]): string[] => [
  ...new Set(rows.flatMap((row, at) => rows.slice(at + 1).map((other) => verdictOn(row, other)))),
];

function joinOf(rows: readonly Row[]): Row {
  const entries = rows.flatMap((row) => Object.entries(row));
  return Object.fromEntries(entries.toSorted(([, a], [, b]) => (rankOf(a) < rankOf(b) ? -1 : 1)));
}

function checkComparison(group: Tag, place: string): void {
  const rows = rowsIn(group);
  const [upper = {}, lower = {}] = rows;
  const [caption = ''] = tagsIn(group, 'data-testid', 'version-caption').map(textOf);
  const where = `${place}: ${JSON.stringify(rows)} ${caption}`;
  const verdict = valueOf(group, 'data-verdict');
  expect(verdictsOn(rows), where).toEqual(rows.length > 1 ? [verdict] : []);
  expect(caption.startsWith('Concurrent'), where).toBe(verdict === 'concurrent');
  // The stale copy stands above the version that it lacks.
  if (caption.startsWith('Stale'))
    expect([verdict, columnsAhead(upper, lower)], where).toEqual(['covers', []]);
  const [, first, second] = /ahead in (.+), and .+ in (.+)\. Neither/u.exec(caption) ?? [];
  if (first !== undefined && second !== undefined && !caption.includes(' columns'))
    expect(
      [first, second].map((names) => names.split(/,? and |, /u)),
      where,
    ).toEqual([columnsAhead(upper, lower), columnsAhead(lower, upper)]);
}

function checkPut(put: Tag, join: Row, place: string): void {
  const [row = {}] = rowsIn(put);
  const caption = textOf(put);
  const where = `${place}: ${JSON.stringify([join, row])} ${caption}`;
  if (/ covers (?:both|all)/u.test(caption)) expect(verdictOn(join, row), where).toBe('covers');
  const [, name, from, to] = /It raises (\S+) from (\S+) to (\S+)\.$/u.exec(caption) ?? [];
  if (name === undefined) return;
  expect(from, where).toBe(join[name] ?? '0');
  expect(row, where).toEqual({ ...join, [name]: to });
}

/** Returns the kinds of rows that it has checked, and the vectors of the copies. */
export function checkDrawing(picture: ReactElement, place: string) {
  const root = parse(renderToStaticMarkup(picture));
  const checked = tagsIn(root, 'data-verdict').map((tag) => {
    const verdict = valueOf(tag, 'data-verdict') ?? '';
    expect(verdictsOn(rowsIn(tag)), place).toEqual([verdict]);
    return verdict;
  });
  for (const table of tagsIn(root, 'data-testid', 'version-columns')) {
    const compared = tagsIn(table, 'data-kind', 'compared');
    for (const group of compared) checkComparison(group, place);
    const siblings = compared.flatMap(rowsIn);
    for (const join of tagsIn(table, 'data-join')) {
      expect(verdictsOn(siblings), `${place}: the siblings`).toEqual(['concurrent']);
      expect(rowsIn(join), `${place}: the join`).toEqual([joinOf(siblings)]);
      checked.push('join');
    }
    for (const put of tagsIn(table, 'data-kind', 'put')) {
      checkPut(put, joinOf(siblings), place);
      checked.push('put');
    }
  }
  const copies = tagsIn(root, 'data-holder').map((vector) => ({
    holder: valueOf(vector, 'data-holder') ?? '',
    row: rowOf(vector),
  }));
  return { checked, copies };
}
