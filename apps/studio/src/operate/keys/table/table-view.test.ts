import { expect, test } from 'vitest';
import { cellText, changeText, columnsOf } from './columns.ts';
import {
  blockerOf,
  codeOf,
  sortBy,
  typedText,
  valueOfTyped,
  viewOf,
  withCondition,
} from './table-view.ts';

const indexes = [
  { name: 'by-status', prefix: 'order:', fields: ['status', 'placed'], status: 'ready' as const },
  { name: 'by-customer', prefix: 'order:', fields: ['customer'], status: 'ready' as const },
];
const at = (where: object, more = {}) =>
  viewOf({ index: 'by-status', where: JSON.stringify(where), ...more }, indexes);

test('a condition never leaves a query that skips a field', () => {
  const both = at({ status: 'open', placed: { gte: '2026' } });
  expect(withCondition(both, 'status', 'paid')).toEqual({
    where: '{"status":"paid","placed":{"gte":"2026"}}',
  });
  expect(withCondition(both, 'status', { lt: 'p' })).toEqual({ where: '{"status":{"lt":"p"}}' });
  expect(withCondition(both, 'status', undefined)).toEqual({ where: undefined });
  expect([blockerOf(at({}), 'placed'), blockerOf(at({ status: null }), 'placed')]).toEqual([
    'status',
    undefined,
  ]);
});

test('a heading turns the order, takes another index, or has none to sort by', () => {
  const open = at({ status: 'open' });
  expect(sortBy(open, indexes, 'placed')).toEqual({ order: 'desc' });
  expect(sortBy(open, indexes, 'customer')).toMatchObject({
    index: 'by-customer',
    where: undefined,
  });
  expect(sortBy(open, indexes, undefined)).toMatchObject({ prefix: 'order:', index: undefined });
  expect(sortBy(open, indexes, 'total')).toBeUndefined();
});

test('an address with a search, or with a broken filter, still gives a view', () => {
  expect(at({ status: 'open' }, { contains: 'a', prefix: 'o' })).toMatchObject({
    prefix: 'o',
    index: undefined,
    whereError: undefined,
  });
  expect(at({ status: [] }).whereError).toContain('where.status');
  expect(codeOf(at({ 'a.b': 1 }, { order: 'desc' })).replaceAll(/\s+/gu, ' ')).toContain(
    '({ index: "by-status", where: { "a.b": 1 }, order: "desc" });',
  );
});

test('a typed value has the type of its column, and comes back as it was shown', () => {
  expect([
    valueOfTyped('2026', ['2026-01']),
    valueOfTyped('2026', [7]),
    valueOfTyped('null', ['a']),
  ]).toEqual(['2026', 2026, null]);
  for (const value of ['open', '42', 42, 'null', null, true, '', ' a', '"a"'])
    expect(valueOfTyped(typedText(value), [])).toBe(value);
});

test('columns are the indexed fields and then the commonest, or the whole value', () => {
  const rows = (...values: unknown[]) => values.map((value, key) => ({ key: `${key}`, value }));
  expect(
    columnsOf(rows({ rare: 'a', total: 1 }, { total: 2, to: { city: 'Oslo' } }), ['to.city']),
  ).toEqual([
    { field: 'to.city', isNumber: false },
    { field: 'total', isNumber: true },
    { field: 'rare', isNumber: false },
    { field: 'to', isNumber: false },
  ]);
  expect(columnsOf(rows(1, 2), [])).toEqual([{ field: '$value', isNumber: true }]);
  expect([['g1', 'g2'], [{}]].map((one) => cellText(one, new Date(0)).text)).toEqual([
    'g1, g2',
    '1 item',
  ]);
  expect(changeText({ total: 200, to: 'a' }, { total: 400, to: 'a' })).toBe('total 200 → 400');
});
