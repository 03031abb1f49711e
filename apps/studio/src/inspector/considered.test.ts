import type { ReadRecord } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { argumentRowsOf } from './argument-source.ts';
import { consideredOf } from './considered.ts';

const read: ReadRecord = {
  kind: 'cache.read',
  seq: 1,
  at: 1,
  invocation: 'i',
  attempt: 1,
  worker: 'w1',
  node: 'a',
  key: 'audience',
  outcome: 'upstream',
  version: { o: 1, a: 2 },
  siblings: 1,
  rule: 'causal/fetch-upstream',
  because: 'b',
  held: [
    { source: 'local', verdict: 'too-old', version: { a: 2 } },
    { source: 'upstream', from: 'w3', verdict: 'no-answer' },
    { source: 'upstream', from: 'w2', verdict: 'served' },
  ],
  required: { o: 1 },
  found: { a: 2 },
  from: 'w2',
  bytes: 1,
  durationUs: 1,
};

test('every candidate of the event is a row', () => {
  expect(consideredOf(read)).toEqual([
    {
      where: 'cache w1',
      mark: 'refused',
      isTaken: false,
      words: 'lacks what this run needs',
      version: { a: 2 },
    },
    { where: 'cache w3', mark: 'refused', isTaken: false, words: 'did not answer' },
    { where: 'cache w2', mark: 'upstream', isTaken: true, words: 'served' },
  ]);
});

test('an own write that was joined with the stored value shows both as taken', () => {
  const held: ReadRecord['held'] = [
    { source: 'own-write', verdict: 'joined', version: { a: 2 } },
    { source: 'store', from: 's1', verdict: 'joined', version: { o: 1 } },
  ];
  expect(consideredOf({ ...read, held })).toMatchObject([
    { where: 'own write', mark: 'hit', isTaken: true },
    { where: 'storage s1', mark: 'miss', isTaken: true },
  ]);
});

test('each argument says where it came from, and what has not arrived is awaited', () => {
  const edges = [
    { from: 'inc', to: 'sq', parameter: 'x' },
    { from: 'other', to: 'sq', parameter: 'y' },
    { from: 'inc', to: 'else', parameter: 'z' },
  ];
  expect(argumentRowsOf('sq', { arguments: { x: '5', by: '{"a":1}' } }, edges)).toEqual([
    { parameter: 'x', text: '5', source: 'result of inc', from: 'inc' },
    { parameter: 'by', text: '{\n  "a": 1\n}', source: 'given to the run', from: undefined },
    { parameter: 'y', text: undefined, source: 'result of other', from: 'other' },
  ]);
});
