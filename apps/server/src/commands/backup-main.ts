/**
 * The program behind `stormglass backup FILE` and `stormglass restore FILE`. The launcher has read the
 * command line: it passes the verb and the file's full path, and the data folder in `DATA_DIR`.
 */
import { constants } from 'node:os';
import { StoreRefusal } from '@stormglass/runtime';
import { CannotStart } from '../config/cannot-start.ts';
import { readConfig } from '../config/config.ts';
import { UnreadableBackup } from '../data/backup-file.ts';
import { BACK_UP_THE_ENGINE, RESTORE_THE_ENGINE } from '../data/cluster-backups.ts';
import { hasLocalCluster, localClusterNotice } from '../data/local-cluster-folder.ts';
import { backUp } from './backup.ts';
import { CommandFailed } from './command-failed.ts';
import { restore } from './restore.ts';

const OWNER_ONLY_UMASK = 0o077;
const [verb = '', file = ''] = process.argv.slice(2);

/** Throws the error again if it is a bug. */
function messageOf(error: unknown): string {
  if (error instanceof CommandFailed) return error.message;
  if (error instanceof UnreadableBackup) {
    return verb === 'restore'
      ? `${file} ${error.message}. Nothing was changed.`
      : `The backup ${error.message}, and was not saved. Try again.`;
  }
  if (error instanceof StoreRefusal) {
    return error.failure.type === 'damaged-record'
      ? `The ${verb} failed: ${error.failure.detail}`
      : `The ${verb} failed: the disk of the data folder is full. Its data is unchanged.`;
  }
  if (error instanceof CannotStart || (error instanceof Error && 'code' in error))
    return `The ${verb} failed: ${error.message}`;
  throw error;
}

process.umask(OWNER_ONLY_UMASK);
// Without a listener, a signal would skip the listeners of `exit`.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
  process.on(signal, () => process.exit(128 + constants.signals[signal]));
// A reader of the output that has gone, such as `head`, must not end the work.
process.stdout.on('error', () => undefined);
try {
  // Where the server would listen does not matter here.
  const read = readConfig({ ...process.env, HOST: undefined });
  if (!read.ok) throw new CommandFailed(read.message);
  if (read.config.engine !== undefined)
    throw new CommandFailed(
      `ENGINE is set. ${verb === 'restore' ? RESTORE_THE_ENGINE : BACK_UP_THE_ENGINE}`,
    );
  await (verb === 'restore' ? restore : backUp)(read.config, file);
  const { dataDir } = read.config;
  if (hasLocalCluster(dataDir)) console.error(localClusterNotice(dataDir).join(' '));
} catch (error) {
  console.error(messageOf(error));
  process.exit(1);
}
