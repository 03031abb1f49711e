import { expect, test } from 'vitest';
import { columnWidthsOf } from './column-width.ts';

const cell = (key: string, text: string) => ({
  name: 'f',
  detail: '',
  values: [1, 2].map(() => ({ key, text })),
});

test('a long key widens its own column until it is whole, and a long value only a little', () => {
  const key = 'order:held:samovar:large';
  const cells = [cell(key, '12'), cell('k', 'x'.repeat(200)), cell('k', '1')];
  const [ofKey = 0, ...others] = columnWidthsOf(cells);
  expect(ofKey).toBeGreaterThan(7.2 * (key.length + 2));
  expect(others).toEqual([170, 48]);
});
