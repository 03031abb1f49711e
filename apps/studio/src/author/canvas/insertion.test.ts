import type { DagEdge } from '@stormglass/core';
import { expect, test } from 'vitest';
import { applyGesture } from '../../base/document/command.ts';
import { fromDagBody } from '../../base/document/document.ts';
import { afterEdgeCommands } from './after-edge.ts';
import { refusalAtPort, replacedBy } from './connection-rule.ts';
import { insertionInto } from './insertion.ts';

const documentWith = (...edges: DagEdge[]) =>
  fromDagBody({
    nodes: ['a', 'b', 'c', 'new'].map((id) => ({ id, function: 'f' })),
    edges,
    layout: { a: { x: 0, y: 0 }, b: { x: 264, y: 0 }, c: { x: 528, y: 0 }, new: { x: 0, y: 400 } },
  });

function inserted(...edges: DagEdge[]) {
  const document = documentWith(...edges);
  const node = { id: 'new', place: { x: 130, y: 8 }, parameter: 'first' };
  return applyGesture(document, { label: '', commands: insertionInto(document, edges[0]!, node) });
}

test('an inserted node takes the condition and the value, and the edge keeps its turn in a join', () => {
  const other = { from: 'b', to: 'c', parameter: 'x' };
  const output = { when: 'result > 1', value: 'result.id' };
  expect(inserted({ from: 'a', to: 'c', parameter: 'x', ...output }, other).edges).toEqual([
    { from: 'a', to: 'new', parameter: 'first', ...output },
    { from: 'new', to: 'c', parameter: 'x' },
    other,
  ]);
});

test('an edge without data becomes two of those, and the nodes beyond make room', () => {
  const { edges, places } = inserted({ from: 'a', to: 'b' });
  expect(edges).toEqual([
    { from: 'a', to: 'new' },
    { from: 'new', to: 'b' },
  ]);
  expect(['a', 'new', 'b', 'c'].map((id) => places.get(id)?.x)).toEqual([0, 264, 528, 792]);
});

test('an edge to a taken port replaces the edge there, unless conditions make it a join', () => {
  const [taken, drawn] = ['b', 'a'].map((from) => ({ from, to: 'c', parameter: 'x' }));
  const document = documentWith(taken!);
  expect(replacedBy(document, drawn!)).toBe(taken);
  expect(refusalAtPort(document, undefined, drawn!)).toBeUndefined();
  expect(replacedBy(document, { ...drawn!, when: 'else' })).toBeUndefined();
  expect(refusalAtPort(document, undefined, taken!)?.reason).toBe('Already linked.');
});

test('a node that is inserted into a required edge is required in its place', () => {
  expect(inserted({ from: 'a', to: 'b', required: true }).edges).toEqual([
    { from: 'a', to: 'new' },
    { from: 'new', to: 'b', required: true },
  ]);
});

test.each([
  [undefined, undefined, [true, true]],
  ['result.ok', 'result.ok', [true, true]],
  ['error', 'error', [undefined, undefined]],
  ['else', 'result.ok', [undefined, undefined]],
])('after an edge with %j, one with %j makes them required: %j', (first, second, required) => {
  const document = documentWith(
    { from: 'a', to: 'c', when: first, required: true },
    ...(first === 'else' ? [{ from: 'a', to: 'b', parameter: 'x', when: 'result > 500' }] : []),
  );
  const commands = afterEdgeCommands(document, { from: 'b', to: 'c', when: second });
  const { edges } = applyGesture(document, { label: '', commands });
  expect(edges.filter(({ to }) => to === 'c').map((edge) => edge.required)).toEqual(required);
});
