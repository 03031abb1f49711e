// Installs packages with the user's npm, on any platform, since it needs no toolchain and no process groups.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { QUIET_NPM_INSTALL } from './toolchain.mjs';

export const IS_WINDOWS = process.platform === 'win32';
/** With their defaults, npm and pnpm retry for minutes before they report an unreachable registry. */
export const FETCH_SETTINGS = Object.fromEntries(
  ['npm', 'pnpm'].flatMap((manager) => [
    [`${manager}_config_fetch_retries`, '2'],
    [`${manager}_config_fetch_retry_mintimeout`, '500'],
    [`${manager}_config_fetch_retry_maxtimeout`, '2000'],
  ]),
);

/**
 * @param {string} failure the first line of the error, if the program fails
 * @param {string} command
 * @param {readonly string[]} args
 * @param {import('node:child_process').ExecFileOptions} options
 */
export async function run(failure, command, args, options) {
  try {
    await promisify(execFile)(command, args, { maxBuffer: Infinity, ...options });
  } catch (error) {
    const output = error instanceof Error && 'stdout' in error ? String(error.stdout) : '';
    const message = error instanceof Error ? error.message : String(error);
    throw new Error(`${failure}\n${`${message}\n${output}`.trim()}`, { cause: error });
  }
}

/**
 * @param {string} failure the first line of the error, if npm fails
 * @param {string} folder gets a `node_modules`
 * @param {readonly string[]} packages
 */
export const installWithNpm = (failure, folder, packages) =>
  run(failure, 'npm', ['install', '--prefix', '.', ...QUIET_NPM_INSTALL, ...packages], {
    cwd: folder,
    env: { ...process.env, ...FETCH_SETTINGS },
    // On Windows, npm is a batch file.
    shell: IS_WINDOWS,
  });
