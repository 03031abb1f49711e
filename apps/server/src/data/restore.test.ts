import {
  chownSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { DataLock } from './data-lock.ts';
import { finishRestore, restoreFolder } from './restore.ts';

function folderWith(files) {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-restore-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

const stateOf = (folder) =>
  ['cluster/f', 'storage/f'].map((path) => readFileSync(join(folder, path), 'utf8'));
const OLD = { 'cluster/f': 'old', 'storage/f': 'old' };

test.each([
  [
    'the old data was being moved',
    {
      'restore.unpacked/replaced/cluster/f': 'old',
      'storage/f': 'old',
      'restore.unpacked/cluster/f': 'new',
      'restore.unpacked/storage/f': 'new',
    },
  ],
  [
    'the new data was being moved',
    {
      'restore.installing/replaced/cluster/f': 'old',
      'restore.installing/replaced/storage/f': 'old',
      'cluster/f': 'new',
      'restore.installing/storage/f': 'new',
    },
  ],
])('a restore that was killed while %s is finished, and keeps the old data', (_, files) => {
  const folder = folderWith(files);
  expect(stateOf(finishRestore(folder))).toEqual(['old', 'old']);
  expect(stateOf(folder)).toEqual(['new', 'new']);
  expect(readdirSync(folder)).toEqual(['cluster', expect.stringMatching(/^replaced-/u), 'storage']);
});

test('a restore that was killed while unpacking is removed', () => {
  const folder = folderWith({ ...OLD, 'restore.unpacking/cluster/f': 'new' });
  expect(finishRestore(folder)).toBeUndefined();
  expect(readdirSync(folder)).toEqual(['cluster', 'storage']);
  expect(stateOf(folder)).toEqual(['old', 'old']);
});

test('a restore that fails while unpacking changes nothing', async () => {
  const folder = folderWith(OLD);
  async function* frames() {
    yield { head: { kind: 'manifest', stores: ['cluster', 's1'] } };
    throw new Error('unreadable');
  }
  await expect(restoreFolder(folder, frames(), () => undefined)).rejects.toThrow('unreadable');
  expect(readdirSync(folder)).toEqual(['cluster', 'storage']);
  expect(stateOf(folder)).toEqual(['old', 'old']);
});

test('a restore that cannot move a part of the old data changes nothing', async () => {
  const folder = folderWith(OLD);
  async function* frames() {
    yield { head: { kind: 'manifest', stores: ['cluster', 's1'] } };
    // Makes the second move fail, as it does for a mount point.
    mkdirSync(join(folder, 'restore.unpacking/replaced/storage/taken'), { recursive: true });
  }
  await expect(restoreFolder(folder, frames(), () => undefined)).rejects.toThrow('rename');
  expect(readdirSync(folder)).toEqual(['cluster', 'storage']);
  expect(stateOf(folder)).toEqual(['old', 'old']);
});

test.runIf(process.getuid() === 0)("all that root restores is the folder's owner's", async () => {
  const folder = folderWith({});
  chownSync(folder, 1234, 1234);
  async function* frames() {
    yield { head: { kind: 'manifest', stores: ['cluster', 's1'] } };
  }
  const lock = new DataLock(folder);
  await restoreFolder(folder, frames(), () => undefined);
  lock.release();
  const names = readdirSync(folder, { recursive: true });
  expect(names).toContain('server.lock');
  expect(names.filter((name) => statSync(join(folder, name)).uid !== 1234)).toEqual([]);
});
