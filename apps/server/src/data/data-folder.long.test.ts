/**
 * The server refuses a data folder with lost data, unless ACCEPT_DATA_LOSS is set.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { monotonicNs, openLmdbStore, storedCodec, systemClock } from '@stormglass/node';
import { STORAGE_VERSION } from '@stormglass/runtime';
import { pino } from 'pino';
import { describe, expect, onTestFinished, test } from 'vitest';
import { Conditions } from './conditions.ts';
import { DataFolder } from './data-folder.ts';
import { type FolderSettings, storedNodeCount } from './open-stores.ts';

const logger = pino({ level: 'silent' });

const open = (dataDir: string, settings?: Partial<FolderSettings>): Promise<DataFolder> =>
  DataFolder.open(
    { dataDir, storageNodes: 2, acceptsDataLoss: false, checksData: false, ...settings },
    new Conditions(logger),
    logger,
  );

async function serve(dataDir: string, settings?: Partial<FolderSettings>): Promise<void> {
  const folder = await open(dataDir, settings);
  const { own, nodes } = folder.stores(systemClock(monotonicNs()));
  const entries = Array.from({ length: 500 }, (_, index) => ({
    key: `k${index}`,
    bytes: new Uint8Array(10 * index),
  }));
  await Promise.all([own, ...nodes.values()].map((store) => store.save(entries)));
  await folder.close();
}

async function usedFolder(): Promise<string> {
  const dataDir = mkdtempSync(join(tmpdir(), 'data-folder-'));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  await serve(dataDir);
  return dataDir;
}

const mishaps: Record<string, (file: string, dataDir: string) => void | Promise<void>> = {
  removed: (file) => rmSync(file),
  'removed with its folder': (file) => rmSync(dirname(file), { recursive: true }),
  emptied: (file) => truncateSync(file),
  'cut in its header': (file) => truncateSync(file, 100),
  'cut in its records': (file) => truncateSync(file, 500_000),
  'cut by a byte': (file) => truncateSync(file, readFileSync(file).length - 1),
  'replaced by text': (file) => writeFileSync(file, 'text'.repeat(9_000)),
  'zeroed in part': (file) => writeFileSync(file, readFileSync(file).fill(0, 40_000)),
  'replaced by its neighbour': (file, dataDir) =>
    cpSync(join(dataDir, 'storage/s1/data.mdb'), file),
  'replaced from another folder': async (file, dataDir) =>
    cpSync(file.replace(dataDir, await usedFolder()), file),
  'replaced by an earlier copy': async (file, dataDir) => {
    const earlier = readFileSync(file);
    await serve(dataDir);
    writeFileSync(file, earlier);
  },
};

describe.each(['cluster/data.mdb', 'storage/s2/data.mdb'])('%s', (name) => {
  test.each(Object.entries(mishaps))('is named when it was %s', async (_what, happen) => {
    const dataDir = await usedFolder();
    const file = join(dataDir, name);
    await happen(file, dataDir);
    await expect(serve(dataDir)).rejects.toThrow(file);
    await expect(serve(dataDir)).rejects.toThrow('from a backup');
    await serve(dataDir, { acceptsDataLoss: true });
    await serve(dataDir);
  });
});

/** The files as a crash would leave them just after a save to both nodes. */
async function crashedAfterCommit(): Promise<string> {
  const [dataDir, crashed] = [await usedFolder(), await usedFolder()];
  const folder = await open(dataDir);
  const { nodes, group } = folder.stores(systemClock(monotonicNs()));
  const entries = [{ key: 'new', bytes: Buffer.from('committed') }];
  await group.save([...nodes.values()].map((store) => ({ store, entries, removed: ['k1'] })));
  for (const name of ['cluster', 'storage'])
    cpSync(join(dataDir, name), join(crashed, name), { recursive: true });
  await folder.close();
  expect(readFileSync(join(crashed, 'storage/s2/data.mdb')).includes('committed')).toBe(false);
  return crashed;
}

test('a start completes the commit that only the journal has', async () => {
  const folder = await open(await crashedAfterCommit());
  for (const store of folder.stores(systemClock(monotonicNs())).nodes.values()) {
    expect([await store.count('new'), await store.load('k1')]).toEqual([1, undefined]);
    expect(await store.count('!journal')).toBe(0);
  }
  await folder.close();
});

test.each(['cluster', 'storage/s2'])(
  'a newer format in the mark of %s is refused before anything changes',
  async (name) => {
    const dataDir = await crashedAfterCommit();
    const store = openLmdbStore({ path: join(dataDir, name) });
    const mark = (await store.load('!mark'))!;
    // A server that knows no format byte reads it like this.
    expect(() => storedCodec(String).decode(mark)).toThrow(`has format ${STORAGE_VERSION}`);
    await store.save([{ key: '!mark', bytes: Uint8Array.of(STORAGE_VERSION + 1, 0xc1) }]);
    await store.close();
    const files = () =>
      ['cluster', 'storage/s1', 'storage/s2'].map((folder) =>
        readFileSync(join(dataDir, folder, 'data.mdb'), 'latin1'),
      );
    const before = files();
    const refusal = `its data has format ${STORAGE_VERSION + 1}`;
    await expect(serve(dataDir, { acceptsDataLoss: true })).rejects.toThrow(refusal);
    if (name === 'cluster') await expect(storedNodeCount(dataDir)).rejects.toThrow(refusal);
    expect(files().every((text, at) => text === before[at])).toBe(true);
  },
);

test('a damaged journal is named', async () => {
  const dataDir = await crashedAfterCommit();
  const file = join(dataDir, 'storage/s1/data.mdb');
  writeFileSync(file, readFileSync(file, 'latin1').replaceAll('committed', 'Committed'), 'latin1');
  await expect(serve(dataDir)).rejects.toThrow(`${file} has a damaged record of the last commits`);
  await serve(dataDir, { acceptsDataLoss: true });
  await serve(dataDir);
});

test.each([1, 3])('data of two storage nodes is not served by %i', async (storageNodes) => {
  const dataDir = await usedFolder();
  await expect(serve(dataDir, { storageNodes })).rejects.toThrow('Set STORAGE_NODES=2');
  await serve(dataDir);
  await serve(dataDir, { storageNodes, acceptsDataLoss: true });
  await serve(dataDir, { storageNodes });
});
