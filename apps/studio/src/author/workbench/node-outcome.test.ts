import type { InvocationStatus, NodeRun } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { writeRowsOf } from './node-accesses.ts';
import { outcomeOf } from './node-outcome.ts';

const error = { name: 'TypeError', message: 'no tags', stack: '', line: 3, column: 16 };
const problem = { type: 'function-failed', title: '', status: 422, detail: 'It threw.' };

function outcome(record: Partial<InvocationStatus>, ran?: Partial<NodeRun>) {
  const whole = { dag: 'shop', status: 'failed', ...record } as InvocationStatus;
  const rest = { node: 'count', source: '', missing: undefined };
  return outcomeOf({ ...rest, record: whole, ran: ran as NodeRun | undefined });
}

test('a failure belongs to the node in which it was thrown, also without a trace', () => {
  expect(outcome({ error: { ...problem, node: 'count[2]', error } })).toEqual({
    kind: 'error',
    text: 'TypeError: no tags (line 3)',
    thrown: { message: 'TypeError: no tags', line: 3, column: 16 },
  });
  const later = { error: { ...problem, node: 'pack', error } };
  expect(outcome(later, { status: 'succeeded', result: '7' })).toEqual({
    kind: 'value',
    text: '7',
  });
  expect(outcome(later).kind).toBe('none');
});

test('a line of another file is named, and not marked in the source', () => {
  const inFile = { ...problem, node: 'count', error: { ...error, file: 'lib.js' } };
  expect(outcome({ error: inFile })).toEqual({
    kind: 'error',
    text: 'TypeError: no tags (lib.js, line 3)',
  });
});

test('a key shows the value that was read before, and what would be left of its writes', () => {
  const reads = [
    { seq: 1, key: 'stock', preview: '9' },
    { seq: 3, key: 'stock', preview: '8' },
    { seq: 6, key: 'blind', preview: '1' },
  ].map((read) => Object.assign(read, { kind: 'cache.read', siblings: 1 }));
  const writes = [
    { seq: 2, key: 'stock', operation: 'put', preview: '8' },
    { seq: 4, key: 'stock', operation: 'put', preview: '7' },
    { seq: 5, key: 'blind', operation: 'put', preview: '1' },
    { seq: 7, key: 'sold', operation: 'merge', added: 1 },
    { seq: 8, key: 'sold', operation: 'merge', added: 2 },
  ];
  const rows = writeRowsOf({ reads, writes } as unknown as NodeRun);
  expect(rows.map(({ write, before, after }) => [write.key, before, after])).toEqual([
    ['stock', '9', '7'],
    ['blind', undefined, '1'],
    ['sold', undefined, '+1'],
    ['sold', undefined, '+2'],
  ]);
});
