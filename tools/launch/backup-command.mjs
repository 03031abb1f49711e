// Runs `backup` or `restore`, for `npm run` and for `stormglass`.
import { join } from 'node:path';
import { exitCode, startProcess } from './child-process.mjs';
import { NODE_BINARY } from './toolchain.mjs';

/**
 * @param {string} root a project that is installed
 * @param {{ kind: 'backup' | 'restore', file: string, env: NodeJS.ProcessEnv }} command
 * @returns {Promise<number>} the exit code
 */
export function runBackupCommand(root, { kind, file, env }) {
  const main = join(root, 'apps/server/src/commands/backup-main.ts');
  const args = ['--disable-warning=ExperimentalWarning', main, kind, file];
  // The command runs from its sources, and compiling them takes longer than a small backup.
  const cached = { NODE_COMPILE_CACHE: join(root, 'apps/server/.cache/compiled'), ...env };
  return exitCode(startProcess(join(root, NODE_BINARY), args, { env: cached, stdio: 'inherit' }));
}
