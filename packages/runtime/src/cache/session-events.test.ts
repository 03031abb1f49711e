// The session events in a trace: the requirements that a read raises, and the reads that are refused.
import type { ConsistencyLevel } from '@stormglass/core';
import { expect, test } from 'vitest';
import { CacheStage, causal } from '../testkit/cache-stage.ts';

const dependingOn = (...keys: string[]) =>
  causal('answer', ['w2', 2], {
    dependencies: new Map(keys.map((key) => [key, new Map([['w3', 1]])])),
  });

const eventsOf = <Kind extends 'cache.read' | 'cache.refused'>(stage: CacheStage, kind: Kind) =>
  stage.emitted.filter(
    (event): event is Extract<typeof event, { kind: Kind }> => event.kind === kind,
  );

/** Reads an answer that depends on the keys, and returns the session. */
function readAnswer(stage: CacheStage, level: ConsistencyLevel, ...keys: string[]) {
  stage.get(stage.session(level), 'answer');
  stage.store('answer', dependingOn(...keys));
  for (const key of keys) stage.store(key, causal('question', ['w3', 1]));
  return stage.take('cache.get-result')[0]!.session;
}

/** At Causal cut, a run reads a key as absent, and then a value that depends on a write of it. */
function readTooNew(stage: CacheStage): void {
  stage.get(stage.session('causal-cut'), 'question');
  stage.store('question', 'absent');
  stage.get(stage.take('cache.get-result')[0]!.session, 'answer');
  stage.store('answer', dependingOn('question'));
  stage.advance(1_000);
  stage.store('question', causal('question', ['w3', 1]));
}

test('a read names the requirements that it raises, and only once', () => {
  const stage = new CacheStage({ registration: 1 });
  stage.get(readAnswer(stage, 'causal', 'question'), 'answer', 'question');
  stage.advance(1_000);
  stage.store('question', causal('question', ['w3', 1]));
  expect(eventsOf(stage, 'cache.read').map(({ raised }) => raised)).toEqual([
    { question: { w3: 1 } },
    undefined,
    undefined,
  ]);
});

test('a read names at most 16 raised requirements', () => {
  const stage = new CacheStage({ registration: 1 });
  readAnswer(stage, 'causal', ...Array.from({ length: 20 }, (_, at) => `k${at}`));
  expect(Object.keys(eventsOf(stage, 'cache.read')[0]!.raised!)).toHaveLength(16);
});

test.each(['lww', 'repeatable-read', 'single-key-causal', 'multi-key-causal'] as const)(
  'at %s a read raises no requirement',
  (level) => {
    const stage = new CacheStage({ registration: 1 });
    readAnswer(stage, level, 'question');
    expect(eventsOf(stage, 'cache.read').map(({ raised }) => raised)).toEqual([undefined]);
  },
);

test('a read that restarts its run emits an event with the copies that were not acceptable', () => {
  const stage = new CacheStage({ registration: 1 });
  readTooNew(stage);
  expect(eventsOf(stage, 'cache.refused')).toMatchObject([
    { key: 'answer', rule: 'causal-cut/too-new', node: 'n', attempt: 1 },
  ]);
  expect(eventsOf(stage, 'cache.refused')[0]!.held).toContainEqual(
    expect.objectContaining({ verdict: 'too-new', dependsOn: { question: { w3: 1 } } }),
  );
});

test('without a trace, neither raised requirements nor refused reads are reported', () => {
  const stage = new CacheStage({ registration: 1, trace: false });
  readTooNew(stage);
  stage.take('cache.get-result');
  stage.get(stage.session('causal', 'i2'), 'answer');
  expect(stage.values()).toEqual(['"answer"']);
  expect(eventsOf(stage, 'cache.refused')).toEqual([]);
  expect(eventsOf(stage, 'cache.read').filter(({ raised }) => raised)).toEqual([]);
});
