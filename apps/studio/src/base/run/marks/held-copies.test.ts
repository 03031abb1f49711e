import { eventRecord, timelineOf } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { versionAt } from './held-copies.ts';

const [MILK, EGGS] = [{ 'w1.1': 1_000_001 }, { 'w2.1': 1_000_001 }];
const BOTH = { ...MILK, ...EGGS };

const put = (node: string, worker: string, version: object) => ({
  ...{ kind: 'cache.write', node, worker, attempt: 1, version },
  ...{ operation: 'put', dependencies: {}, bytes: 1 },
});

test('the caches of parallel branches hold the whole commit, and not only their own write', () => {
  const events = [
    put('milk', 'w1', MILK),
    put('eggs', 'w2', EGGS),
    { kind: 'storage.merged', storage: 's1', incoming: BOTH, after: BOTH, relation: 'new' },
  ].map((event, seq) =>
    eventRecord.parse({ ...event, key: 'cart', invocation: 'r1', seq: seq + 1, at: seq }),
  );
  const timeline = timelineOf({ invocation: 'r1', events });
  const last = timeline.steps.length - 1;
  const copiesAt = (step: number) =>
    ['w1', 'w2'].map((place) => versionAt(timeline, 'cart', place, step));
  expect(copiesAt(last - 1)).toEqual([undefined, undefined]);
  expect(copiesAt(last)).toEqual([BOTH, BOTH]);
});
