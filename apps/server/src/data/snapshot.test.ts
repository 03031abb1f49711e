// What a backup takes, a restore brings back byte for byte.
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { openLmdbStore } from '@stormglass/node';
import { STORAGE_VERSION } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { decodeBackup } from './backup-file.ts';
import { folderOfStore } from './folder-layout.ts';
import { restoreFolder, withNewStores } from './restore.ts';
import { Snapshot } from './snapshot.ts';

const MB = 2 ** 20;
const digestOf = (bytes) => createHash('sha256').update(bytes).digest('hex');
/** The length of the pattern does not divide a piece, so no two pieces are equal. */
const contentOf = (length: number) => Buffer.alloc(length, 'stormglass!');

test('records, and files of no, one and three pieces, come back from a backup', async () => {
  using root = mkdtempDisposableSync(join(tmpdir(), 'stormglass-snapshot-'));
  const [from, to] = ['from', 'to'].map((name) => join(root.path, name));
  const contents = [0, 1, MB, 2 * MB + 1].map(contentOf);
  const histories = contents.map((bytes, at) => [`history/file${at}`, bytes]);
  const blobs = contents.map((bytes) => [`blobs/${digestOf(bytes)}`, bytes]);
  const files = [...histories, ...blobs, ['token', contentOf(40)], ['secrets.key', contentOf(32)]];
  for (const [path, bytes] of files) {
    mkdirSync(dirname(join(from, path)), { recursive: true });
    writeFileSync(join(from, path), bytes);
  }
  mkdirSync(to);
  await withNewStores(from, async (create) => {
    const opened = ['cluster', 's1'].map((name) => create(name));
    for (const { name, store } of opened)
      await store.save(['kept', 'forgotten'].map((key) => ({ key, bytes: Buffer.from(name) })));
    const snapshot = new Snapshot(from, opened, (key) => key === 'forgotten');
    const copied = new Map(histories.map(([path]) => [path, join(from, path)]));
    const backup = snapshot.encode({ files: copied, omissions: [] });
    await restoreFolder(to, decodeBackup(backup), () => undefined);
    return STORAGE_VERSION;
  });
  for (const [path, bytes] of files)
    expect(digestOf(readFileSync(join(to, path))), path).toBe(digestOf(bytes));
  const store = openLmdbStore({ path: folderOfStore(to, 's1') });
  const [kept, forgotten] = await Promise.all(['kept', 'forgotten'].map((key) => store.load(key)));
  await store.close();
  expect([Buffer.from(kept).toString(), forgotten]).toEqual(['s1', undefined]);
});
