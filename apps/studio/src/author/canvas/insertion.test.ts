import { type DagEdge, edgeWarningsOf, signaturesOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { applyGesture, type Command } from '../../base/document/command.ts';
import { type DagDocument, fromDagBody, toDagBody } from '../../base/document/document.ts';
import { outputsOf } from '../../base/document/outputs.ts';
import { afterEdgeCommands, newAlternatives } from './after-edge.ts';
import { refusalAtPort, replacedBy } from './connection-rule.ts';
import { insertionInto } from './insertion.ts';
import { edgesToNode } from './interactions/link-targets.ts';
import { bringsList, listCommands } from './lists.ts';
import { APPROVAL, newNode } from './new-node.ts';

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

const after = (document: DagDocument, commands: readonly Command[]) =>
  applyGesture(document, { label: '', commands });
const connected = (document: DagDocument, ...edges: DagEdge[]) =>
  after(
    document,
    edges.map((edge) => ({ type: 'connect', edge })),
  );
const place = { x: 0, y: 800 };
const ok = { from: 'approve', to: 'c', when: 'result.ok' };
const large = 'result > 500';

function withApproval(...edges: DagEdge[]): DagDocument {
  const document = documentWith(...edges);
  return after(document, newNode(document, APPROVAL, place).commands);
}

function approved(...edges: DagEdge[]) {
  const document = withApproval(...edges);
  const wait = { id: 'approve', place, parameter: 'question' };
  const result = after(document, insertionInto(document, edges[0]!, wait));
  expect(
    edgeWarningsOf(
      result,
      signaturesOf(() => undefined),
    ),
  ).toEqual([]);
  return result.edges;
}

test('a new approval has only ok and else, and its answer fills no port of the node it is dropped on', () => {
  const document = withApproval();
  expect(outputsOf(document, 'approve')).toEqual([
    { when: 'result.ok' },
    { when: 'else' },
    { when: 'timeout' },
  ]);
  const callees = new Map([['f', { parameters: ['x'], optional: [] }]]);
  const from = { kind: 'result', node: 'approve', when: 'result.ok' } as const;
  expect(edgesToNode(document, callees, from, { node: 'c', isOnTitle: false })).toEqual([ok]);
});

test('an approval on an edge leaves the data its way, and the target needs a Yes', () => {
  const data = { from: 'a', to: 'c', parameter: 'x' };
  const question = { from: 'a', to: 'approve', parameter: 'question' };
  expect(approved(data)).toEqual([data, question, { ...ok, required: true }]);
  expect(approved({ from: 'a', to: 'c', required: true })).toEqual([
    question,
    { ...ok, required: true },
  ]);
  expect(approved({ ...data, when: large }, { ...data, when: 'else' }).slice(2)).toEqual([
    { ...question, when: large },
    ok,
    { from: 'a', to: 'c', when: 'else' },
  ]);
});

test('else is not taken for a condition that has no edge', () => {
  const refused = connected(withApproval(), { from: 'approve', to: 'b', when: 'else' });
  const conditions = (document: DagDocument) => toDagBody(document).edges?.map(({ when }) => when);
  expect(conditions(refused)).toEqual(['!(result.ok)']);
  expect(conditions(connected(refused, ok))).toEqual(['else', 'result.ok']);
});

test('required edges become alternatives once they exclude each other, but two approvals never do', () => {
  const small = { from: 'a', to: 'c', when: 'else', required: true };
  const asked = { from: 'a', to: 'approve', when: large };
  const required = (...edges: DagEdge[]) => {
    const document = connected(withApproval(), { ...ok, required: true }, ...edges);
    expect(newAlternatives(document, document)).toEqual([]);
    return after(document, newAlternatives(withApproval(), document)).edges.filter(
      (edge) => edge.required,
    ).length;
  };
  expect(required(small, { from: 'a', to: 'b', when: large })).toBe(2);
  expect(required(small, asked)).toBe(0);
  expect(
    required(
      small,
      asked,
      { from: 'a', to: 'b', when: large },
      { from: 'b', to: 'c', required: true },
    ),
  ).toBe(3);
});

test('For each sets the port and its edge at once, and an edge keeps its condition', () => {
  const edge = { from: 'a', to: 'c', parameter: 'seat', when: large };
  const document = documentWith(edge);
  const listed = (from: string | undefined) =>
    after(
      document,
      listCommands(document, document.nodes[2]!, { port: 'seat', from, value: 'result.seats' }),
    );
  expect(listed('a').nodes[2]?.each).toBe('seat');
  expect(listed('a').edges).toEqual([{ ...edge, value: 'result.seats' }]);
  expect(listed('b').edges).toEqual([
    { from: 'b', to: 'c', parameter: 'seat', value: 'result.seats' },
  ]);
  expect(listed(undefined).edges).toEqual([]);
});

test('each is offered for a list, by the last result or else by its name', () => {
  const offers = (parameter: string, value: string, result?: string) =>
    bringsList(documentWith(), { from: 'a', to: 'b', parameter, value }, result);
  expect(offers('seat', 'result.seats')).toBe(true);
  expect(offers('seat', 'result.row', '{"row":[1]}')).toBe(true);
  expect(offers('seat', 'result.seats', '{"seats":3}')).toBe(false);
  expect(offers('seats', 'result.seats', '{"seats":[1]}')).toBe(false);
  expect(offers('place', 'result.address')).toBe(false);
});
