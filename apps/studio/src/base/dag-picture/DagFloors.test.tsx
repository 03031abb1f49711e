import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { Cache } from './DagFloors.tsx';

function textOf(...keys: string[]): string {
  const caches = keys.map((key, at) => ({
    ...{ worker: `w${at + 1}`, machine: 'm1' },
    held: [{ name: key, value: `${7 + at}` }],
  }));
  const markup = renderToStaticMarkup(<Cache caches={caches} rows={1} noKeys="" />);
  return markup.replaceAll(/(?:<[^>]*>| )+/gu, ' ').trim();
}

test('a card that caches share names the key of each value', () => {
  expect(textOf('stock', 'stock')).toBe('Caches of m1 stock w1 7 w2 8');
  expect(textOf('stock', 'price')).toBe('Caches of m1 2 workers w1 stock 7 w2 price 8');
});
