import type { DagEdge, DagNode } from '@stormglass/core';
import { expect, test } from 'vitest';
import { faultOf } from './block-fault.ts';
import { partsText } from './parts.ts';
import { sentenceOf } from './sentence.ts';
import { field, orderDag, TEMPLATE } from './testkit/order-dag.ts';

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
  expect(said(nodeOf('put-order'), [], { fields, value: fields })).toBe(
    'Put order:9007199254740993 = {id, total, …}',
  );
  const charge = (json: string) => said(nodeOf('post-charge'), [], { fields: json });
  expect(charge('{"id":7,"total":640}')).toBe('POST pay.example/charge with 7 640');
  expect(charge('{"id":7,"total":64')).toBe('POST pay.example/charge with 7 ‹total›');
  expect(charge('"[not kept]"')).toBe('POST pay.example/charge with ‹id› ‹total›');
  const request = '{"method":"POST","path":"/orders","headers":{"a":"lo';
  expect(said(nodeOf('request'), [], { request })).toBe('When POST /orders was called');
});

test('the ports of older blocks read as lines, lists, keys of the store, or the caller', () => {
  const get = { id: 'get-jar', function: 'getKey', arguments: { key: 'jar' } };
  const add = { id: 'add', function: 'addToNumber', arguments: { amount: 1, number: 0 } };
  const put = { id: 'put-jar', function: 'putKey', arguments: { key: 'jar' } };
  const edges = [
    { from: 'get-jar', to: 'add', parameter: 'number' },
    { from: 'add', to: 'put-jar', parameter: 'value' },
  ];
  const jar = { nodes: [get, add, put], edges };
  expect(jar.nodes.map((node) => partsText(sentenceOf(node, jar)!.parts))).toEqual([
    'Get jar',
    'Add 1 to ‹jar›',
    'Put jar = ‹sum›',
  ]);
  expect(said(put)).toBe('Put jar = ‹from the caller›');
  expect(said({ ...put, arguments: { key: 'a', value: { $ref: 'b' } } })).toBe(
    'Put a = the value of b',
  );
  const mail = { id: 'mail', function: 'httpRequest2', each: 'body' };
  const url = 'https://mail.example/v1/accounts/12345/messages?x=1';
  const line = { from: 'request', to: 'mail', parameter: 'body', value: 'result.customers' };
  expect(said({ ...mail, arguments: { method: 'POST', url } }, [line])).toBe(
    'POST …/messages with ‹each of customers›',
  );
});

test('a URL keeps the chips of its path, and those of its query follow', () => {
  const url = { text: ['https://a.example/users/', field('id'), '?q=', field('name')] };
  const fixed = { method: 'GET', url: TEMPLATE, templates: { url } };
  expect(said({ id: 'find', function: 'httpRequest', arguments: fixed })).toBe(
    'GET a.example/users/‹id› with ‹name›',
  );
});

test('code that a user has changed has no sentence, and nor has a wait among functions', () => {
  const functions = [{ name: 'putKeyByFields', source: 'export default () => 1' }];
  expect(sentenceOf(nodeOf('put-order'), { ...order, functions })).toBeUndefined();
  const nodes = [{ id: 'f', function: 'f' }, nodeOf('approve')];
  expect(nodes.map((node) => sentenceOf(node, { nodes, edges: [] }))).toEqual([
    undefined,
    undefined,
  ]);
});

test('a failure names its row: by the field that the block has refused, or that the run lacked', () => {
  const rowOf = (fields: string, thrown = {}) =>
    faultOf(sentenceOf(nodeOf('post-charge'), order, { fields })!, thrown)?.row.path;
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
    const sentence = sentenceOf(nodeOf('post-charge'), { ...order, nodes }, { fields: '{}' });
    return faultOf(sentence!, undefined)?.isOfInput;
  };
  expect([isOfInput('requestFields'), isOfInput('getKey')]).toEqual([true, false]);
});
