// Runs `cluster local`, `import` or `export`, for `npm run cluster` and for `stormglass cluster`.
import { delimiter, join } from 'node:path';
import { canUseApt, installPackages, readPackageList } from './apt.mjs';
import { exitCode, startProcess } from './child-process.mjs';
import { findPostgres, POSTGRES_ADVICE } from './find-postgres.mjs';
import { NODE_BINARY } from './toolchain.mjs';
import { V8_FLAGS } from './v8-flags.mjs';

async function ensurePostgres() {
  if (findPostgres().length === 0 && !process.env['STORMGLASS_POSTGRES'] && canUseApt()) {
    await readPackageList();
    await installPackages(['postgresql']);
  }
  return findPostgres();
}

/**
 * @param {string} root a project that is installed
 * @param {import('./package/command-line.mjs').ClusterCommand} command
 * @param {() => Promise<string>} server builds the server, and names its module from the root
 * @returns {Promise<number>} the exit code
 */
export async function runClusterCommand(root, { verb, argument, env }, server) {
  const settings = { NODE_COMPILE_CACHE: join(root, 'apps/server/.cache/compiled'), ...env };
  const hasEngine = Boolean(env['ENGINE']?.trim());
  const programs = hasEngine ? [] : await ensurePostgres();
  if (!hasEngine && programs.length === 0) {
    console.error(
      `ENGINE is not set, and no PostgreSQL was found to start one. ${POSTGRES_ADVICE}`,
    );
    return 1;
  }
  const machine = verb === 'local' ? [...V8_FLAGS, join(root, await server())] : [];
  const main = join(root, 'apps/server/src/commands/cluster/cluster-main.ts');
  const child = startProcess(
    join(root, NODE_BINARY),
    ['--disable-warning=ExperimentalWarning', main, verb, argument, ...machine],
    {
      cwd: root,
      env: { ...settings, STORMGLASS_POSTGRES: programs.join(delimiter) },
      // The channel closes when this process is gone, however it ended.
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    },
    'program',
  );
  return exitCode(child);
}
