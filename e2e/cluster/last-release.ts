/**
 * The server of the last release, from the repository's history. Its packages come from pnpm's store, and
 * from the registry only if this release has dropped them. It is built as by `npm start`, because from the
 * sources each of its jailed workers would strip all types again.
 */
import { execFile, spawnSync } from 'node:child_process';
import { mkdtemp, realpath, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { toolchainEnvironment } from '../../tools/launch/toolchain.mjs';

const COMMIT = '2e60df47';
const PROJECT = join(import.meta.dirname, '../..');
const run = promisify(execFile);

/** The arguments of `test.skip`. A shallow clone lacks the commit. */
export const withoutLastRelease = (): [boolean, string] => [
  spawnSync('git', ['-C', PROJECT, 'cat-file', '-e', COMMIT]).status !== 0,
  `needs git, and the commit ${COMMIT} of the last release`,
];

export async function unpackLastRelease(): Promise<{ readonly main: string } & AsyncDisposable> {
  const folder = await mkdtemp(join(tmpdir(), 'stormglass-release-'));
  const remove = (): Promise<void> => rm(folder, { recursive: true, force: true });
  const server = join(folder, 'apps/server');
  const archive = join(folder, 'release.tar');
  const install = ['install', '--frozen-lockfile', '--prefer-offline', '--prod'];
  try {
    await run('git', ['-C', PROJECT, 'archive', '--output', archive, COMMIT]);
    await run('tar', ['-xf', archive], { cwd: folder });
    const env = toolchainEnvironment();
    await run('pnpm', [...install, '--filter', '@stormglass/server...'], { cwd: folder, env });
    const vite = await realpath(join(PROJECT, 'apps/server/node_modules/vite'));
    await symlink(vite, join(server, 'node_modules/vite'));
    await run(process.execPath, [join(vite, 'bin/vite.js'), 'build'], {
      cwd: server,
      env: { ...env, NODE_ENV: 'production' },
    });
  } catch (error) {
    await remove();
    throw error;
  }
  return { main: join(server, 'dist/main.js'), [Symbol.asyncDispose]: remove };
}
