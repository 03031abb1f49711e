import { expect, test } from 'vitest';
import { sourceExcerpt } from './source-excerpt.ts';

test('the excerpt has two lines on each side, without their common indentation', () => {
  const source = ['a', '  b', '', '    c.größe()', '  d', '  e', 'f'].join('\r\n');
  expect(sourceExcerpt(source, 4, 7)).toEqual([
    { number: 2, before: 'b' },
    { number: 3, before: '' },
    { number: 4, before: '  c.', culprit: 'größe', after: '()' },
    { number: 5, before: 'd' },
    { number: 6, before: 'e' },
  ]);
});

test('a long line is cut on both sides of the culprit, between characters', () => {
  const side = '😀'.repeat(1_000);
  const kept = '😀'.repeat(23);
  expect(sourceExcerpt(`${side} here ${side}`, 1, side.length + 2)).toEqual([
    { number: 1, before: `…${kept} `, culprit: 'here', after: ` ${kept}…` },
  ]);
});

test('a position that the source does not have marks nothing', () => {
  expect(sourceExcerpt('a', 2, 1)).toEqual([]);
  expect(sourceExcerpt('a', 1, 9)).toEqual([{ number: 1, before: 'a' }]);
  expect(sourceExcerpt('a', 1)).toEqual([{ number: 1, before: 'a' }]);
});
