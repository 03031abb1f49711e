/**
 * The last release, from the repository's history. Its packages come from pnpm's store, and from the registry
 * only if this release has dropped them.
 */
import { execFile, execFileSync, spawnSync } from 'node:child_process';
import { mkdtemp, realpath, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { toolchainEnvironment } from '../../tools/launch/toolchain.mjs';

const COMMIT = 'eff026c4b';
const PROJECT = join(import.meta.dirname, '../..');
const run = promisify(execFile);

/** The arguments of `test.skip`. A shallow clone lacks the commit. */
export const withoutLastRelease = (): [boolean, string] => [
  spawnSync('git', ['-C', PROJECT, 'cat-file', '-e', COMMIT]).status !== 0,
  `needs git, and the commit ${COMMIT} of the last release`,
];

/** The paths of its files below these folders; none without the commit. */
export function filesOfLastRelease(...folders: readonly string[]): readonly string[] {
  if (withoutLastRelease()[0]) return [];
  const args = ['-C', PROJECT, 'ls-tree', '-r', '--name-only', COMMIT, ...folders];
  return execFileSync('git', args, { encoding: 'utf8' }).trim().split('\n');
}

/**
 * Its files in a temporary folder.
 * @param installed the options of `pnpm install` that choose the packages
 * @param prepare further work, after whose failure the folder is removed too
 */
export async function checkOutLastRelease(
  installed: readonly string[],
  prepare: (folder: string) => Promise<unknown>,
): Promise<{ readonly folder: string } & AsyncDisposable> {
  const folder = await mkdtemp(join(tmpdir(), 'stormglass-release-'));
  const remove = (): Promise<void> => rm(folder, { recursive: true, force: true });
  const archive = join(folder, 'release.tar');
  const install = ['install', '--frozen-lockfile', '--prefer-offline', ...installed];
  try {
    await run('git', ['-C', PROJECT, 'archive', '--output', archive, COMMIT]);
    await run('tar', ['-xf', archive], { cwd: folder });
    await run('pnpm', install, { cwd: folder, env: toolchainEnvironment() });
    await prepare(folder);
  } catch (error) {
    await remove();
    throw error;
  }
  return { folder, [Symbol.asyncDispose]: remove };
}

async function buildServer(folder: string): Promise<void> {
  const server = join(folder, 'apps/server');
  const vite = await realpath(join(PROJECT, 'apps/server/node_modules/vite'));
  await symlink(vite, join(server, 'node_modules/vite'));
  await run(process.execPath, [join(vite, 'bin/vite.js'), 'build'], {
    cwd: server,
    env: { ...toolchainEnvironment(), NODE_ENV: 'production' },
  });
}

/**
 * Its command, and its server, built as by `npm start`: from the sources each jailed worker would strip all
 * types again.
 */
export async function unpackLastRelease(): Promise<
  { readonly main: string; readonly command: string } & AsyncDisposable
> {
  const installed = ['--prod', '--filter', '@stormglass/server...'];
  const release = await checkOutLastRelease(installed, buildServer);
  return {
    ...release,
    main: join(release.folder, 'apps/server/dist/main.js'),
    command: join(release.folder, 'tools/launch/package/stormglass.mjs'),
  };
}
