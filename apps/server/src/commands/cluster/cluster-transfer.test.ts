// What stops an import or an export, on real data folders and the in-memory fake of PostgreSQL.
import { hash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EMPTY_CLOCK, NO_DEPENDENCIES, registerOf } from '@stormglass/core';
import { storedCodec } from '@stormglass/node';
import {
  CONTROLLER,
  type Engine,
  EngineFailure,
  HashRing,
  memoryEngine,
  readClusterState,
  storageIdsOf,
} from '@stormglass/runtime';
import { expect, onTestFinished, test } from 'vitest';
import type { Report } from '../progress-line.ts';
import { openStoppedFolder } from '../stopped-folder.ts';
import { withNewStores } from '../../data/restore.ts';
import { OWN_STORE } from '../../data/store-marks.ts';
import { exportFolder } from './cluster-export.ts';
import { importFolder } from './cluster-import.ts';

const report: Report = { say: () => {}, withProgress: (_, work) => work(() => {}) };
const codec = storedCodec((value) => value);
const write = { writer: 'api.1', timestamp: 1, context: EMPTY_CLOCK, value: '1' };
const bytes = codec.encode(registerOf({ ...write, dependencies: NO_DEPENDENCIES }));
const keysOf = (prefix: string) => Array.from({ length: 100 }, (_, at) => `${prefix}${at}`);

function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'cluster-transfer-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** @param strays are stored on the node that does not own them */
async function folderWith(keys: readonly string[], strays: readonly string[] = []) {
  const [folder, ring] = [newFolder(), new HashRing(['s1', 's2'])];
  await withNewStores(folder, async (create) => {
    create(OWN_STORE);
    for (const node of ring.nodes) {
      const isOwned = (key: string) => ring.ownerOf('user', key) === node;
      const held = [...keys.filter(isOwned), ...strays.filter((key) => !isOwned(key))];
      await create(node).store.save(held.map((key) => ({ key: `user/${key}`, bytes })));
    }
  });
  return folder;
}

const importInto = (engine: Engine, dataDir: string, storageNodes?: number) =>
  importFolder({ engine, dataDir, storageNodes, report });

/** The keys in the engine, each of which has to be at its owner. */
async function keysIn(engine: Engine, storageNodes: number): Promise<string[]> {
  const ring = new HashRing(storageIdsOf({ storageNodes }));
  const keys: string[] = [];
  for (const node of storageIdsOf({ storageNodes: 64 })) {
    for (const entry of (await engine.scan(node, { prefix: 'user/', limit: 1_000 })).entries) {
      keys.push(entry.key.slice('user/'.length));
      expect(ring.ownerOf('user', keys.at(-1)!)).toBe(node);
    }
  }
  return keys.toSorted();
}

test('an interrupted import is no cluster, and the next one leaves nothing of it', async () => {
  const engine = memoryEngine();
  const confirm = () => Promise.reject(new Error('killed'));
  await expect(importInto({ ...engine, confirm }, await folderWith(keysOf('a')))).rejects.toThrow(
    'killed',
  );
  expect(readClusterState(await engine.view())).toMatchObject({ state: { isImporting: true } });
  await expect(exportFolder({ engine, dataDir: newFolder(), report })).rejects.toThrow(
    'has not finished',
  );

  const source = await folderWith(keysOf('b'), ['stray']);
  await importInto(engine, source, 3);
  expect(await keysIn(engine, 3)).toEqual(keysOf('b').toSorted());
  await expect(importInto(engine, source)).rejects.toThrow('needs an empty one');
});

test('an import continues when the answers to its statements are lost', async () => {
  const engine = memoryEngine();
  const losingFirst = <Args extends unknown[], Result>(
    call: (...args: Args) => Promise<Result>,
  ) => {
    let calls = 0;
    return async (...args: Args) => {
      const result = await call(...args);
      if ((calls += 1) === 1) throw new EngineFailure('unknown', 'no answer');
      return result;
    };
  };
  const losing = { ...engine, change: losingFirst(engine.change), save: losingFirst(engine.save) };
  await importInto(losing, await folderWith(keysOf('a')));
  expect(await keysIn(engine, 32)).toEqual(keysOf('a').toSorted());
});

test('an export fails if a store changes meanwhile, and can be repeated', async () => {
  const engine = memoryEngine();
  await importInto(engine, await folderWith(keysOf('a')));
  const dataDir = join(newFolder(), 'new');
  const scan: Engine['scan'] = async (store, range) => {
    if (store === CONTROLLER)
      await engine.save([{ store: 's1', term: 1, batch: 2, entries: [], removed: [] }]);
    return engine.scan(store, range);
  };
  await expect(exportFolder({ engine: { ...engine, scan }, dataDir, report })).rejects.toThrow(
    'changed during the export',
  );
  expect(existsSync(join(dataDir, OWN_STORE))).toBe(false);

  await exportFolder({ engine, dataDir, report });
  await using folder = await openStoppedFolder(dataDir, '');
  const counts = await Promise.all(folder.opened.map(({ store }) => store.count('user/')));
  expect([counts.length, counts.reduce((a, b) => a + b)]).toEqual([3, 100]);
});

test('blobs become records of the engine, and files again', async () => {
  const [engine, source, dataDir] = [memoryEngine(), await folderWith([]), newFolder()];
  const contents = [Buffer.alloc(2.5 * 2 ** 20, 'model'), Buffer.alloc(0)];
  const pathOf = (folder: string, content: Buffer) =>
    join(folder, 'blobs', hash('sha256', content));
  mkdirSync(join(source, 'blobs'));
  for (const content of contents) writeFileSync(pathOf(source, content), content);
  await importInto(engine, source);
  await exportFolder({ engine, dataDir, report });
  for (const content of contents)
    expect(readFileSync(pathOf(dataDir, content)).equals(content)).toBe(true);
  await using folder = await openStoppedFolder(dataDir, '');
  expect(await folder.opened[0]?.store.count('blob')).toBe(0);
});

test('a folder without data, an engine without a cluster and a used folder are refused', async () => {
  const [engine, dataDir] = [memoryEngine(), newFolder()];
  await expect(importInto(engine, dataDir)).rejects.toThrow('has no Stormglass data');
  await expect(exportFolder({ engine, dataDir, report })).rejects.toThrow('has no cluster');
  writeFileSync(join(dataDir, 'notes.txt'), '');
  await expect(exportFolder({ engine, dataDir, report })).rejects.toThrow('not an empty folder');
  expect((await engine.view()).epoch).toBe(0);
});
