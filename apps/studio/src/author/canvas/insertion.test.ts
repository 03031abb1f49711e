import type { DagEdge } from '@stormglass/core';
import { expect, test } from 'vitest';
import { applyGesture } from '../../base/document/command.ts';
import { type DagDocument, fromDagBody, toDagBody } from '../../base/document/document.ts';
import { outputLabel, outputsOf } from '../../base/document/outputs.ts';
import { insertionInto } from './insertion.ts';
import { bringsList, listCommands } from './lists.ts';
import { APPROVAL, newNode } from './new-node.ts';
import { edited as after } from './testkit/drawing.ts';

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
    { from: 'a', to: 'new', ...output },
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

test('a node that is inserted into a required edge is required in its place', () => {
  expect(inserted({ from: 'a', to: 'b', required: true }).edges).toEqual([
    { from: 'a', to: 'new' },
    { from: 'new', to: 'b', required: true },
  ]);
});

const place = { x: 0, y: 800 };
const ok = { from: 'approve', to: 'c', when: 'result.ok' };
const large = 'result > 500';

function withApproval(...edges: DagEdge[]): DagDocument {
  const document = after(documentWith(), newNode(documentWith(), APPROVAL, place).commands);
  return { ...document, edges };
}

function approved(...edges: DagEdge[]) {
  const document = withApproval(...edges);
  const wait = { id: 'approve', place, parameter: 'question' };
  return after(document, insertionInto(document, edges[0]!, wait)).edges;
}

test('an approval has Yes, No and Timed out, also if it was stored with else', () => {
  const labelsOf = (document: DagDocument) =>
    outputsOf(document, 'approve').map((output) => outputLabel(document, 'approve', output));
  const refused = { from: 'approve', to: 'b', when: 'else' };
  expect(labelsOf(withApproval())).toEqual(['Yes', 'No', 'Timed out']);
  expect(labelsOf(withApproval(ok, refused))).toEqual(['Yes', 'No', 'Timed out']);
  expect(labelsOf(withApproval({ ...ok, parameter: 'x' }))).toEqual([
    'Yes',
    'No',
    'Yes → result',
    'Timed out',
  ]);
  const alone = after(withApproval(refused), [
    { type: 'set-output', node: 'approve', after: { when: 'error' } },
  ]);
  expect([labelsOf(alone), toDagBody(alone).edges]).toEqual([
    ['Yes', 'No', 'else', 'Timed out', 'error'],
    [refused],
  ]);
});

test('an approval on an edge gets its value and its outcome, and passes the value on after a Yes', () => {
  const data = { from: 'a', to: 'c', parameter: 'x' };
  const question = { from: 'a', to: 'approve', parameter: 'question' };
  const passed = { ...ok, parameter: 'x', value: 'result.question' };
  expect(approved(data)).toEqual([question, ok, passed]);
  expect(approved({ from: 'a', to: 'c', required: true })).toEqual([
    question,
    { ...ok, required: true },
  ]);
  expect(approved({ ...data, when: large }, { from: 'a', to: 'c', when: large })).toEqual([
    { from: 'a', to: 'approve', when: large },
    { ...question, when: large },
    ok,
    passed,
  ]);
});

test('else is not taken for a condition that has no edge', () => {
  const small = after(documentWith({ from: 'a', to: 'b', when: 'else' }), [
    { type: 'set-output', node: 'a', after: { when: large } },
  ]);
  const conditions = (document: DagDocument) => toDagBody(document).edges?.map(({ when }) => when);
  expect(conditions(small)).toEqual([`!(${large})`]);
  const both = after(small, [{ type: 'connect', edge: { from: 'a', to: 'c', when: large } }]);
  expect(conditions(both)).toEqual(['else', large]);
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

test('each is offered for a list, by the last result and never by a name', () => {
  const offers = (parameter: string, value: string, result?: object) =>
    bringsList(documentWith(), { from: 'a', to: 'b', parameter, value }, result && { result });
  expect(offers('seat', 'result.seats')).toBe(false);
  expect(offers('seat', 'result.row', { row: [1] })).toBe(true);
  expect(offers('seat', 'result.seats', { seats: 3 })).toBe(false);
  expect(offers('seats', 'result.seats', { seats: [1] })).toBe(true);
});
