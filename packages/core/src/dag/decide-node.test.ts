import { expect, test } from 'vitest';
import { type DecidedEdge, decideNode } from './decide-node.ts';

const taken = (parameter?: string, value?: string): DecidedEdge => ({
  from: 'f',
  parameter,
  isTaken: true,
  value,
});
const untaken = (parameter?: string): DecidedEdge => ({ from: 'g', parameter, isTaken: false });
const says = (required: boolean, edge: DecidedEdge): DecidedEdge => ({ ...edge, required });
const LACKS_REQUIRED = { kind: 'skip', because: 'required-edge-not-taken', from: 'g' };
const LACKS_AFTER = { kind: 'skip', because: 'no-after-edge-taken' };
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
  ['data does not replace an after edge', [taken('a', '1'), untaken()], LACKS_AFTER],
  ['all required edges taken', [says(true, taken()), says(true, taken())], runs({})],
  ['a required edge is not outvoted', [taken(), says(true, untaken())], LACKS_REQUIRED],
  ['nor replaced by a default', [taken(), says(true, untaken('optional'))], LACKS_REQUIRED],
  ['a required edge outvotes no other', [says(true, taken()), untaken()], LACKS_AFTER],
  ['a required edge and one alternative', [says(true, taken()), untaken(), taken()], runs({})],
  [
    'a required edge and neither alternative',
    [says(true, taken()), says(false, untaken()), says(false, untaken())],
    LACKS_AFTER,
  ],
  ['a required and an optional edge', [says(true, taken()), says(false, untaken())], runs({})],
  ['`false` alone changes nothing', [taken('a', '1'), says(false, untaken())], LACKS_AFTER],
])('when a node runs: %s', (_, incoming, decision) => {
  expect(decideNode(incoming, (parameter) => parameter !== 'optional')).toEqual(decision);
});
