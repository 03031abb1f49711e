import { expect, test } from 'vitest';
import { columnWidthOf } from './column-width.ts';

const widthFor = (key: string, text: string) =>
  columnWidthOf([{ name: 'f', detail: '', values: [1, 2].map(() => ({ key, text })) }]);

test('a long key widens the columns until it is whole, and a long value only a little', () => {
  const key = 'order:held:samovar:large';
  expect(widthFor(key, '12')).toBeGreaterThan(7.2 * (key.length + 2));
  expect(widthFor('k', 'x'.repeat(200))).toBe(170);
});
