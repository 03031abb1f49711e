import { expect, test } from 'vitest';
import { partsText } from '../blocks/parts.ts';
import { blockNode, orderDag } from '../blocks/testkit/order-dag.ts';
import { blockChangesOf, withoutForms } from './block-changes.ts';

type Dag = ReturnType<typeof orderDag>;

const describedChanges = (before: Dag, after: Dag) =>
  blockChangesOf(before, after).map(({ id, change, rows }) => [
    `${id} ${change}`,
    ...rows.map(({ row, before: was, after: is }) =>
      [row.label, ...row.path, was && partsText(was.parts), is && partsText(is.parts)].join('|'),
    ),
  ]);

test('a changed row has its old and its new value, and a text differs from a number', () => {
  expect(describedChanges(orderDag(900), orderDag())).toEqual([
    ['post-charge changed', 'Body|amount|900|‹total›'],
  ]);
  expect(describedChanges(orderDag(900), orderDag('900'))).toEqual([
    ['post-charge changed', 'Body|amount|900|"900"'],
  ]);
  expect(describedChanges(orderDag(), orderDag())).toEqual([]);
});

test('a new block lists its rows, and a removed one only its sentence', () => {
  const get = blockNode('get-a', 'blockGet', { block: 'get', key: 'a' });
  const more = { ...orderDag(), nodes: [...orderDag().nodes, get] };
  expect(describedChanges(orderDag(), more)).toEqual([['get-a added', 'Key||a']]);
  expect(describedChanges(more, orderDag())).toEqual([['get-a removed']]);
});

test('the text of a version keeps a form whose change no row tells', () => {
  const formsIn = (dag: Dag, other: Dag) =>
    withoutForms(dag, other, blockChangesOf(other, dag)).nodes.flatMap((node) =>
      node.arguments === undefined ? [] : node.id,
    );
  expect(formsIn(orderDag(), orderDag(900))).toEqual([]);
  const withGet = (settings: object) => ({
    nodes: [blockNode('get-a', 'blockGet', { block: 'get', key: 'a', ...settings })],
    edges: [],
  });
  expect(formsIn(withGet({ catchesFields: true }), withGet({}))).toEqual(['get-a']);
});
