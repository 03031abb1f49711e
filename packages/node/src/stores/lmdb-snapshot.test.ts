import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openLmdbStore } from './lmdb-store.ts';

function newStore() {
  const path = mkdtempSync(join(tmpdir(), 'stormglass-snapshot-'));
  const store = openLmdbStore({ path });
  onTestFinished(async () => {
    await store.close();
    rmSync(path, { recursive: true });
  });
  return store;
}

const KEYS = ['!mark', '€'.repeat(1_000), ...Array.from({ length: 4_500 }, (_, at) => `k${at}`)];
const entriesOf = (text) => KEYS.map((key) => ({ key, bytes: Buffer.from(`${key} ${text}`) }));
const textsOf = (entries) =>
  entries.map(({ key, bytes }) => `${key}=${Buffer.from(bytes).toString()}`).toSorted();

test('a snapshot has the saves before it, and none of those made while it is read', async () => {
  const [store, copy] = [newStore(), newStore()];
  await store.save(entriesOf('before'));
  const snapshot = store.snapshot();
  let batches = 0;
  for (;;) {
    await store.save(
      [...entriesOf(`after ${batches}`), { key: 'z', bytes: Buffer.of(1) }],
      ['k999'],
    );
    const batch = snapshot.nextBatch();
    if (batch === undefined) break;
    await copy.saveBatch(batch.bytes);
    batches += 1;
  }
  snapshot.release();
  expect(batches).toBeGreaterThan(1);
  expect(textsOf(await copy.scan({ prefix: '', limit: 10_000 }))).toEqual(
    textsOf(entriesOf('before')),
  );
});

test('a snapshot ends with its store', async () => {
  const store = newStore();
  await store.save(entriesOf('before'));
  const snapshot = store.snapshot();
  snapshot.nextBatch();
  await store.close();
  expect(() => snapshot.nextBatch()).toThrow('closed');
});
