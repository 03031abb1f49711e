/**
 * `stormglass restore FILE`. The whole file is checked before anything in the data folder changes.
 */
import { createReadStream, existsSync, mkdirSync, statSync } from 'node:fs';
import { STORAGE_VERSION } from '@stormglass/runtime';
import type { Config } from '../config/config.ts';
import { checkBackup, decodeBackup } from '../data/backup-file.ts';
import { DataLock, FolderInUse } from '../data/data-lock.ts';
import { restoreFolder } from '../data/restore.ts';
import { CommandFailed } from './command-failed.ts';
import { withProgress } from './progress-line.ts';

const ON_HOLD =
  'Every space is on hold. `stormglass holds` shows what is due, and `stormglass unhold --all` lets it continue.';

function lockFolder(dataDir: string): DataLock {
  mkdirSync(dataDir, { recursive: true });
  try {
    return new DataLock(dataDir);
  } catch (error) {
    if (!(error instanceof FolderInUse)) throw error;
    throw new CommandFailed(
      `${error.holder} is running on ${dataDir}. Stop the server first, or restore into another ` +
        'folder with --data-dir. Nothing was changed.',
    );
  }
}

export async function restore(
  { dataDir, storageNodes, startsOnHold }: Config,
  file: string,
): Promise<void> {
  if (!existsSync(file)) throw new CommandFailed(`There is no file ${file}.`);
  if (!statSync(file).isFile())
    throw new CommandFailed(
      `${file} is a folder or a device. Name a file that \`stormglass backup\` has made.`,
    );
  console.log(`Restoring ${file}`);
  const { takenAt, storageVersion, stores, omissions } = await withProgress(
    'Checking',
    (onProgress) => checkBackup(createReadStream(file), onProgress),
  );
  if (storageVersion > STORAGE_VERSION)
    throw new CommandFailed(
      `${file} was made by a newer release of Stormglass. Restore it with that release.`,
    );
  const lock = lockFolder(dataDir);
  const replaced = await withProgress('Unpacking', (onProgress) =>
    restoreFolder(dataDir, decodeBackup(createReadStream(file)), onProgress, startsOnHold),
  ).finally(() => lock.release());
  for (const omission of omissions) console.error(omission);
  console.log(`${dataDir} now has the data of ${takenAt}.`);
  if (replaced !== undefined)
    console.log(`Its previous data is in ${replaced}. Delete that when you no longer need it.`);
  if (startsOnHold) console.log(ON_HOLD);
  const nodes = stores.length - 1;
  if (nodes !== storageNodes) console.log(`Start the server with STORAGE_NODES=${nodes}.`);
}
