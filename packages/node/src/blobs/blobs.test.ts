import { hash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { type Store, StoreRefusal } from '@stormglass/runtime';
import { describe, expect, onTestFinished, test } from 'vitest';
import { openLmdbStore } from '../stores/lmdb-store.ts';
import { Blobs } from './blobs.ts';
import { RECORDS } from '@stormglass/control';

const HOUR_MS = 60 * 60_000;
const CONTENT = Buffer.alloc(2.5 * 2 ** 20, 'model');
const SHA256 = hash('sha256', CONTENT);

function temporary(): string {
  const folder = mkdtempSync(join(tmpdir(), 'blobs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

async function machineOn(store: Store | undefined, time = { nowMs: 1e12 }) {
  const path = join(temporary(), 'blobs');
  const reported: { damage?: string } = {};
  const timers = new Set<() => void>();
  const blobs = await Blobs.open(path, {
    engine: store && { store, reader: store },
    nowMs: () => time.nowMs,
    onDamage: (detail) => (reported.damage = detail),
    timers: { after: (_delayMs, wake) => (timers.add(wake), () => void timers.delete(wake)) },
  });
  const send = (
    from: number,
    to: number,
    { isWhole = true, sha256 = SHA256, upload = 'a' } = {},
  ) => {
    const part = { sha256, upload, offset: from, bytes: CONTENT.length };
    return blobs.uploads.receive(part, Readable.from([CONTENT.subarray(from, to)]), () => isWhole);
  };
  const files = () =>
    readdirSync(path, { recursive: true, withFileTypes: true }).flatMap((entry) =>
      entry.isFile() ? entry.name : [],
    );
  return { blobs, send, files, time, timers, reported, file: join(path, SHA256) };
}

function engineStore(): Store {
  const store = openLmdbStore({ path: temporary() });
  onTestFinished(() => store.close());
  return store;
}

const refused = (words: string) => ({ failure: { detail: expect.stringContaining(words) } });

describe.each([
  ['a single server', () => undefined],
  ['a cluster', engineStore],
])('on %s', (_name, storeOf) => {
  test('an upload that breaks, stalls, skips or has another hash leaves nothing', async () => {
    const store = storeOf();
    const { blobs, send, files, timers } = await machineOn(store);
    await send(0, 10);
    expect(await send(10, 20, { isWhole: false })).toMatchObject(refused('ended early'));
    expect(await send(20, Infinity)).toMatchObject(refused('Send the file again'));
    await send(0, 10);
    expect(await send(11, 20)).toMatchObject(refused('begins at 10'));
    expect(await send(0, Infinity, { sha256: '0'.repeat(64) })).toMatchObject(
      refused('does not match the SHA-256'),
    );
    expect(files()).toEqual([]);
    await send(0, 10);
    for (const wake of timers) wake();
    await expect.poll(files).toEqual([]);
    expect([await blobs.use([SHA256]), (await store?.count('')) ?? 0]).toEqual([
      { ok: true, value: new Map() },
      0,
    ]);
  });

  test('a blob goes an hour after its last use, but not during a backup or from a jail', async () => {
    const store = storeOf();
    const { blobs, send, files, time } = await machineOn(store);
    expect([await send(0, 10), await send(10, Infinity)]).toMatchObject([
      { value: 10 },
      { value: CONTENT.length },
    ]);
    const tree = await blobs.treeOf({ '../lib/m.bin': { sha256: SHA256, bytes: CONTENT.length } });
    const isKeptAfter = async (ms: number, isUsed = false) => {
      time.nowMs += ms;
      await blobs.sweep((all) => Promise.resolve(isUsed ? all : new Set()));
      return files().includes(SHA256);
    };
    expect([await isKeptAfter(2 * HOUR_MS, true), await isKeptAfter(HOUR_MS - 1_000)]).toEqual([
      true,
      true,
    ]);
    const release = blobs.hold();
    expect(await isKeptAfter(HOUR_MS)).toBe(true);
    release();
    expect([await isKeptAfter(0), (await store?.count('')) ?? 0]).toEqual([false, 0]);
    expect(tree.ok && readFileSync(join(tree.value.folder, '../lib/m.bin')).equals(CONTENT)).toBe(
      true,
    );
    if (tree.ok) await tree.value.remove();
    expect(files()).toEqual([]);
  });
});

test("a part that no upload could have is the sender's fault, and a lost upload the server's", async () => {
  const { send } = await machineOn(undefined);
  const answers = [await send(1e14, Infinity), await send(1, 2, { upload: '' }), await send(1, 2)];
  expect(answers.map(({ failure }) => failure.type)).toEqual([
    'invalid-request',
    'invalid-request',
    'unavailable',
  ]);
});

test('another machine fetches a blob when it needs it, and trims its cache', async () => {
  const store = engineStore();
  const [first, second] = [await machineOn(store), await machineOn(store)];
  const table = { 'm.bin': { sha256: SHA256, bytes: CONTENT.length } };
  expect(await second.blobs.treeOf(table)).toMatchObject(refused('no longer has its file m.bin'));
  await first.send(0, Infinity);
  expect(await second.blobs.fetch(SHA256)).toBe(true);
  second.time.nowMs += HOUR_MS;
  await second.blobs.trimCache(new Set([SHA256]));
  expect(second.files()).toEqual([SHA256]);
  await second.blobs.trimCache(new Set());
  expect(second.files()).toEqual([]);
  expect(await second.blobs.use([SHA256])).toEqual({
    ok: true,
    value: new Map([[SHA256, CONTENT.length]]),
  });
});

test('an engine that fills up keeps no piece', async () => {
  const store = engineStore();
  const full = new StoreRefusal({ type: 'storage-full', detail: 'The engine is full.' });
  const save: Store['save'] = async (...args) =>
    (await store.count('')) === 2 ? Promise.reject(full) : store.save(...args);
  const { send, files } = await machineOn({ ...store, save });
  expect(await send(0, Infinity)).toMatchObject(refused('is full'));
  expect([files(), await store.count('')]).toEqual([[], 0]);
});

const TABLE = { 'model.bin': { sha256: SHA256, bytes: CONTENT.length } };
const DAMAGES = Object.entries({
  overwritten: (file) => writeFileSync(file, Buffer.from(CONTENT).fill(0, 9_000, 9_001)),
  'cut short': (file) => writeFileSync(file, CONTENT.subarray(0, 100)),
  empty: (file) => writeFileSync(file, ''),
  'a folder': (file) => mkdirSync(file),
  gone: () => undefined,
}).map(([name, replace]) => [name, (file) => (rmSync(file), replace(file))]);

async function contentIn(blobs: Blobs) {
  const tree = await blobs.treeOf(TABLE);
  return tree.ok ? hash('sha256', readFileSync(join(tree.value.folder, 'model.bin'))) : tree;
}

test.each(DAMAGES)(
  'a file that is %s counts as missing until it is sent again',
  async (_, damage) => {
    const { blobs, send, file, reported } = await machineOn(undefined);
    await send(0, Infinity);
    expect(await contentIn(blobs)).toBe(SHA256);
    damage(file);
    await blobs.sweep(async (all) => all);
    expect(await contentIn(blobs)).toMatchObject(refused('Deploy the function again'));
    expect([await blobs.use([SHA256]), reported.damage]).toEqual([
      { ok: true, value: new Map() },
      expect.stringContaining('model.bin'),
    ]);
    await send(0, Infinity);
    expect([await contentIn(blobs), reported.damage]).toEqual([SHA256, undefined]);
  },
);

test.each(DAMAGES)("a machine's copy that is %s is replaced by the engine's", async (_, damage) => {
  const { blobs, send, file, reported } = await machineOn(engineStore());
  await send(0, Infinity);
  damage(file);
  expect([await contentIn(blobs), reported.damage]).toEqual([SHA256, undefined]);
});

test("the engine's damaged copy counts as missing, and the next upload replaces it", async () => {
  const store = engineStore();
  const [controller, other] = [await machineOn(store), await machineOn(store)];
  await controller.send(0, Infinity);
  const [piece] = await store.scan({ prefix: RECORDS.blobPieces.prefix, limit: 1 });
  await store.save([{ key: piece.key, bytes: Buffer.alloc(piece.bytes.length) }]);
  expect(await contentIn(other.blobs)).toMatchObject(refused('damaged'));
  expect(await controller.blobs.use([SHA256])).toEqual({ ok: true, value: new Map() });
  await controller.send(0, Infinity);
  await other.blobs.trimCache(new Set([SHA256]));
  expect([controller.reported.damage, other.reported.damage]).toEqual([undefined, undefined]);
  expect(await contentIn(other.blobs)).toBe(SHA256);
  expect(await controller.blobs.bytes(true)).toMatchObject({ blobs: CONTENT.length });
});
