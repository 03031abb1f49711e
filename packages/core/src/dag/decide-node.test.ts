import { expect, test } from 'vitest';
import { type DecidedEdge, decideNode } from './decide-node.ts';

const taken = (parameter?: string, value?: string): DecidedEdge => ({
  parameter,
  isTaken: true,
  value,
});
const untaken = (parameter?: string): DecidedEdge => ({ parameter, isTaken: false });
const runs = (values: Record<string, string | undefined>) => ({
  kind: 'run',
  values: new Map(Object.entries(values)),
});

test.each([
  ['a source', [], runs({})],
  ['all edges taken', [taken('a', '1'), taken('b', '2')], runs({ a: '1', b: '2' })],
  ['no edge taken', [untaken('optional')], { kind: 'skip', because: 'no-edge-taken' }],
  ['a default fills in', [taken('a', '1'), untaken('optional')], runs({ a: '1' })],
  [
    'a needed parameter is missing',
    [taken('a', '1'), untaken('b')],
    { kind: 'skip', because: 'missing-parameter', parameter: 'b' },
  ],
  ['one of two edges into a parameter', [untaken('a'), taken('a', '2')], runs({ a: '2' })],
  ['the first taken edge counts', [taken('a'), taken('a', '2')], runs({ a: undefined })],
  ['one after edge is enough', [untaken(), taken()], runs({})],
  [
    'data does not replace an after edge',
    [taken('a', '1'), untaken()],
    { kind: 'skip', because: 'no-after-edge-taken' },
  ],
])('when a node runs: %s', (_, incoming, decision) => {
  expect(decideNode(incoming, (parameter) => parameter !== 'optional')).toEqual(decision);
});
