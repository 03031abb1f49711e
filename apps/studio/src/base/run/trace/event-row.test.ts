import type { EventRecord } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { eventRowOf } from './event-row.ts';

const of = {
  seq: 1,
  at: 1,
  invocation: 'i',
  attempt: 1,
  worker: 'w1',
  executor: 'w1/e1',
  node: 'a',
};

test('a read says where it came from, a write how large it was', () => {
  const read: EventRecord = {
    kind: 'cache.read',
    ...of,
    key: 'k',
    outcome: 'upstream',
    version: { 'w2.1': 1 },
    siblings: 2,
    rule: 'causal/fetch-upstream',
    because: 'b',
    held: [],
    from: 'w2',
    bytes: 10,
    durationUs: 2_140,
  };
  expect(eventRowOf(read)).toEqual({
    mark: 'siblings',
    value: '2 values',
    node: 'a',
    key: 'k',
    version: { 'w2.1': 1 },
    sentence: 'a reads k: two values, and neither knows the other',
    detail: 'upstream, 2.1 ms',
  });
  expect(eventRowOf({ ...read, siblings: 1 }).mark).toBe('upstream');
  expect(eventRowOf({ ...read, siblings: 1 }, false, 'stale')).toMatchObject({
    mark: 'stale',
    sentence: 'a reads a stale k',
  });
  const write: EventRecord = {
    kind: 'cache.write',
    ...of,
    key: 'k',
    version: { 'w2.1': 2 },
    dependencies: {},
    operation: 'put',
    bytes: 2_048,
  };
  expect(eventRowOf(write)).toMatchObject({
    mark: 'write',
    sentence: 'a writes k',
    detail: '2.0 KB',
  });
  expect(eventRowOf(write, true)).toMatchObject({
    mark: 'uncommitted',
    sentence: 'a writes k, not committed',
  });
});

const commit = {
  kind: 'storage.merged',
  ...of,
  storage: 's1',
  key: 'k',
  incoming: { a: 1 },
  after: { a: 1, b: 1 },
  relation: 'concurrent',
  siblings: 1,
} as const;

test.each([
  [{ lattice: 'counter', amountBefore: 100, amountAfter: 101 }, 'merge', 'added: 100 → 101'],
  [{ lattice: 'counter', amountBefore: 3, amountAfter: 1 }, 'merge', 'subtracted: 3 → 1'],
  [{ lattice: 'counter' }, 'merge', 'added'],
  [{ lattice: 'set', amountBefore: 1, amountAfter: 3 }, 'merge', 'gains 2 elements, now 3'],
  [{ lattice: 'map', amountAfter: 1 }, 'merge', 'gains 1 field, now 1'],
  [{ lattice: 'max', amountBefore: 7, amountAfter: 7 }, 'merge', 'stays at 7'],
  [{ lattice: 'set', siblings: 0 }, 'merge', 'deleted'],
  [{}, 'merge', 'joined with what was there'],
  [{ siblings: 2 }, 'siblings', 'kept as a sibling'],
] as const)('a concurrent commit with %j has the mark %s: %s', (facts, mark, words) => {
  const row = eventRowOf({ ...commit, ...facts });
  expect(row.mark).toBe(mark);
  expect(`${row.sentence} ${row.detail}`).toContain(words);
});

test('a trigger describes its payload', () => {
  expect(
    eventRowOf({
      kind: 'function.triggered',
      ...of,
      from: 'a',
      to: 'b',
      bytes: 90,
      readSet: { k: { version: { 'w1.1': 1 }, cache: 'w1' } },
      dependencies: { k: { 'w1.1': 1 }, l: { 'w1.1': 1 } },
    }),
  ).toEqual({
    node: 'a',
    sentence: 'a hands its result to b',
    detail: '90 B, session carries 1 read and 2 dependencies',
  });
});

test('omitted events are reported as counts', () => {
  expect(
    eventRowOf({ kind: 'events.omitted', ...of, reads: 390_000, writes: 1, messages: 0 }),
  ).toEqual({
    node: 'a',
    sentence: 'Counted, but not listed individually: 390,000 reads and 1 write',
  });
});
