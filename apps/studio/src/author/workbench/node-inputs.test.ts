import { describe, expect, test } from 'vitest';
import { readTyped } from '../../base/run/form/invocation-form.ts';
import { editorText, lineText } from '../inputs/input-text.ts';
import {
  inputsAlong,
  inputsAt,
  inputsOfRun,
  NO_INPUTS,
  readInputs,
  withEdits,
} from './node-inputs.ts';

const ports = [
  { name: 'order', required: true },
  { name: 'note', required: false },
];
const textsOf = (texts: Record<string, string>) => new Map(Object.entries(texts));
const sent = (...[inputs, defaults = new Map()]: [typeof NO_INPUTS, Map<string, unknown>?]) => {
  const { values, errors } = readInputs(ports, inputs, defaults);
  return { values: Object.fromEntries(values), errors: Object.fromEntries(errors) };
};

describe('the inputs of a run', () => {
  const record = { dag: 'shop', arguments: { reserve: { note: 'the whole text' } } };

  test('come from the trace, and in full from the request', () => {
    const ran = { arguments: { order: '{"id":7}', note: '"the who' } };
    expect(sent(inputsOfRun(record, 'reserve', ran))).toEqual({
      values: { order: { id: 7 }, note: 'the whole text' },
      errors: {},
    });
  });

  test('are those of the request if the run has no trace', () => {
    const alone = { arguments: { order: '7' } };
    expect(sent(inputsOfRun(alone, 'reserve', undefined)).values).toEqual({ order: '7' });
  });

  test('are missing if the history was told not to keep them', () => {
    const ran = { arguments: { order: '"[not kept]"' } };
    expect(sent(inputsOfRun(record, 'pack', ran)).errors).toHaveProperty('order');
  });

  test('a truncated one stops the run, even where it is optional, until a value is typed', () => {
    const inputs = inputsOfRun(record, 'pack', { arguments: { order: '1', note: '["a","b' } });
    expect(inputs.truncated).toEqual(textsOf({ note: '["a","b' }));
    expect(sent(inputs)).toEqual({
      values: { order: 1 },
      errors: { note: 'A truncated value is never sent.' },
    });
    expect(sent(withEdits(inputs, textsOf({ note: '[]' })))).toEqual({
      values: { order: 1, note: [] },
      errors: {},
    });
  });
});

test('an empty input takes the node’s default, and is otherwise missing', () => {
  expect(sent(NO_INPUTS, new Map([['order', 3]])).values).toEqual({ order: 3 });
  expect(sent(NO_INPUTS).errors).toEqual({ order: 'order needs a value.' });
});

test('broken JSON is refused with its place, and not sent as text', () => {
  const typed = withEdits(NO_INPUTS, textsOf({ order: '{\n  "id": 7,\n}', note: 'two words' }));
  expect(sent(typed)).toEqual({
    values: { note: 'two words' },
    errors: { order: expect.stringContaining('line 2, column 10') },
  });
});

test.each([
  [''],
  ['7'],
  ['a\nb'],
  ['{'],
  [null],
  [{ items: ['tea', { sku: 'a long name' }], at: {} }],
])('%j survives the editor and the run form’s one line', (value) => {
  const line = lineText(editorText(value));
  expect(line).not.toContain('\n');
  expect(readTyped(line)).toMatchObject({ value });
});

test('a node takes the results beside it along its lines, and its fixed values as they are now', () => {
  const edges = [
    {
      from: 'cart',
      to: 'post',
      parameter: 'body',
      value: 'result.seats',
      when: 'result.total > 500',
    },
    { from: 'new', to: 'post', parameter: 'headers' },
  ];
  const beside = inputsAlong(edges, ['{"seats": 3, "total": 1}', undefined]);
  const node = { id: 'post', function: 'httpRequest', arguments: { url: 'now' } };
  const ofRun = { texts: new Map([['url', '"then"']]), truncated: new Map() };
  expect(inputsAt({ node, edges }, ofRun, [], beside).texts).toEqual(new Map([['body', '3']]));
});
