import type { ReadRecord, WriteRecord } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { accessStripOf, CHIPS_MAX } from './access-chips.ts';
import { accessValueText, keyParts, markOfRead, outcomeWord, sourceWords } from './read-outcome.ts';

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

test.each([
  [0, 0],
  [2, 1],
  [4, 0],
  [9, 0],
  [9, 9],
  [0, 9],
  [1, 9],
  [4, 1],
])('%i reads and %i writes: nothing is lost from the counts', (readCount, writeCount) => {
  const strip = accessStripOf({ reads: reads(readCount), writes: writes(writeCount, 100) });
  expect(strip.shown.length).toBe(Math.min(CHIPS_MAX, readCount + writeCount));
  expect(strip.shown.length + strip.hiddenReads + strip.hiddenWrites).toBe(readCount + writeCount);
  if (writeCount > 0) expect(strip.shown.some(({ kind }) => kind === 'cache.write')).toBe(true);
  if (readCount > 0) expect(strip.shown.some(({ kind }) => kind === 'cache.read')).toBe(true);
});

test('chips stand in the order in which things happened', () => {
  const strip = accessStripOf({ reads: [read(1), read(5)], writes: [write(3)] });
  expect(strip.shown.map(({ seq }) => seq)).toEqual([1, 3, 5]);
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
  const strip = accessStripOf({ reads: reads(9), writes: writes(9, 100) }, ({ seq }) => seq === 8);
  expect([strip.shown.map(({ seq }) => seq), strip.lead?.seq]).toEqual([[1, 8, 100], 8]);
});

test('a write in a conflict leads before the siblings that its node read', () => {
  expect(accessStripOf({ reads: reads(4), writes: writes(1, 100) }, () => true).lead.seq).toBe(100);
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
