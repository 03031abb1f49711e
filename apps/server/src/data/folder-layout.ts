/**
 * Where a data folder has what.
 */
import { join } from 'node:path';
import { OWN_STORE } from './store-marks.ts';
import { TOKEN_FILE } from './token-file.ts';

export const NODES_FOLDER = 'storage';
export const HISTORY_FOLDER = 'history';
/** The folder that has the copies of the history while a backup reads them. */
export const BACKUP_FOLDER = 'backup.copying';

/** The entries that a backup holds, and a restore replaces. */
export const DATA_ENTRIES = [OWN_STORE, NODES_FOLDER, HISTORY_FOLDER, TOKEN_FILE];

export const folderOfStore = (dataDir: string, name: string): string =>
  name === OWN_STORE ? join(dataDir, name) : join(dataDir, NODES_FOLDER, name);
