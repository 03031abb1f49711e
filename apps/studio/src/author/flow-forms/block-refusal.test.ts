import { expect, test } from 'vitest';
import { Drawer } from '../edits/testkit/drawer.ts';
import { groupRefusal } from './group-plan.ts';

const field = (path: string) => ({ $field: path });
const put = (value = 1) => ({ block: 'put', key: 'k', value });

function drawn(...cards: [id: string, card: object, after?: unknown][]) {
  const drawer = new Drawer();
  for (const [id, card, after] of cards) expect(drawer.add(id, card, after)).toBeUndefined();
  return drawer;
}

test('blocks become a sub-DAG only if no chip passes its border', () => {
  const { sketch } = drawn(
    ['a', put(field('request.id'))],
    ['b', put(), 'a'],
    ['c', put(field('b')), 'b'],
    ['d', put(), 'c'],
  );
  const refusalOf = (...ids: string[]) =>
    groupRefusal({
      document: sketch.document,
      callees: sketch.callees,
      ids: new Set(ids),
      dags: undefined,
      texts: new Map(),
    });
  expect(refusalOf('a', 'b', 'c')).toContain('a uses a field of the request');
  expect(refusalOf('c', 'd')).toContain('c uses a field of b');
  expect(refusalOf('b', 'c', 'd')).toBeUndefined();
});
