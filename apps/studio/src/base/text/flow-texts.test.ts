import { type EventRecord, RunCursor } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { argumentRowsOf } from '../../inspect/inspector/argument-source.ts';
import { flowSummaryOf, listedCalls, stackOf } from './flow-texts.ts';
import { operationsText } from './run-operations.ts';

const nodesOf = (...events: readonly (readonly [string, object])[]) =>
  new RunCursor().seek(
    events.map(
      ([kind, fields], seq) => ({ kind, seq, at: seq, attempt: 1, ...fields }) as EventRecord,
    ),
  ).nodes;

const start = (node: string, more = {}) => ['function.started', { node, ...more }] as const;
const end = (node: string, status = 'succeeded') =>
  ['function.finished', { node, status }] as const;
const skip = (node: string) => ['function.skipped', { node, because: 'no-edge-taken' }] as const;
const trigger = (from: string, to: string, ...edges: number[]) =>
  ['function.triggered', { from, to, taken: edges.length > 0, edges }] as const;

const put = (key: string) => ({ key, operation: 'put' }) as const;

test('a list counts its items, and shows the failed ones first', () => {
  const events = [start('a', { items: 120 }), end('a[10]'), end('a[2]'), end('a[7]', 'failed')];
  const running = nodesOf(...events).get('a')!;
  expect(stackOf(running)).toEqual({ text: '2 of 120', failed: 1 });
  expect(listedCalls(running).map(({ node }) => node)).toEqual(['a[7]', 'a[2]', 'a[10]']);
  const ended = nodesOf(...events, end('a'));
  expect(stackOf(ended.get('a')!)?.text).toBe('119 of 120');
  expect(flowSummaryOf(ended)).toEqual({ handled: '1 failure, handled' });
});

test('a failure is handled only if its error reaches a node that runs', () => {
  const events = [end('a', 'failed'), trigger('a', 'b', 0), trigger('a', 'c'), skip('c')];
  expect(flowSummaryOf(nodesOf(...events, end('b')))).toEqual({
    ran: '2 of 3 nodes ran',
    handled: '1 failure, handled',
  });
  expect(flowSummaryOf(nodesOf(...events, skip('b')))).toEqual({ ran: '1 of 3 nodes ran' });
  expect(flowSummaryOf(nodesOf(end('a'), end('b', 'failed')))).toEqual({});
});

test('a joined port names the edge that was taken', () => {
  const edges = [
    { from: 'a', to: 'c', parameter: 'why', when: 'else' },
    { from: 'b', to: 'c', parameter: 'why', when: 'error' },
  ];
  const started = start('c', { arguments: { why: '1', currency: '2' } });
  const run = nodesOf(trigger('a', 'c'), trigger('b', 'c', 1), started).get('c')!;
  expect(argumentRowsOf('c', run, edges, {}).map(({ source }) => source)).toEqual([
    'error of b',
    'default in the DAG',
  ]);
});

test('a run’s headline names requests, then writes, then reads', () => {
  const run = { requests: [], written: [], read: [], isDryRun: false } as const;
  const post = { method: 'POST', url: 'https://pay.example/charge' };
  const all = { ...run, requests: [post], written: [put('order:7')], read: ['a', 'b', 'a'] };
  expect(operationsText(all)).toBe('Sent POST /charge, wrote order:7 and read 2 keys.');
  expect(operationsText({ ...run, requests: [post, post, post] })).toBe('Sent 3 POST requests.');
  expect(operationsText({ ...run, written: [put('a')], isDryRun: true })).toBe('Would write a.');
  const tried = [post, { ...post, method: 'PUT', notSent: 'mocked' }];
  expect(operationsText({ ...run, requests: tried, isDryRun: true })).toBe(
    'Sent POST /charge and would send PUT /charge.',
  );
  const removal = { key: 'a', operation: 'delete' } as const;
  expect(operationsText({ ...run, written: [put('a'), put('b'), removal] })).toBe(
    'Wrote b and deleted a.',
  );
  expect(operationsText({ ...run, written: [removal, put('a')] })).toBe('Wrote a.');
  expect(operationsText({ ...run, written: [removal], isDryRun: true })).toBe('Would delete a.');
  const reused = { ...run, requests: [{ ...post, notSent: 'recorded' as const }] };
  expect(operationsText(reused)).toBe('Reused the response to POST /charge.');
  expect(operationsText(run)).toBe('');
});
