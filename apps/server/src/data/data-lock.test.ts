/**
 * The data folder belongs to one running server, and to nobody once that has ended.
 */
import { mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { DataLock } from './data-lock.ts';
import { readAddress, writeAddress } from './server-address.ts';

async function makeFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'data-lock-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  return folder;
}

test('the address ends with the lock, and its file keeps the room for the next one', async () => {
  const folder = await makeFolder();
  const sizes = new Set();
  for (const url of ['http://localhost:46000', 'http://[::1]:80']) {
    const lock = new DataLock(folder);
    writeAddress(folder, { url, instance: 'a' });
    expect(readAddress(folder)).toEqual({ url, instance: 'a' });
    sizes.add((await stat(join(folder, 'server.json'))).size);
    lock.release();
    expect(readAddress(folder)).toBeUndefined();
    sizes.add((await stat(join(folder, 'server.json'))).size);
  }
  expect(sizes.size).toBe(1);
});

test('neither the pid of a running process nor the contents of the lock file hold the lock', async () => {
  const folder = await makeFolder();
  await writeFile(join(folder, 'server.pid'), String(process.ppid));
  await writeFile(join(folder, 'server.lock'), 'anything'.repeat(100));
  expect(() => new DataLock(folder).release()).not.toThrow();
});

test('a lock whose file was removed is taken again, unless another server was faster', async () => {
  const folder = await makeFolder();
  const first = new DataLock(folder);
  await rm(first.path);
  expect(first.keep()).toBe(true);
  expect(() => new DataLock(folder)).toThrow('already serves');
  await rm(first.path);
  const second = new DataLock(folder);
  expect(first.keep()).toBe(false);
  first.release();
  second.release();
});

test.runIf(process.platform === 'linux')(
  'a running server that takes no lock holds its folder',
  async () => {
    const folder = await makeFolder();
    const start = (await readFile('/proc/self/stat', 'utf8')).split(') ').at(-1)!.split(' ')[19];
    await writeFile(join(folder, 'server.pid'), `${process.pid} ${start}`);
    expect(() => new DataLock(folder)).toThrow('already serves');
    await writeFile(join(folder, 'server.pid'), `${process.pid} 1${start}`);
    expect(() => new DataLock(folder).release()).not.toThrow();
  },
);
