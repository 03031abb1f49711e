import { expect, test } from 'vitest';
import { hitsOf, placesOf } from './live-view.ts';

function dagOf(...edges: string[]) {
  const pairs = edges.map(([from = '', to = '']) => ({ from, to }));
  return { nodes: [...new Set(edges.join(''))].map((id) => ({ id })), edges: pairs };
}

test('a fan-out stands in one column, between its source and its sink', () => {
  const places = placesOf(dagOf('ab', 'ac', 'bd', 'cd'))!;
  expect([...places].map(([id, { x }]) => [id, x])).toEqual([
    ['a', 13],
    ['b', 50],
    ['c', 50],
    ['d', 87],
  ]);
  expect(places.get('b')!.y).toBeLessThan(places.get('c')!.y);
});

test.each([
  ['five layers', dagOf('ab', 'bc', 'cd', 'de')],
  ['four rows', dagOf('ab', 'ac', 'ad', 'ae')],
  ['an edge past a layer', dagOf('ab', 'bc', 'ac')],
])('a DAG with %s gets no places', (_, dag) => {
  expect(placesOf(dag)).toBeUndefined();
});

test('a stale read counts as a hit, unless it has made a trip', () => {
  const nodes = [{ hits: 5, stale: 3 }, { misses: 2 }];
  expect(hitsOf(nodes)).toMatchObject({ hits: 8, misses: 2 });
  expect(hitsOf(nodes, 3)).toMatchObject({ hits: 7, misses: 3 });
  expect(hitsOf([{}])).toBeUndefined();
});
