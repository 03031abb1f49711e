import { expect, test } from 'vitest';
import type { EventRecord } from './runtime-event.ts';
import { restingWritesOf, writeSkewBetween } from './write-skews.ts';

type Step = readonly [at: number, event: Record<string, unknown>];

const OLD = { 'w9.1': 1 };
const get = (at: number, key: string, more = {}): Step => [
  at,
  { kind: 'cache.read', key, version: OLD, siblings: 1, ...more },
];
const list = (at: number, keys: readonly string[], more = {}): Step => [
  at,
  { kind: 'keys.listed', prefix: 'room:', keys, count: keys.length, limit: 100, ...more },
];
const versionOf = (worker: string) => ({ ...OLD, [`${worker}.1`]: 1 });

/** A run on `worker` that takes these steps, puts the keys, and commits at `at`. */
function run(worker: string, steps: readonly Step[], keys: readonly string[], at: number) {
  const version = versionOf(worker);
  const all: readonly Step[] = [
    ...steps,
    ...keys.map((key): Step => [at - 1, { kind: 'cache.write', key, version, operation: 'put' }]),
    ...keys.map((key): Step => [
      at,
      { kind: 'storage.merged', key, before: OLD, incoming: version, after: version, siblings: 1 },
    ]),
  ];
  const events = all.map(([time, event], seq) => ({
    seq,
    at: time,
    attempt: 1,
    node: 'n',
    ...event,
  }));
  return restingWritesOf(events as EventRecord[]);
}

const ann = run('w1', [get(1, 'ben')], ['ann'], 10);

test('two runs that each missed the other’s write have write skew, also through a stale cache', () => {
  expect(writeSkewBetween(ann, run('w2', [get(2, 'ann')], ['ben'], 12))).toEqual(['ben', 'ann']);
  expect(writeSkewBetween(ann, run('w2', [get(20, 'ann')], ['ben'], 30))).toEqual(['ben', 'ann']);
});

test.each([
  ['saw the write', get(20, 'ann', { version: versionOf('w1') })],
  ['read a vector that a compaction has shortened', get(20, 'ann', { version: { 'w1.1': 1 } })],
  ['read another key', get(2, 'cleo')],
  ['read on another branch', get(2, 'ann', { node: 'other' })],
  ['read in an abandoned attempt', get(2, 'ann', { attempt: 0 })],
])('a run that %s has none', (_, read) => {
  expect(writeSkewBetween(ann, run('w2', [read], ['ben'], 30))).toBeUndefined();
});

test('runs that both update one key are left to the mark for lost updates', () => {
  const transfer = (worker: string) => run(worker, [get(1, 'a'), get(2, 'b')], ['a', 'b'], 10);
  expect(writeSkewBetween(transfer('w1'), transfer('w2'))).toBeUndefined();
});

const tenKeys = Array.from({ length: 10 }, (_, at) => `room:a${at}`);

test.each([
  ['is empty', list(2, []), true],
  ['ends before the new keys, and below its limit', list(2, ['room:a']), true],
  ['is full before the new keys', list(2, ['room:a'], { limit: 1 }), false],
  ['has more keys than its trace names', list(2, tenKeys, { count: 11 }), false],
  ['has the key already', list(2, ['room:ann']), false],
  ['came after the commit', list(11, []), false],
  ['has another prefix', list(2, [], { prefix: 'desk:' }), false],
])('a list that %s', (_, second, isSkew) => {
  const first = run('w1', [list(1, [])], ['room:ann'], 10);
  expect(writeSkewBetween(first, run('w2', [second], ['room:ben'], 20))).toEqual(
    isSkew ? ['room:ben', 'room:ann'] : undefined,
  );
});

const count = (at: number, more = {}): Step => {
  const index = { index: 'days', indexed: { prefix: 'room:', fields: ['day'] } };
  return [
    at,
    {
      kind: 'keys.queried',
      ...index,
      where: { day: 'mon' },
      isCount: true,
      count: 2,
      keys: [],
      ...more,
    },
  ];
};

test.each([
  ['has missed a new key in its range', count(2), true],
  ['is of another range', count(2, { where: { day: 'tue' } }), false],
  ['has stopped at its limit', count(2, { limit: 2 }), false],
  ['came after the commit', count(11), false],
])('a count that %s', (_, second, isSkew) => {
  const booking = (worker: string, step: Step, at: number) =>
    run(worker, [step], [`room:${worker}`], at).map(({ merged, reads }) => ({
      reads,
      merged: { ...merged, before: undefined, preview: '{"day":"mon"}' },
    }));
  expect(writeSkewBetween(booking('w1', count(1), 10), booking('w2', second, 20))).toEqual(
    isSkew ? ['room:w2', 'room:w1'] : undefined,
  );
});
