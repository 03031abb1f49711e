/**
 * Opens a data folder on which no server runs, for a command that reads it.
 */
import { existsSync } from 'node:fs';
import { pino } from 'pino';
import { DataLock } from '../data/data-lock.ts';
import { folderOfStore } from '../data/folder-layout.ts';
import { openStores, storedNodeCount } from '../data/open-stores.ts';
import { finishRestore } from '../data/restore.ts';
import { OWN_STORE, type OpenStore } from '../data/store-marks.ts';
import { CommandFailed } from './command-failed.ts';

/** Locked until it is disposed of. */
export interface StoppedFolder extends AsyncDisposable {
  /** The server's own store comes first. */
  readonly opened: readonly OpenStore[];
}

/**
 * Throws `FolderInUse` while a server runs on the folder.
 * @param remedy what to do if the folder has no data
 */
export async function openStoppedFolder(dataDir: string, remedy: string): Promise<StoppedFolder> {
  if (!existsSync(folderOfStore(dataDir, OWN_STORE)))
    throw new CommandFailed(`${dataDir} has no Stormglass data. ${remedy}`);
  const lock = new DataLock(dataDir);
  try {
    finishRestore(dataDir);
    const storageNodes = await storedNodeCount(dataDir);
    const settings = { dataDir, storageNodes, acceptsDataLoss: false, checksData: true };
    const opened = await openStores(settings, pino({ level: 'warn' }));
    const close = async (): Promise<void> => {
      await Promise.all(opened.map(({ store }) => store.close())).finally(() => lock.release());
    };
    return { opened, [Symbol.asyncDispose]: close };
  } catch (error) {
    lock.release();
    throw error;
  }
}
