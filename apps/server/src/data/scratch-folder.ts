/**
 * DATA_DIR with an engine: scratch space, of which each machine has a folder to itself.
 */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { orUndefined } from '@stormglass/core';
import { CannotStart } from '../config/cannot-start.ts';
import { DataLock } from './data-lock.ts';
import { NODES_FOLDER } from './folder-layout.ts';
import { OWN_STORE } from './store-marks.ts';

const PREFIX = 'machine-';
/** A folder that is this new may be about to be locked. */
const UNLOCKED_MS_MAX = 10_000;

/** Whoever sets ENGINE beside existing data would otherwise find it gone. Throws {@link CannotStart}. */
export function refuseEmbeddedData(dataDir: string): void {
  if (![OWN_STORE, NODES_FOLDER].some((name) => existsSync(join(dataDir, name)))) return;
  throw new CannotStart(
    `${dataDir} holds the data of a single machine, which a cluster does not read. To import ` +
      `it, run "stormglass cluster import ${dataDir}" (or "npm run cluster -- import …"). ` +
      'Whether or not you import it, set DATA_DIR to another folder.',
  );
}

export interface ScratchFolder {
  readonly path: string;
  readonly remove: () => void;
}

/** Removes the folder of a machine that was killed. A running machine holds the lock of its own. */
function removeIfAbandoned(folder: string): void {
  if (Date.now() - statSync(folder).mtimeMs < UNLOCKED_MS_MAX) return;
  new DataLock(folder).release();
  rmSync(folder, { recursive: true, force: true });
}

/** Makes an empty folder. Machines of one computer may share `dataDir`. Throws {@link CannotStart}. */
export function makeScratchFolder(dataDir: string): ScratchFolder {
  const parent = join(dataDir, 'scratch');
  try {
    mkdirSync(parent, { recursive: true });
    for (const name of readdirSync(parent).filter((one) => one.startsWith(PREFIX)))
      orUndefined(() => removeIfAbandoned(join(parent, name)));
    const path = mkdtempSync(join(parent, PREFIX));
    const lock = new DataLock(path);
    const remove = (): void => {
      lock.release();
      orUndefined(() => rmSync(path, { recursive: true, force: true }));
    };
    return { path, remove };
  } catch (error) {
    throw new CannotStart(
      `${parent} cannot be used (${error instanceof Error ? error.message : String(error)}). ` +
        'Set DATA_DIR to a folder that this user may write.',
    );
  }
}
