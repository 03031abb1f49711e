// The compact form of `executor.start` decodes to the original.
import { emptySession, type Schedule } from '@stormglass/core';
import { expect, test } from 'vitest';
import type { MessageOf } from '../protocol/role-message.ts';
import { LinkDecoder, LinkEncoder } from './link-codec.ts';

type Start = MessageOf<'executor.start'>;

const planCalled = (
  dag: string,
): Pick<Start, 'dag' | 'nodes' | 'edges' | 'withoutCloud' | 'versions'> => ({
  dag,
  nodes: [
    { id: 'f', function: 'f' },
    { id: 'g', function: 'g' },
  ],
  edges: [{ from: 'f', to: 'g', parameter: 'x' }],
  withoutCloud: ['f'],
  versions: new Map([['f', 1]]),
});
const plan = planCalled('d');

const place = { worker: 'w1', executor: 'w1/e1' };
const onOneExecutor: Schedule = new Map([
  ['f', place],
  ['g', place],
]);

const start = (invocation: string, differences: Partial<Start> = {}) => ({
  type: 'message',
  to: 'executor/w1/e1',
  message: {
    type: 'executor.start',
    ...plan,
    schedule: onOneExecutor,
    arguments: new Map([['f', new Map([['x', { value: '1' }]])]]),
    definitions: [],
    session: emptySession(invocation, 1, 'causal'),
    timeoutMs: 1,
    store: undefined,
    trace: true,
    ...differences,
  },
});

test('a plan is sent once, and every start decodes to the original', () => {
  const encoder = new LinkEncoder('server');
  const decoder = new LinkDecoder('worker');
  const other = planCalled('e');
  const sent = [start('1'), start('2'), start('3', other), start('4')];
  const encoded = sent.map((message) => encoder.encode(message));
  expect(encoded.map((message) => message.plan !== undefined)).toEqual([true, false, true, false]);
  expect(encoded.map((message) => decoder.decode(message))).toEqual(sent);
});

test('a session that has read something, several executors and definitions all arrive unchanged', () => {
  const session = {
    ...emptySession('1', 2, 'causal'),
    causalContext: new Map([['k', new Map([['w', 1]])]]),
  };
  const schedule = new Map([...onOneExecutor, ['g', { worker: 'w1', executor: 'w1/e2' }]]);
  const definition = {
    name: 'f',
    version: 1,
    language: 'javascript' as const,
    source: '',
    javascript: '',
    parameters: [],
    timeoutMs: 1,
    memoryMb: 1,
  };
  const sent = start('1', { session, schedule, definitions: [definition] });
  expect(new LinkDecoder('worker').decode(new LinkEncoder('server').encode(sent))).toEqual(sent);
});

test('after a failed send, the plan is sent again', () => {
  const encoder = new LinkEncoder('server');
  encoder.encode(start('1'));
  encoder.reset();
  expect(encoder.encode(start('2')).plan).toBeDefined();
});

test('the table of plans is bounded, and an evicted plan is sent again', () => {
  const encoder = new LinkEncoder('server');
  const decoder = new LinkDecoder('worker');
  const numbers = new Set<number>();
  for (let n = 0; n < 5_000; n += 1) {
    const encoded = encoder.encode(start('1', planCalled(`d${n}`)));
    numbers.add(encoded.number);
    expect(decoder.decode(encoded).message.dag).toBe(`d${n}`);
  }
  expect(numbers.size).toBeLessThanOrEqual(1_024);
  encoder.encode(start('1'));
  for (let n = 0; n < 1_024; n += 1)
    decoder.decode(encoder.encode(start('1', planCalled(`e${n}`))));
  const again = encoder.encode(start('2'));
  expect(decoder.decode(again).message.dag).toBe('d');
});
