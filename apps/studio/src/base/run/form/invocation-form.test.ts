import type { FunctionSummary } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { FORM_PORTS } from '@stormglass/core';
import {
  argumentFieldsOf,
  argumentsOf,
  fieldErrorsOf,
  readTyped,
  typedHint,
  typedText,
} from './invocation-form.ts';
import { inputRowsOf } from './input-rows.ts';
import { textsOfRun } from './texts-of-run.ts';

const fn = (name: string, parameters: string[], optional: string[] = []): FunctionSummary => ({
  name,
  version: 1,
  language: 'javascript',
  parameters,
  optional,
  usesCloud: false,
  timeoutMs: 1_000,
  memoryMb: 64,
});
const functions = new Map([
  ['increment', fn('increment', ['x'])],
  ['scale', fn('scale', ['x', 'by'], ['by'])],
]);
const dag = {
  nodes: [
    { id: 'inc', function: 'increment' },
    { id: 'sc', function: 'scale' },
  ],
  edges: [{ from: 'inc', to: 'sc', parameter: 'x' }],
};
const fields = argumentFieldsOf(dag, functions);

test('the arguments of a run become field texts, except truncated ones', () => {
  const nodes = new Map([
    ['inc', { arguments: { x: '"seattle"' } }],
    ['sc', { arguments: { x: '5', by: '[1, 2, 3…' } }],
  ]);
  expect(textsOfRun(fields, nodes)).toEqual(new Map([['inc-x', 'seattle']]));
});

test.each(['"[not kept]"', '{"token":"Bearer [masked]"}', '"[secret STRIPE]"'])(
  'the argument %s of a run does not reach the form',
  (x) => expect(textsOfRun(fields, new Map([['inc', { arguments: { x } }]])).size).toBe(0),
);

test('one field for each parameter that no edge binds', () => {
  expect(fields).toEqual([
    { id: 'inc-x', node: 'inc', parameter: 'x', isRequired: true },
    { id: 'sc-by', node: 'sc', parameter: 'by', isRequired: false },
  ]);
});

test.each([
  ['', 'empty', ''],
  ['4', 'json', 'number'],
  ['"4"', 'json', 'string'],
  ['[1,2]', 'json', 'list'],
  ['null', 'json', 'null'],
  ['{"a":1}', 'json', 'object'],
  ['hello there', 'text', 'text'],
  ['{"$ref":"weather:csv"}', 'reference', 'key'],
  ['{"$ref":"a","b":1}', 'json', 'object'],
])('%j is %s', (text, kind, hint) => {
  expect(readTyped(text).kind).toBe(kind);
  expect(typedHint(readTyped(text))).toBe(hint);
});

test.each(['Storm over the bay', '4', '', 'null', '{"$ref":"k"}', 4, null, ['a'], { $ref: 'k' }])(
  'the text for %j is read as the same value',
  (value) => {
    const typed = readTyped(typedText(value));
    expect(
      'value' in typed ? typed.value : typed.kind === 'reference' && { $ref: typed.key },
    ).toEqual(value);
  },
);

test('what is typed becomes the arguments, empty optional fields are left out', () => {
  expect(argumentsOf(fields, new Map([['inc-x', '4']]))).toEqual({
    ok: true,
    arguments: { inc: { x: 4 } },
  });
  expect(
    argumentsOf(
      fields,
      new Map([
        ['inc-x', '{"$ref": "k"}'],
        ['sc-by', ' two words '],
      ]),
    ),
  ).toEqual({ ok: true, arguments: { inc: { x: { $ref: 'k' } }, sc: { by: ' two words ' } } });
});

test('an empty required field is named', () => {
  const answer = argumentsOf(fields, new Map());
  expect(answer.ok).toBe(false);
  expect(answer.ok ? undefined : [...answer.errors]).toEqual([['inc-x', 'x of inc is required.']]);
});

test('a refusal of the server stands at the field it is about', () => {
  const problem = { type: 'missing-argument', title: 't', status: 400, detail: 'x is missing' };
  expect([...fieldErrorsOf({ ...problem, node: 'inc', parameter: 'x' }, fields)]).toEqual([
    ['inc-x', 'x is missing'],
  ]);
  expect([...fieldErrorsOf({ ...problem, node: 'other', parameter: 'x' }, fields)]).toEqual([]);
  expect([
    ...fieldErrorsOf(
      { ...problem, errors: [{ field: '/arguments/sc/by', message: 'too large' }] },
      fields,
    ),
  ]).toEqual([['sc-by', 'too large']]);
});

const open = (node: string, parameter: string, isRequired = true) => ({
  id: `${node}-${parameter}`,
  node,
  parameter,
  isRequired,
});

test('the card Input shows the fields of a lone object, and counts a long list', () => {
  const order = JSON.stringify({
    id: 'o-1',
    seats: ['a1', 'a2'],
    all: Array(24).fill(7),
    to: { a: 1 },
  });
  expect(inputRowsOf([open('a', 'order')], new Map([['a-order', order]]))).toEqual([
    { name: 'id', value: 'o-1' },
    { name: 'seats', value: 'a1, a2' },
    { name: 'all', value: '24 items' },
    { name: 'to', value: '1 field' },
  ]);
});

test('the card Input tells missing values from defaults, and parameters of one name apart', () => {
  const ports = [open('a', 'limit', false), open('a', 'x'), open('b', 'x')];
  expect(inputRowsOf(ports, new Map([['b-x', '{"$ref": "k"}']]))).toEqual([
    { name: 'a.x', value: undefined },
    { name: 'b.x', value: 'key k' },
    { name: 'limit', value: 'default' },
  ]);
});

test('a request goes to the node of its query and headers too, and its fields to open ports', () => {
  const nodes = [
    { id: 'request', function: 'requestFields' },
    { id: 'parts', function: 'blockParts', arguments: { form: { block: 'parts', names: [] } } },
    { id: 'get', function: 'blockGet', arguments: { form: { block: 'get', key: 'k' } } },
    { id: 'tax', function: 'tax' },
  ];
  const optional = [...FORM_PORTS];
  const own = argumentFieldsOf(
    { nodes, edges: [] },
    new Map([
      ['requestFields', { parameters: ['request'], optional: [] }],
      ['blockParts', { parameters: [...FORM_PORTS, 'request'], optional }],
      ['blockGet', { parameters: optional, optional }],
      ['tax', { parameters: ['total'], optional: [] }],
    ]),
  );
  expect(own.map(({ id }) => id)).toEqual(['request-request', 'tax-total']);
  const request = { body: { total: 7 }, query: { total: '9' } };
  expect(argumentsOf(own, new Map([['request-request', JSON.stringify(request)]]))).toEqual({
    ok: true,
    arguments: { request: { request }, parts: { request }, tax: { total: 7 } },
  });
});
