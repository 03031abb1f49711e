/**
 * Puts a backup's data in the place of a folder's, which is kept beside it. The caller holds the lock.
 *
 * The work happens in a folder whose name says how far it has come. Once all is unpacked, the restore cannot
 * be undone by an interruption: whoever takes the lock next finishes it.
 */
import { appendFileSync, existsSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { holdAllSpaces } from '@stormglass/control';
import { must } from '@stormglass/core';
import { dataFileOf, openLmdbStore, storedCodec } from '@stormglass/node';
import { flushToDisk, handOver } from '@stormglass/node/files';
import { STORAGE_VERSION } from '@stormglass/runtime';
import type { Frame } from './backup-file.ts';
import { DATA_ENTRIES, folderOfStore } from './folder-layout.ts';
import { type OpenStore, ownStoreOf, renewMarks } from './store-marks.ts';

export const UNPACKING = 'restore.unpacking';
/** The folder's own data is being moved into {@link REPLACED}, inside this one. */
const UNPACKED = 'restore.unpacked';
/** The backup's data is being moved out of this one, into the data folder. */
const INSTALLING = 'restore.installing';
const REPLACED = 'replaced';

function moveDurably(from: string, to: string): void {
  renameSync(from, to);
  for (const folder of new Set([dirname(from), dirname(to)])) flushToDisk(folder);
}

function moveData(from: string, to: string, names = DATA_ENTRIES): void {
  for (const name of names)
    if (existsSync(join(from, name))) moveDurably(join(from, name), join(to, name));
}

/**
 * Lets `fill` create the stores of a new folder, the server's own first. Then marks and closes them.
 * @param fill resolves with the format of the data
 */
export async function withNewStores(
  folder: string,
  fill: (create: (name: string) => OpenStore) => Promise<number>,
): Promise<void> {
  const opened: OpenStore[] = [];
  try {
    const format = await fill((name) => {
      const path = folderOfStore(folder, name);
      const created = { name, file: dataFileOf(path), store: openLmdbStore({ path }) };
      opened.push(created);
      return created;
    });
    // A backup's marks have the sizes of the original files, beside which these would seem truncated.
    await renewMarks(opened, format);
  } finally {
    await Promise.all(opened.map(({ store }) => store.close()));
  }
}

const unpack = (
  frames: AsyncIterable<Frame>,
  folder: string,
  onProgress: (share: number) => void,
  isOnHold: boolean,
): Promise<void> =>
  withNewStores(folder, async (create) => {
    let opened: readonly OpenStore[] = [];
    let format = STORAGE_VERSION;
    for await (const { head, body } of frames) {
      if (head.kind === 'manifest') {
        opened = head.stores.map((name) => create(name));
        format = head.storageVersion;
        continue;
      }
      if (head.kind === 'records') {
        const found = opened.find(({ name }) => name === head.store);
        await must(found, 'the manifest names every store').store.saveBatch(body);
      } else {
        mkdirSync(dirname(join(folder, head.path)), { recursive: true });
        appendFileSync(join(folder, head.path), body, { mode: 0o600 });
      }
      onProgress(head.progress);
    }
    if (isOnHold)
      await holdAllSpaces(ownStoreOf(opened), { codecOf: storedCodec, nowMs: Date.now });
    return format;
  });

/** Makes the files durable, and the server's. */
function settle(folder: string): void {
  for (const name of [...readdirSync(folder, { recursive: true, encoding: 'utf8' }), '']) {
    handOver(join(folder, name), dirname(folder));
    flushToDisk(join(folder, name));
  }
}

/** Undone if an entry cannot be moved, such as a mount point: no later start could finish that restore. */
function setOwnDataAside(dataDir: string): void {
  const [unpacking, unpacked] = [join(dataDir, UNPACKING), join(dataDir, UNPACKED)];
  moveDurably(unpacking, unpacked);
  try {
    moveData(dataDir, join(unpacked, REPLACED));
  } catch (error) {
    const moved = DATA_ENTRIES.filter((name) => !existsSync(join(dataDir, name)));
    moveData(join(unpacked, REPLACED), dataDir, moved);
    moveDurably(unpacked, unpacking);
    throw error;
  }
}

/**
 * Finishes a restore that was interrupted, or removes what it had unpacked so far.
 * @returns the folder that now has the replaced data, if a restore was finished and there was any
 */
export function finishRestore(dataDir: string): string | undefined {
  const [unpacked, installing] = [join(dataDir, UNPACKED), join(dataDir, INSTALLING)];
  rmSync(join(dataDir, UNPACKING), { recursive: true, force: true });
  if (existsSync(unpacked)) {
    moveData(dataDir, join(unpacked, REPLACED));
    moveDurably(unpacked, installing);
  }
  if (!existsSync(installing)) return undefined;
  moveData(installing, dataDir);
  const replaced = join(installing, REPLACED);
  const time = new Date().toISOString().replaceAll(':', '');
  const hasReplaced = existsSync(replaced) && readdirSync(replaced).length > 0;
  const kept = hasReplaced ? join(dataDir, `${REPLACED}-${time}`) : undefined;
  if (kept !== undefined) moveDurably(replaced, kept);
  rmSync(installing, { recursive: true });
  return kept;
}

/**
 * @param isOnHold the data arrives with every space on hold
 * @returns the folder that now has the replaced data, if there was any
 */
export const restoreFolder = (
  dataDir: string,
  frames: AsyncIterable<Frame>,
  onProgress: (share: number) => void,
  isOnHold = false,
): Promise<string | undefined> =>
  replaceData(dataDir, (folder) => unpack(frames, folder, onProgress, isOnHold));

/** Like {@link restoreFolder}, with the data that `fill` writes into the folder that it is given. */
export async function replaceData(
  dataDir: string,
  fill: (folder: string) => Promise<void>,
): Promise<string | undefined> {
  finishRestore(dataDir);
  const unpacking = join(dataDir, UNPACKING);
  try {
    mkdirSync(join(unpacking, REPLACED), { recursive: true });
    await fill(unpacking);
    settle(unpacking);
    setOwnDataAside(dataDir);
  } finally {
    rmSync(unpacking, { recursive: true, force: true });
  }
  return finishRestore(dataDir);
}
