import { type Capsule, EMPTY_CLOCK, registerOf, versionOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { KEYS_PER_TURN_MAX, KEYS_WITHOUT_VALUE_MAX, WRITES_PER_TURN_MAX } from '../limits.ts';
import { memoryStore } from '../memory/memory-store.ts';
import { plainDataCodec } from '../memory/plain-data-codec.ts';
import type { Store } from '../ports/store.ts';
import { RoleStage } from '../testkit/role-stage.ts';
import type { CommitRecord } from './records/commit-record.ts';
import type { IdempotencyRecord } from './records/idempotency-record.ts';
import { StorageNode } from './storage-node.ts';

// Work on very many keys is split over event-loop turns, so that other requests do not wait for it.

const KEYS = Array.from({ length: 2.5 * KEYS_PER_TURN_MAX }, (_, index) => `k${index}`);
const written: Capsule = registerOf({
  writer: 'w',
  counter: 1,
  timestamp: 1,
  context: EMPTY_CLOCK,
  dependencies: new Map(),
  value: '1',
});

const merge = {
  type: 'storage.merge',
  request: 1,
  from: 'scheduler',
  keyspace: 'user',
  writes: KEYS.map((key): [string, Capsule] => [key, written]),
  trace: true,
} as const;

const nodeOn = (stage: RoleStage, store: Store): StorageNode =>
  new StorageNode({
    id: 's1',
    incarnation: 1,
    ports: stage.ports,
    store,
    codec: plainDataCodec((value) => value as Capsule),
    recordCodec: plainDataCodec((value) => value as CommitRecord),
    answerCodec: plainDataCodec((value) => value as IdempotencyRecord),
    outboxCodec: plainDataCodec((value) => value as never),
    ring: { nodes: ['s1'], ownerOf: () => 's1' },
    onStoreFailure: (cause) => {
      throw cause;
    },
  });

/** Runs turns until the write is answered. */
async function untilWritten(stage: RoleStage, eachTurn: () => void = () => undefined) {
  while (stage.take('storage.write-result').length === 0) {
    await new Promise((resolve) => setImmediate(resolve));
    stage.advance(0);
    eachTurn();
  }
}

/** A node whose keys are cached by `cache/w2`, and by `cache/w1`, which has confirmed no versions. */
async function cachedTwice(): Promise<{ stage: RoleStage; node: StorageNode }> {
  const stage = new RoleStage();
  const node = nodeOn(stage, memoryStore());
  node.receive(merge);
  await untilWritten(stage);
  for (const from of ['cache/w1', 'cache/w2']) {
    for (const key of KEYS) {
      const get = { type: 'storage.get', request: 1, from, keyspace: 'user', key } as const;
      node.receive({ ...get, subscribe: true });
    }
  }
  return { stage, node };
}

test('[STO13] a write of very many keys spreads its loads and events over turns', async () => {
  const stage = new RoleStage();
  const store = memoryStore();
  let [loaded, reported, mostLoaded, mostReported] = [0, 0, 0, 0];
  const load: Store['load'] = (key) => {
    loaded += 1;
    return store.load(key);
  };
  const node = nodeOn(stage, { ...store, load });
  const noteTurn = (): void => {
    mostLoaded = Math.max(mostLoaded, loaded);
    mostReported = Math.max(mostReported, stage.emitted.length - reported);
    [loaded, reported] = [0, stage.emitted.length];
  };
  node.receive(merge);
  noteTurn();
  await untilWritten(stage, noteTurn);
  expect(stage.emitted).toHaveLength(KEYS.length);
  expect(mostReported).toBe(WRITES_PER_TURN_MAX);
  // A missing key takes a second load, to look for its tombstone.
  expect(mostLoaded).toBeLessThanOrEqual(2 * WRITES_PER_TURN_MAX);
  node.close();
});

test('[STO13] the loss of a cache with very many keys reaches the others over several turns', async () => {
  const { stage, node } = await cachedTwice();
  const registration = stage.take('storage.get-result').at(-1)?.registration;
  let round = 0;
  const stableNow = (entries: readonly string[] = []): readonly string[] => {
    round += 1;
    node.receive({
      type: 'storage.register',
      from: 'cache/w2',
      registration,
      round,
      entries: entries.map((key) => ({ key, version: versionOf(written) })),
    });
    return stage.take('cache.registered').flatMap(({ stable }) => [...stable.keys()]);
  };
  expect(stableNow(KEYS)).toEqual([]);
  node.receive({ type: 'storage.forget', cache: 'cache/w1' });
  // One turn handles only one piece, however often the cache renews.
  const reported = new Set([...stableNow(), ...stableNow()]);
  expect(reported.size).toBe(KEYS_PER_TURN_MAX);
  for (let turn = 0; turn < 2; turn += 1) {
    stage.advance(0);
    for (const key of stableNow()) reported.add(key);
  }
  expect(reported.size).toBe(KEYS.length);
  node.close();
});

test('[STO21] absent keys beyond their limit are evicted from memory, and keys with values stay', async () => {
  const stage = new RoleStage();
  const node = nodeOn(stage, memoryStore());
  node.receive(merge);
  await untilWritten(stage);
  const get = { type: 'storage.get', from: 'gateway', keyspace: 'user', subscribe: false } as const;
  for (let request = 0; request < 2 * KEYS_WITHOUT_VALUE_MAX; request += 1) {
    node.receive({ ...get, request, key: `absent${request}` });
    if (request % 100 === 99) await new Promise((resolve) => setImmediate(resolve));
  }
  expect(stage.take('storage.get-result')).toHaveLength(2 * KEYS_WITHOUT_VALUE_MAX);
  expect(node.releaseMemory()).toBe(KEYS.length + KEYS_WITHOUT_VALUE_MAX);
});
