import { expect, test } from 'vitest';
import { orderDag } from '../blocks/testkit/order-dag.ts';
import type { Drawing } from './arrange.ts';
import { columnOf } from './column.ts';

const { nodes, edges } = orderDag();
const WHOLE = 'POST pay.example/charge with 9007199254740993 640';
const drawing: Drawing = {
  items: nodes.toReversed().map(({ id }) => ({ id, x: 0, y: 0, sentence: [WHOLE, 'POST'] })),
  edges,
  rowsHeight: 56,
  labelOf: ({ when }) => when,
};

test('blocks stand one below the other in their order, within the room, without implied lines', () => {
  const { boxes, wires, width } = columnOf(drawing, 360)!;
  expect(boxes.map(({ id }) => id)).toEqual(nodes.map(({ id }) => id));
  for (const [at, { y, height }] of boxes.slice(0, -1).entries())
    expect(boxes[at + 1]!.y).toBeGreaterThan(y + height);
  expect(width).toBeLessThanOrEqual(360);
  expect(wires.map(({ edge }) => `${edge.from} ${edge.to}`).toSorted()).toEqual([
    'approve post-charge',
    'put-order approve',
    'put-order post-charge',
    'request put-order',
  ]);
  // The line that passes the wait does so beside it.
  expect(wires.find(({ edge }) => edge.when === 'else')!.middle.x).toBeLessThan(boxes[2]!.x);
});

test('a DAG of functions keeps its own places', () => {
  const items = drawing.items.map((item) => ({ ...item, sentence: undefined }));
  expect(columnOf({ ...drawing, items }, 360)).toBeUndefined();
});
