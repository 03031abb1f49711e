import type { NodeRun, ReadRecord, WriteRecord } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { callWord } from '../../text/status-words.ts';
import { accessTextsOf, firstAccessesOf, leadingAccessOf, readSharesOf } from './node-accesses.ts';
import { conditionFieldsOf, oneValueOf } from './one-value.ts';
import { accessValueText, keyParts, markOfRead, sourceWords } from './read-outcome.ts';
import { outcomeWord } from '../../text/event-words.ts';
import { refusalOf, shapeOf } from './refusal.ts';

const of = { invocation: 'i', attempt: 1, worker: 'w1', node: 'a' };
const read = (seq: number, key = `k${seq}`, version = { 'w1.1': seq }): ReadRecord => ({
  kind: 'cache.read',
  ...of,
  seq,
  at: seq,
  key,
  outcome: 'hit',
  version,
  siblings: 1,
  rule: 'lww/local',
  because: '',
  held: [],
  bytes: 1,
  durationUs: 1,
});
const write = (seq: number, key = `k${seq}`): WriteRecord => ({
  kind: 'cache.write',
  ...of,
  seq,
  at: seq,
  key,
  version: { 'w1.1': seq },
  dependencies: {},
  operation: 'put',
  bytes: 1,
});

const reads = (count: number) => Array.from({ length: count }, (_, index) => read(index + 1));
const writes = (count: number, from: number) =>
  Array.from({ length: count }, (_, index) => write(from + index));

const none = () => undefined;

test.each([
  ['a field of a condition before a number', { n: 2, tier: 'gold' }, 'tier: "gold"', '1 more'],
  ['the first number', { id: 'o-1041', total: 600, tax: 7 }, 'total: 600', '2 more'],
  ['a rounded number', { average: 1 / 3 }, 'average: ≈0.3333', undefined],
  ['all that fits', { a: 'x', b: true }, 'a: "x", b: true', undefined],
  ['the first field that fits', { note: 'x'.repeat(40), id: 'o7' }, 'id: "o7"', '1 more'],
  ['a text', 'o-1041 is paid', '"o-1041 is paid"', undefined],
  ['the start of a long text', 'abc '.repeat(9), '"abc abc abc abc ab…"', undefined],
  ['words', ['a1', 'a2', 'a3'], 'a1, a2, a3', undefined],
  ['texts that look like numbers', ['1', '2'], '["1", "2"]', undefined],
  ['an empty list', [], '[]', undefined],
  ['an empty object', {}, '{}', undefined],
  ['null', null, 'null', undefined],
  ['the length of a long list', Array.from({ length: 24 }, () => 'seat'), '24 items', undefined],
  ['the count of long fields', { a: 'x'.repeat(30), b: 'y'.repeat(30) }, '2 fields', undefined],
])('a node shows %s', (_, result, text, more) => {
  const choice = { room: 21, fields: [['missing'], ['tier']] };
  expect(oneValueOf(JSON.stringify(result), choice)).toEqual({ text, more });
});

test('the fields of conditions come from the edges that leave the node, and from its loop', () => {
  const node = { id: 'a', function: 'f', repeat: { while: '!result.done' } };
  const edges = [
    { from: 'a', to: 'b', when: 'result.order.total > 500 && result.seats.length < 4' },
    { from: 'a', to: 'c', when: 'error.code == "X"' },
    { from: 'a', to: 'd', when: 'else' },
    { from: 'b', to: 'c', when: 'result.other' },
  ];
  const fields = conditionFieldsOf(node, edges);
  expect(fields).toEqual([['order', 'total'], ['seats', 'length'], ['done']]);
  expect(oneValueOf('{"n":1,"seats":[1,2]}', { room: 21, fields }).text).toBe('seats.length: 2');
});

test('the answer to a wait reads as Yes or No', () => {
  const textOf = (json: string) =>
    oneValueOf(json, { room: 21, fields: [['ok']], isWait: true }).text;
  expect(['{"ok":true}', '{"ok":false}', 'null'].map(textOf)).toEqual(['Yes', 'No', 'null']);
});

test('of a result that the trace has cut, only whole members count', () => {
  const textOf = (json: string) => oneValueOf(json, { room: 21, fields: [['length']] }).text;
  expect(['{"a":"x,]","n":12,"m":34', '{"n":12', '[1,[2,3],4', '{"a":[1,2'].map(textOf)).toEqual([
    'n: 12',
    'a long field',
    '3+ items',
    'a long field',
  ]);
});

test('the words count every read and write, also those that the trace leaves out', () => {
  const miss: ReadRecord = { ...read(3), outcome: 'miss' };
  const run = { reads: [...reads(2), miss], writes: writes(1, 100) };
  expect(accessTextsOf(run)).toEqual(['2 hits, 1 miss, 1 write', '2 hits, 1 miss', '3 reads']);
  expect(accessTextsOf({ ...run, omitted: { reads: 7, writes: 1 } })[0]).toBe(
    '2 hits, 1 miss, 7 more reads, 2 writes',
  );
  expect(readSharesOf(run, ({ seq }) => (seq === 1 ? 'stale' : undefined))).toEqual([
    { kind: 'hit', count: 1 },
    { kind: 'miss', count: 1 },
    { kind: 'stale', count: 1 },
  ]);
});

test('marks are in the order in which things happened', () => {
  const marked = firstAccessesOf({ reads: [read(1), read(5)], writes: [write(3)] }, 5, none);
  expect(marked.map(({ seq }) => seq)).toEqual([1, 3, 5]);
});

test('a hit on the pinned version and an own write are told apart from a plain hit', () => {
  expect(markOfRead(read(1))).toBe('hit');
  const pinned: ReadRecord = { ...read(1), rule: 'causal/pinned' };
  expect([markOfRead(pinned), outcomeWord(pinned)]).toEqual(['pinned', 'pinned']);
  expect(outcomeWord({ ...read(1), rule: 'session/own-write' })).toBe('own write');
  const upstream: ReadRecord = { ...read(1), outcome: 'upstream', from: 'w2' };
  expect([markOfRead(upstream), sourceWords(upstream)]).toEqual(['upstream', 'from cache w2']);
});

test('an access with a conflict is shown however late it comes, and leads', () => {
  const run = { reads: reads(9), writes: writes(9, 100) };
  const conflictOf = ({ seq }: { seq: number }) => (seq === 8 ? 'stale' : undefined);
  expect(firstAccessesOf(run, 3, conflictOf).map(({ seq }) => seq)).toEqual([1, 2, 8]);
  expect(leadingAccessOf(run, conflictOf)?.seq).toBe(8);
});

test('a write in a conflict leads before the siblings that its node read', () => {
  expect(leadingAccessOf({ reads: reads(4), writes: writes(1, 100) }, () => 'siblings')?.seq).toBe(
    100,
  );
});

test('a key that is cut keeps its start and its end', () => {
  expect(keyParts('weather:seattle:2012')).toEqual({ start: 'weather:seatt', end: 'le:2012' });
  expect(keyParts('plain')).toEqual({ start: '', end: 'plain' });
  expect(keyParts('🌧'.repeat(8))).toEqual({ start: '🌧', end: '🌧'.repeat(7) });
});

test('a row shows the value, and for a merge the operand', () => {
  const merge: WriteRecord = { ...write(1), operation: 'merge', preview: '37' };
  const accesses: (ReadRecord | WriteRecord)[] = [
    { ...read(1), preview: '"gold"' },
    { ...read(1), siblings: 0 },
    { ...read(1), siblings: 2, preview: '1' },
    { ...write(1), operation: 'delete' },
    { ...merge, lattice: 'counter', added: 1 },
    { ...merge, lattice: 'max' },
    merge,
  ];
  expect(accesses.map(accessValueText)).toEqual([
    '"gold"',
    'none',
    '2 values',
    'deleted',
    '+1',
    '≥37',
    undefined,
  ]);
});

const skip = (node: string, from: string) => {
  const event = { ...of, kind: 'function.skipped', seq: 1, at: 1, node, from } as const;
  return { skipped: { ...event, because: 'required-edge-not-taken' } } as const;
};

test('a refusal names the nodes that it has kept from running, and no others', () => {
  const graph = {
    nodes: [{ id: 'approve', wait: { timeoutMs: 1_000 } }],
    edges: [
      { from: 'approve', to: 'pay', when: 'result.ok' },
      { from: 'pay', to: 'mail', required: true },
      { from: 'pay', to: 'gift' },
    ],
  };
  const textAfter = (result: string) => {
    const nodes = new Map<string, Pick<NodeRun, 'result' | 'skipped'>>([
      ['approve', { result }],
      ['pay', skip('pay', 'approve')],
      ['mail', skip('mail', 'pay')],
      ['gift', skip('gift', 'birthday')],
    ]);
    return refusalOf(graph, nodes)?.text;
  };
  expect(textAfter('{"ok":false}')).toBe('approve got No, so pay and mail did not run');
  expect(textAfter('null')).toBe('approve got no answer, so pay and mail did not run');
  expect(textAfter('{"ok":true}')).toBeUndefined();
});

test('a wait has a tick only for an answer that is no No', () => {
  const node = { id: 'approve', wait: {} };
  const edges = [{ from: 'approve', to: 'pay', when: 'result.ok' }];
  const timedOut = { status: 'succeeded', result: '{"question":1}', timedOut: true } as const;
  const ended = ['{"ok":true}', '{"ok":false}', 'null'].map(
    (result) => ({ status: 'succeeded', result }) as const,
  );
  expect([...ended, timedOut].map((run) => shapeOf(node, edges, run))).toEqual([
    'succeeded',
    'cancelled',
    'cancelled',
    'cancelled',
  ]);
  expect(callWord(timedOut)).toBe('timed out');
});
