import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { dataFileOf } from './lmdb-file.ts';
import { openLmdbStore } from './lmdb-store.ts';

function newFolder() {
  const path = mkdtempSync(join(tmpdir(), 'stormglass-snapshot-'));
  onTestFinished(() => rmSync(path, { recursive: true }));
  return path;
}

function newStore(path = newFolder()) {
  const store = openLmdbStore({ path });
  onTestFinished(() => store.close());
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

function recordsIn(snapshot) {
  let records = 0;
  for (let batch; (batch = snapshot.nextBatch());) records += batch.records;
  return records;
}

test('two snapshots that overlap each have their own moment', async () => {
  const store = newStore();
  await store.save(entriesOf('before'));
  const first = store.snapshot();
  await store.remove(['k1', 'k2']);
  const second = store.snapshot();
  await store.remove(['k3']);
  expect([first.records, second.records]).toEqual([KEYS.length, KEYS.length - 2]);
  expect([first, second].map(recordsIn)).toEqual([KEYS.length, KEYS.length - 2]);
});

test('a snapshot fails if damage hides a record from it', async () => {
  const path = newFolder();
  const store = newStore(path);
  await store.save(entriesOf('before'));
  await store.close();
  const file = readFileSync(dataFileOf(path));
  const pageBytes = file.readUInt32LE(48);
  // A page lists its records in two bytes each, and has the length of that list at byte 20.
  const lengthAt = Math.floor(file.indexOf('k2000 before') / pageBytes) * pageBytes + 20;
  file.writeUInt16LE(file.readUInt16LE(lengthAt) - 2, lengthAt);
  writeFileSync(dataFileOf(path), file);
  expect(() => recordsIn(newStore(path).snapshot())).toThrow('only 4501 of its 4502 records');
});

test('a snapshot ends with its store', async () => {
  const store = newStore();
  await store.save(entriesOf('before'));
  const snapshot = store.snapshot();
  snapshot.nextBatch();
  await store.close();
  expect(() => snapshot.nextBatch()).toThrow('closed');
});
