import { expect, test } from 'vitest';
import { eventRecord } from '../events/runtime-event.ts';
import { conflictKindsOf, conflictsOf } from './conflicts.ts';
import { timelineOf } from './timeline.ts';

const access = { invocation: 'run', attempt: 1, worker: 'w1', key: 'k', bytes: 1 };
const read = (version: object, siblings = 1) => ({
  kind: 'cache.read',
  ...access,
  node: 'look',
  outcome: 'hit',
  rule: 'lww/local',
  because: '',
  held: [],
  durationUs: 1,
  version,
  siblings,
});
const write = (node: string, version: object, operation = 'put') => ({
  kind: 'cache.write',
  ...access,
  node,
  version,
  operation,
  dependencies: {},
});
const commit = (after: object, more: object = {}) => ({
  kind: 'storage.merged',
  storage: 's1',
  key: 'k',
  incoming: after,
  after,
  relation: 'dominates',
  siblings: 1,
  ...more,
});
const push = (version: object) => ({
  kind: 'cache.update',
  worker: 'w2',
  key: 'k',
  from: 's1',
  version,
});

/** Each event's `seq` is its place in the list. */
const timelineWith = (...events: object[]) =>
  timelineOf({
    invocation: 'run',
    events: events.map((event, seq) => eventRecord.parse({ ...event, seq, at: seq * 100 })),
  });
const marksOf = (...events: object[]) =>
  Object.fromEntries(conflictKindsOf(timelineWith(...events)));

test('a read is stale only if the store had a newer version before it', () => {
  expect(marksOf(commit({ a: 2 }), read({ a: 1 }))).toEqual({ 1: 'stale' });
  expect(marksOf(read({ a: 1 }), commit({ a: 2 }))).toEqual({});
  expect(marksOf(commit({ a: 2 }), read({ a: 2 }))).toEqual({});
});

test('a read that made a serializable run restart is not marked once that run has succeeded', () => {
  const run = { invocation: 'run', attempt: 1 };
  const marksAt = (consistency: string, ...end: object[]) =>
    marksOf(
      commit({ a: 2 }),
      { kind: 'invocation.started', ...run, dag: 'd', dagVersion: 1, consistency, schedule: {} },
      read({ a: 1 }),
      ...end,
    );
  const success = {
    kind: 'invocation.finished',
    ...run,
    status: 'succeeded',
    durationUs: 1,
    attempts: 2,
  };
  expect(marksAt('serializable', success)).toEqual({});
  expect(marksAt('serializable')).toEqual({ 2: 'stale' });
  expect(marksAt('causal', success)).toEqual({ 2: 'stale' });
});

test('the push of an untraced write shows a stale read too', () => {
  expect(marksOf(commit({ a: 1 }), push({ a: 2 }), read({ a: 1 }))).toEqual({ 2: 'stale' });
  expect(marksOf(commit({ a: 1 }), push({ a: 2 }), read({ a: 2 }))).toEqual({});
});

test('the writes that became siblings are marked, and are one conflict however often they are read', () => {
  const both = read({ a: 2, b: 1 }, 2);
  const events = [write('x', { a: 1 }), write('x', { a: 2 }), write('y', { b: 1 }), both, both];
  expect(marksOf(...events)).toEqual({ 1: 'siblings', 2: 'siblings' });
  expect(conflictsOf(timelineWith(...events))).toHaveLength(1);
});

test('concurrent merges into a counter are no conflict', () => {
  const own = { invocation: 'run', incoming: { a: 1 }, relation: 'concurrent', lattice: 'counter' };
  const events = [write('x', { a: 1 }, 'merge'), commit({ b: 1 }), commit({ a: 1, b: 1 }, own)];
  expect(conflictsOf(timelineWith(...events))).toEqual([]);
});
