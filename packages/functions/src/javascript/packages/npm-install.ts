/**
 * Installs one package with its dependencies into an empty folder, with the user's own `npm` and its
 * configuration. No code of a package runs.
 */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Failure } from '@stormglass/core';
import type { Tree } from './lock.ts';
import type { RunProgram } from './programs.ts';

export const INSTALL_MS_MAX = 120_000;

const FLAGS = [
  '--ignore-scripts',
  '--json',
  // Optional dependencies are mostly binaries, one for each platform.
  '--omit=optional',
  '--no-bin-links',
  '--no-audit',
  '--no-fund',
  '--no-update-notifier',
  '--no-engine-strict',
  // These would be inherited from an `npm` or `npx` that has started the server.
  '--no-global',
  '--no-dry-run',
  '--install-strategy=hoisted',
  // By default npm tries a silent registry for several minutes.
  '--fetch-retries=1',
  '--fetch-retry-mintimeout=250',
  '--fetch-retry-maxtimeout=1000',
  '--fetch-timeout=15000',
];

/** A dependency from git is built by its scripts. Older releases of npm know only the second setting. */
const NO_GIT = { npm_config_allow_git: 'none', npm_config_git: 'false' };
const SERVER_SECRETS = new Set(['STORMGLASS_TOKEN', 'SECRETS_KEY', 'ENGINE', 'PGPASSWORD']);

const environmentOfNpm = (): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !SERVER_SECRETS.has(name))),
  ...NO_GIT,
});

/** Only npm's code is passed on: its messages have the registry's address, perhaps with a password. */
function failureOf(code: string, name: string, range: string): Failure {
  const notFound = (detail: string): Failure => ({
    type: 'package-not-found',
    detail,
    package: name,
  });
  switch (code) {
    case 'E404':
      return notFound(`The registry has no package ${name}, or lacks one that it depends on.`);
    case 'ETARGET':
    case 'ENOVERSIONS':
      return notFound(
        `The registry has no version of ${name} that fits ${JSON.stringify(range)}, or lacks one that it depends on.`,
      );
    case 'E401':
    case 'E403':
      return notFound(
        `The registry denied this server access to ${name} (${code}). Check its .npmrc.`,
      );
    case 'EINTEGRITY':
      return notFound(
        `The server's registry has a copy of ${name} ${range}, or of one of its ` +
          "dependencies, that differs from the lock file. Check the server's .npmrc.",
      );
    case 'EBADPLATFORM':
    case 'EALLOWGIT':
    case 'EUNSUPPORTEDPROTOCOL':
    case 'ERESOLVE':
      return {
        type: 'unsupported-module',
        detail: `npm cannot install ${name} (${code}).`,
        package: name,
      };
    default:
      return unavailable(
        name,
        `npm failed with ${code}. Check that the server reaches its registry`,
      );
  }
}

export const unavailable = (name: string, reason: string): Failure => ({
  type: 'unavailable',
  detail: `${name} could not be installed: ${reason}.`,
  package: name,
});

/**
 * Resolves to `undefined` once the package is in `folder/node_modules`.
 * @param tree the locked versions; without it npm chooses
 */
export async function npmInstall(
  runProgram: RunProgram,
  folder: string,
  name: string,
  range: string,
  tree?: Tree,
): Promise<Failure | undefined> {
  const manifest = { private: true, dependencies: { [name]: range } };
  await writeFile(join(folder, 'package.json'), JSON.stringify(manifest));
  if (tree !== undefined) {
    const lock = { lockfileVersion: 3, packages: { '': manifest, ...tree } };
    await writeFile(join(folder, 'package-lock.json'), JSON.stringify(lock));
  }
  const command = tree === undefined ? ['install', '--no-package-lock'] : ['ci', '--package-lock'];
  const end = await runProgram(['npm', ...command, `--prefix=${folder}`, ...FLAGS], {
    environment: environmentOfNpm(),
    folder,
    timeLimitMs: INSTALL_MS_MAX,
  });
  if (end.status === 'not-started')
    return unavailable(name, `the server cannot start npm (${end.reason}). It must be on its PATH`);
  if (end.status === 'time-limit')
    return unavailable(name, `npm took longer than ${INSTALL_MS_MAX / 1_000} s`);
  if (end.code === 0) return undefined;
  const code = /(?:"code": "|npm \S+ code )(\w+)/u.exec(end.output + end.errors)?.[1];
  return failureOf(code ?? `exit code ${end.code}`, name, range);
}
