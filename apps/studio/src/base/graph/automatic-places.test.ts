import { expect, test } from 'vitest';
import { drawingOf } from '../blocks/drawing.ts';
import { blockNode } from '../blocks/testkit/order-dag.ts';
import { automaticRowsOf, downwardLayoutOf } from './automatic-places.ts';
import { cardGraphOf } from './card-graph.ts';

function chainOf(count: number, key: string) {
  const nodes = Array.from({ length: count }, (_, at) =>
    blockNode(`n${at}`, 'blockGet', { block: 'get', key }),
  );
  const edges = nodes.slice(1).map(({ id }, at) => ({ from: `n${at}`, to: id }));
  return cardGraphOf(drawingOf({ nodes, edges }));
}

test('a drawing is laid out again only when its cards or lines change', () => {
  const { rows, places } = downwardLayoutOf(chainOf(30, 'a'), true);
  expect(rows.cuts).not.toEqual([]);
  expect(automaticRowsOf(chainOf(30, 'ab'), places)).toBe(rows);
  expect(downwardLayoutOf(chainOf(31, 'ab'), true).places.size).toBe(places.size + 1);
});
