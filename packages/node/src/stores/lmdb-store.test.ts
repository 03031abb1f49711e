import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describeStoreContract } from '@stormglass/runtime/testkit';
import { afterEach, expect, test } from 'vitest';
import { packRecord, unpackRecord } from './lmdb-record.ts';
import { openLmdbStore } from './lmdb-store.ts';

const directories: string[] = [];

async function newDirectory(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), 'lmdb-store-test-'));
  directories.push(path);
  return path;
}

afterEach(async () => {
  await Promise.all(directories.splice(0).map((path) => rm(path, { recursive: true })));
});

describeStoreContract('LMDB', async () => {
  const path = await mkdtemp(join(tmpdir(), 'lmdb-store-contract-'));
  const store = openLmdbStore({ path });
  return {
    store,
    dispose: async () => {
      await store.close();
      await rm(path, { recursive: true });
    },
  };
});

test('saved entries survive closing and reopening', async () => {
  const path = await newDirectory();
  const long = `user/${'k'.repeat(1_950)}`;
  const first = openLmdbStore({ path });
  await first.save([
    { key: 'user/a', bytes: new Uint8Array([1, 2, 3]) },
    { key: long, bytes: new Uint8Array([4]) },
  ]);
  await first.close();
  const second = openLmdbStore({ path });
  expect(await second.load('user/a')).toEqual(new Uint8Array([1, 2, 3]));
  expect(await second.load(long)).toEqual(new Uint8Array([4]));
  await second.close();
});

test('every flipped bit of a record or its key is noticed', () => {
  const key = Buffer.from('user/k');
  const record = packRecord(key, key, Buffer.from('a value'));
  for (const bytes of [key, record]) {
    for (let bit = 0; bit < 8 * bytes.length; bit += 1) {
      bytes[bit >> 3]! ^= 1 << (bit % 8);
      expect(unpackRecord(key, record, undefined).bytes).toBeUndefined();
      bytes[bit >> 3]! ^= 1 << (bit % 8);
    }
  }
  expect(unpackRecord(key, record, undefined).bytes).toHaveLength(7);
});
