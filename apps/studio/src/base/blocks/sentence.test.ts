import type { DagEdge, DagNode } from '@stormglass/core';
import { expect, test } from 'vitest';
import { faultOf } from './block-fault.ts';
import { partsText } from './parts.ts';
import { sentenceOf } from './sentence.ts';
import { blockNode, field, orderDag } from './testkit/order-dag.ts';

const order = orderDag();
const nodeOf = (id: string) => order.nodes.find((node) => node.id === id)!;

function said(node: DagNode, edges: DagEdge[] = [], values?: Record<string, string>) {
  const program = { nodes: [...order.nodes, node], edges: [...order.edges, ...edges] };
  const sentence = sentenceOf(node, program, values);
  return sentence && partsText(sentence.parts);
}

test('each block of a webhook is a sentence, and its chips name fields and sources', () => {
  expect(order.nodes.map((node) => said(node))).toEqual([
    'When called with a request',
    'Put order:‹id› = ‹request›',
    'Wait up to 3 d for approval',
    'POST pay.example/charge with ‹id› ‹total›',
  ]);
});

test('in a run the chips hold the values, as far as the trace has them', () => {
  const fields = '{"id":"9007199254740993","total":640,"email":"ann@example.com"}';
  expect(said(nodeOf('put-order'), [], { from1: fields })).toBe(
    'Put order:9007199254740993 = {id, total, …}',
  );
  const charge = (json: string) => said(nodeOf('post-charge'), [], { from1: json });
  expect(charge('{"id":7,"total":640}')).toBe('POST pay.example/charge with 7 640');
  expect(charge('{"id":7,"total":64')).toBe('POST pay.example/charge with 7 ‹total›');
  expect(charge('"[not kept]"')).toBe('POST pay.example/charge with ‹id› ‹total›');
  const request = '{"method":"POST","path":"/orders","headers":{"a":"lo';
  expect(said(nodeOf('request'), [], { request })).toBe('When POST /orders was called');
});

test('a URL keeps the chips of its path, and those of its query follow', () => {
  const url = { $text: ['https://a.example/users/', field('id'), '?q=', field('name')] };
  expect(said(blockNode('find', 'blockRequest', { block: 'request', method: 'GET', url }))).toBe(
    'GET a.example/users/‹id› with ‹name›',
  );
});

test('code that a user has changed has no sentence, and nor has a wait among functions', () => {
  const functions = [{ name: 'blockPut', source: 'export default () => 1' }];
  expect(sentenceOf(nodeOf('put-order'), { ...order, functions })).toBeUndefined();
  const nodes = [{ id: 'f', function: 'f' }, nodeOf('approve')];
  expect(nodes.map((node) => sentenceOf(node, { nodes, edges: [] }))).toEqual([
    undefined,
    undefined,
  ]);
});

test('a failure names its row: by the field that the block has refused, or that the run lacked', () => {
  const rowOf = (fields: string, thrown = {}) =>
    faultOf(sentenceOf(nodeOf('post-charge'), order, { from1: fields })!, thrown)?.row.path;
  expect(rowOf('{"id":7}')).toEqual(['amount']);
  expect(rowOf('{"id":"","total":1}', { code: 'bad-field', cause: { message: 'id' } })).toEqual([
    'order',
  ]);
  expect(rowOf('{"id":7,"total":1}', { code: '503' })).toBeUndefined();
  // The trace has cut the value, so nobody knows whether it had the field.
  expect(rowOf('{"id":7,"note":"lo')).toBeUndefined();
});

test('only a field of the request counts as a fault of the input', () => {
  const isOfInput = (source: string) => {
    const nodes = [{ id: 'request', function: source }, ...order.nodes.slice(1)];
    const sentence = sentenceOf(nodeOf('post-charge'), { ...order, nodes }, { from1: '{}' });
    return faultOf(sentence!, undefined)?.isOfInput;
  };
  expect([isOfInput('blockStart'), isOfInput('parse')]).toEqual([true, false]);
});
