/**
 * A data folder may hold the PostgreSQL of `cluster local` beside the data of a single server. Whatever uses only
 * the single server's part says so.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';

export const localClusterFolderOf = (dataDir: string): string => join(dataDir, 'local-cluster');

export const localPostgresFolderOf = (dataDir: string): string =>
  join(localClusterFolderOf(dataDir), 'postgres');

export const hasLocalCluster = (dataDir: string): boolean =>
  existsSync(localPostgresFolderOf(dataDir));

export const localClusterNotice = (dataDir: string): readonly string[] => [
  `${dataDir} has a local cluster, whose data cannot be used by a single server or a backup. ` +
    '"cluster local" starts it.',
  'To save its data, stop it, run "cluster export NEW_FOLDER" with this DATA_DIR, and back up that folder.',
];
