/**
 * Where a data folder has what.
 */
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { MAIN_SPACE, orUndefined, type SpaceId } from '@stormglass/core';
import { SECRETS_KEY_FILE } from './secrets-key-file.ts';
import { OWN_STORE } from './store-marks.ts';
import { TOKEN_FILE } from './token-file.ts';

export const NODES_FOLDER = 'storage';
export const HISTORY_FOLDER = 'history';
/** The large and the binary files of functions. */
export const BLOBS_FOLDER = 'blobs';
/** Installed packages. No backup has them: a function's version has its own code, or its wheels' pins. */
export const PACKAGES_FOLDER = 'packages';
/** The folder that has the copies of the history while a backup reads them. */
export const BACKUP_FOLDER = 'backup.copying';

/** The entries that a backup holds, and a restore replaces. */
export const DATA_ENTRIES = [
  OWN_STORE,
  NODES_FOLDER,
  HISTORY_FOLDER,
  BLOBS_FOLDER,
  TOKEN_FILE,
  SECRETS_KEY_FILE,
];

export const historyFileOf = (dataDir: string): string =>
  join(dataDir, HISTORY_FOLDER, 'history.sqlite');

/** @param main the history file of `main` */
const spaceHistoriesOf = (main: string): string => join(dirname(main), 'spaces');

export const historyFileOfSpace = (main: string, space: string): string =>
  join(spaceHistoriesOf(main), space, basename(main));

export function historyFileIn(dataDir: string, space: SpaceId): string {
  const main = historyFileOf(dataDir);
  return space === MAIN_SPACE ? main : historyFileOfSpace(main, space);
}

/** The history file of each space that has one. */
export function historyFilesIn(dataDir: string): ReadonlyMap<SpaceId, string> {
  const spaces = orUndefined(() => readdirSync(spaceHistoriesOf(historyFileOf(dataDir)))) ?? [];
  const files = [MAIN_SPACE, ...spaces].map(
    (space) => [space, historyFileIn(dataDir, space)] as const,
  );
  return new Map(files.filter(([, file]) => existsSync(file)));
}

export const folderOfStore = (dataDir: string, name: string): string =>
  name === OWN_STORE ? join(dataDir, name) : join(dataDir, NODES_FOLDER, name);
