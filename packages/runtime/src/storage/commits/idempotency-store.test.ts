// What a storage node does with its recorded answers while it rebuilds their index.
import { qualify } from '@stormglass/core';
import { expect, test, vi } from 'vitest';
import { ANSWER_GRACE_MS, ANSWER_LIFE_MS } from '../../limits.ts';
import { memoryStore } from '../../memory/memory-store.ts';
import { plainDataCodec } from '../../memory/plain-data-codec.ts';
import type { Store } from '../../ports/store.ts';
import type { IdempotentResult } from '../../protocol/values/request-identity.ts';
import { idempotencyRecord } from '../records/idempotency-record.ts';
import { RoleStage } from '../../testkit/role-stage.ts';
import { IdempotencyStore } from './idempotency-store.ts';

const resultOf = (key: string): IdempotentResult => ({
  identity: { key, digests: new Map() },
  answer: {
    invocation: `for ${key}`,
    consistency: 'lww',
    attempts: 1,
    durationUs: 5,
    results: new Map(),
    sessionToken: '',
  },
});

/** Restarts over these records. The disk answers no scan until `letScan` is called. */
async function restartWith(keys: readonly string[]) {
  const [stage, disk, scans] = [new RoleStage(), memoryStore(), Promise.withResolvers<void>()];
  const store: Store = { ...disk, scan: (range) => scans.promise.then(() => disk.scan(range)) };
  const answers = new IdempotencyStore({
    store,
    codec: plainDataCodec((value) => idempotencyRecord.parse(value)),
    prefix: 'answer/',
    clock: stage.ports.clock,
    timers: {
      ...stage.ports.timers,
      after: (_delayMs, action) => {
        const next = setImmediate(action);
        return () => clearImmediate(next);
      },
    },
    failed: (cause) => expect.unreachable(String(cause)),
  });
  await disk.save(keys.map((key) => answers.entryOf(resultOf(key)).entry));
  answers.rebuildIndex();
  return {
    stage,
    answers,
    letScan: () => scans.resolve(),
    count: () => disk.count('answer/'),
    find: (key: string, asker?: string) =>
      new Promise((resolve) =>
        answers.find(key, asker, (found) => resolve(found?.answer.invocation)),
      ),
    save: async (key: string) => {
      const record = answers.entryOf(resultOf(key));
      await disk.save([record.entry]);
      answers.onDurable(record);
    },
  };
}

test('[STO7] answers are found, and expire, before their index is rebuilt', async () => {
  const { stage, find, save } = await restartWith(['old']);
  expect([await find('old'), await find('new')]).toEqual(['for old', undefined]);
  stage.advance(ANSWER_LIFE_MS + 1);
  await save('new');
  expect([await find('old'), await find('new')]).toEqual([undefined, 'for new']);
});

test('[STO7] the rebuilt index has the answers of all pages and those saved meanwhile', async () => {
  const old = Array.from({ length: 600 }, (_, n) => `old ${n}`);
  const { stage, answers, letScan, count, find, save } = await restartWith([
    ...old,
    qualify('gone', 'old'),
  ]);
  stage.advance(ANSWER_LIFE_MS + 1);
  await save('meanwhile');
  const cleared = new Promise((resolve) => answers.clear('gone', resolve));
  letScan();
  await cleared;
  expect(await count()).toBe(601);
  await save('later');
  stage.advance(ANSWER_GRACE_MS);
  await save('last');
  await vi.waitFor(async () => expect(await count()).toBe(3));
  expect(await find('meanwhile')).toBe('for meanwhile');
});

test('[STO7] after a week without saves, an invocation has an hour to find its own answer', async () => {
  const { stage, answers, letScan, find, save } = await restartWith(['before the start']);
  letScan();
  await new Promise((resolve) => answers.clear('indexed', resolve));
  await save('before the outage');
  const own = () =>
    Promise.all(['before the start', 'before the outage'].map((key) => find(key, `for ${key}`)));
  stage.advance(7 * ANSWER_LIFE_MS);
  await save('first');
  stage.advance(ANSWER_GRACE_MS - 1);
  await save('second');
  expect(await own()).toEqual(['for before the start', 'for before the outage']);
  expect(await find('before the outage', 'another')).toBeUndefined();
  stage.advance(1);
  await save('third');
  expect(await own()).toEqual([undefined, undefined]);
});
