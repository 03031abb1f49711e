/**
 * The engine of a `cluster` command: `ENGINE`, or else a PostgreSQL of its own in the data folder.
 */
import { mkdirSync } from 'node:fs';
import { LocalPostgres } from '@stormglass/node';
import { CommandFailed } from '../command-failed.ts';
import type { Config } from '../../config/config.ts';
import { DataLock } from '../../data/data-lock.ts';
import { localClusterFolderOf, localPostgresFolderOf } from '../../data/local-cluster-folder.ts';

/** Seven for each of 32 machines, and for the processes that replace them. */
const CONNECTIONS_MAX = '300';

/** Apart from the data of a single machine, which the same DATA_DIR may hold. */
export const clusterFolderOf = ({ dataDir }: Config): string => localClusterFolderOf(dataDir);

export interface CommandEngine {
  /** Has the password. */
  readonly url: string;
  /** Absent with `ENGINE`. */
  readonly own?: LocalPostgres;
}

function lock(folder: string): DataLock {
  try {
    mkdirSync(folder, { recursive: true });
    return new DataLock(folder);
  } catch (error) {
    if (!(error instanceof Error && 'code' in error)) throw error;
    throw new CommandFailed(
      `${folder} cannot be used (${error.message}). Set DATA_DIR to a folder that this user may write.`,
    );
  }
}

/** @param programs the folders of PostgreSQL's programs */
export async function withEngine(
  config: Config,
  programs: readonly string[],
  work: (engine: CommandEngine) => Promise<void>,
): Promise<void> {
  if (config.engine !== undefined) return work({ url: config.engine.url });
  const held = lock(clusterFolderOf(config));
  let own: LocalPostgres | undefined;
  try {
    const folder = localPostgresFolderOf(config.dataDir);
    console.log(`  Starting PostgreSQL in ${folder}`);
    own = await LocalPostgres.start({
      folder,
      programs,
      settings: { max_connections: CONNECTIONS_MAX },
    });
    return await work({ url: own.url(), own });
  } finally {
    await own?.stop();
    held.release();
  }
}
