import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { monotonicNs, systemClock } from '@stormglass/node';
import { pino } from 'pino';
import { expect, onTestFinished, test } from 'vitest';
import { Conditions } from './conditions.ts';
import { DataFolder } from './data-folder.ts';

const logger = pino({ level: 'silent' });
const FILES = ['cluster/data.mdb', 'storage/s1/data.mdb'];

const entriesOf = (word: string) =>
  Array.from({ length: 300 }, (_, at) => ({
    key: `${at}-${word}`,
    bytes: Buffer.from(word.repeat(at * 5)),
  }));

function newFolder(): string {
  const dataDir = mkdtempSync(join(tmpdir(), 'purge-'));
  onTestFinished(() => rmSync(dataDir, { recursive: true }));
  return dataDir;
}

async function open(dataDir: string) {
  const settings = { dataDir, storageNodes: 1, acceptsDataLoss: false, checksData: true };
  const folder = await DataFolder.open(settings, new Conditions(logger), logger);
  const { own, nodes } = folder.stores(systemClock(monotonicNs()));
  return { folder, stores: [own, ...nodes.values()] };
}

/** An open folder whose deleted records are still in its files. */
async function withDeleted(dataDir: string): Promise<DataFolder> {
  const { folder, stores } = await open(dataDir);
  for (const store of stores) await store.save([...entriesOf('secret'), ...entriesOf('kept')]);
  await folder.requestPurge();
  for (const store of stores) await store.remove(entriesOf('secret').map(({ key }) => key));
  expect(filesWithSecret(dataDir)).toEqual(FILES);
  return folder;
}

const filesWithSecret = (dataDir: string) =>
  FILES.filter((file) => readFileSync(join(dataDir, file)).includes('secret'));

async function expectPurgedOnceOpen(dataDir: string): Promise<void> {
  const { folder, stores } = await open(dataDir);
  expect(filesWithSecret(dataDir)).toEqual([]);
  for (const store of stores)
    for (const { key, bytes } of entriesOf('kept'))
      expect(bytes.equals(await store.load(key))).toBe(true);
  const inodes = () => FILES.map((file) => statSync(join(dataDir, file)).ino);
  const before = inodes();
  await folder.close();
  expect(inodes(), 'one request is one purge').toEqual(before);
}

test('a stop purges deleted keys and values from the files, and keeps the others', async () => {
  const dataDir = newFolder();
  await (await withDeleted(dataDir)).close();
  expect(filesWithSecret(dataDir)).toEqual([]);
  await expectPurgedOnceOpen(dataDir);
});

test('after a crash the start purges, even if the crash was in the middle of a purge', async () => {
  const [dataDir, crashed] = [newFolder(), newFolder()];
  const folder = await withDeleted(dataDir);
  cpSync(join(dataDir, 'cluster'), join(crashed, 'cluster'), { recursive: true });
  await folder.close();
  cpSync(join(dataDir, 'storage'), join(crashed, 'storage'), { recursive: true });
  mkdirSync(join(crashed, 'cluster/purging'));
  writeFileSync(join(crashed, 'cluster/purging/data.mdb'), 'half a copy');
  expect(filesWithSecret(crashed)).toEqual(['cluster/data.mdb']);
  await expectPurgedOnceOpen(crashed);
});

test('a start leaves a large purge to the next stop, which continues after the files that are done', async () => {
  const dataDir = newFolder();
  const { folder, stores } = await open(dataDir);
  await stores[0].save(
    Array.from({ length: 50 }, (_, at) => ({ key: `${at}`, bytes: Buffer.alloc(2 ** 20) })),
  );
  await folder.close();
  const first = await withDeleted(dataDir);
  // The server's own store comes last. Its copy cannot replace a folder.
  const own = join(dataDir, FILES[0]);
  first.onPurge = () => {
    renameSync(own, `${own}.aside`);
    mkdirSync(own);
  };
  await first.close();
  rmSync(own, { recursive: true });
  renameSync(`${own}.aside`, own);
  const done = statSync(join(dataDir, FILES[1])).ino;

  const second = await open(dataDir);
  expect([filesWithSecret(dataDir), second.folder.purges(0).count]).toEqual([[FILES[0]], 1]);
  await second.folder.close();
  expect([filesWithSecret(dataDir), statSync(join(dataDir, FILES[1])).ino]).toEqual([[], done]);
});
