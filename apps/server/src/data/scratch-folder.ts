/**
 * DATA_DIR with an engine: scratch space, of which each machine has a folder to itself.
 */
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CannotStart } from '../config/cannot-start.ts';
import { NODES_FOLDER } from './folder-layout.ts';
import { OWN_STORE } from './store-marks.ts';

/** Whoever sets ENGINE beside existing data would otherwise find it gone. Throws {@link CannotStart}. */
export function refuseEmbeddedData(dataDir: string): void {
  if (![OWN_STORE, NODES_FOLDER].some((name) => existsSync(join(dataDir, name)))) return;
  throw new CannotStart(
    `${dataDir} holds the data of a single machine, which a cluster does not read. ` +
      `To take it along, run "stormglass cluster import ${dataDir}" (or "npm run cluster -- import …"). ` +
      'Then, or to leave it out, set DATA_DIR to another folder.',
  );
}

/**
 * Returns an empty folder. Throws {@link CannotStart}.
 * @param name differs between the machines that may share a DATA_DIR, and comes again with a machine's id
 */
export function makeScratchFolder(dataDir: string, name: string): string {
  const folder = join(dataDir, 'scratch', name);
  try {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder, { recursive: true });
  } catch (error) {
    throw new CannotStart(
      `${folder} cannot be made (${error instanceof Error ? error.message : String(error)}). ` +
        'Set DATA_DIR to a folder that this user may write.',
    );
  }
  return folder;
}
