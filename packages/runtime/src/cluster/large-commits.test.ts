// Calls that touch n keys cost O(n), even when their requests overlap or the keys have siblings.
import {
  clockOf,
  type ConsistencyLevel,
  type Dependencies,
  type Key,
  mergeSessions,
  must,
  type Session,
  startSession,
} from '@stormglass/core';
import { expect, test } from 'vitest';
import type { WriteOperation } from '../protocol/to-cache.ts';
import { CacheStage, causal } from '../testkit/cache-stage.ts';
import { entriesLookedUp } from '../testkit/entries-set.ts';

const PUT: WriteOperation = { type: 'put', value: '1' };

const keysOf = (prefix: string, count: number): Key[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${index}`);

const writtenBy = (writer: string, keys: readonly Key[]): Dependencies =>
  new Map(keys.map((key) => [key, clockOf([[writer, 1]])]));

/** A session that continues one whose writes of `count` keys are not stable yet. */
const continued = (level: ConsistencyLevel, count: number): Session =>
  startSession({
    invocation: 'i1',
    attempt: 1,
    level,
    token: { causalContext: writtenBy('a', keysOf('old', count)), seen: new Map() },
  });

/** Joins the replies to overlapping requests one by one, as the executor does. */
function joinReplies(replies: readonly Session[]): Session {
  return replies.reduce((joined, reply) => {
    const { session, conflicts } = mergeSessions([joined, reply]);
    if (conflicts.length > 0) throw new Error(`${conflicts[0]} is in conflict`);
    return session;
  });
}

function readAlone(stage: CacheStage, session: Session, key: Key): Session {
  stage.get(session, key);
  stage.store(key, causal('v', ['b', 1]));
  return must(stage.take('cache.get-result')[0], 'it was read').session;
}

/** @param prepare returns the work to measure */
function expectLinear(prepare: (stage: CacheStage, count: number) => () => void): void {
  const costPerKey = (count: number): number =>
    entriesLookedUp(prepare(new CacheStage({ registration: 1, trace: false }), count)) / count;
  expect(costPerKey(400)).toBeLessThanOrEqual(1.5 * costPerKey(100));
}

test.each([PUT, { type: 'delete' } as const])(
  '[CACHE25] a $type of keys with siblings from two large commits costs the same for each key',
  (write) => {
    expectLinear((stage, count) => {
      const keys = keysOf('k', count);
      const commits = ['a', 'b'].map((writer) => ({
        writer,
        dependencies: writtenBy(writer, keys),
      }));
      for (const key of keys) readAlone(stage, stage.session('lww', 'reader'), key);
      for (const { writer, dependencies } of commits) {
        for (const key of keys) stage.push(key, causal('v', [writer, 2], { dependencies }));
      }
      return () =>
        keys.reduce((session, key) => stage.write(session, key, write), stage.session('causal'));
    });
  },
);

test('[CACHE25] overlapping writes do not each pay for a large inherited session', () => {
  expectLinear((stage, count) => {
    const base = continued('causal', count);
    return () => joinReplies(keysOf('k', count).map((key) => stage.write(base, key, PUT)));
  });
});

test('[CACHE25] at causal-cut overlapping writes do not each pay for all reads', () => {
  expectLinear((stage, count) => {
    const base = keysOf('read', count).reduce(
      (session, key) => readAlone(stage, session, key),
      stage.session('causal-cut'),
    );
    return () => joinReplies(keysOf('k', count).map((key) => stage.write(base, key, PUT)));
  });
});

test('[CACHE25] at causal-cut overlapping reads do not each pay for a large token', () => {
  expectLinear((stage, count) => {
    const base = continued('causal-cut', count);
    return () => joinReplies(keysOf('k', count).map((key) => readAlone(stage, base, key)));
  });
});
