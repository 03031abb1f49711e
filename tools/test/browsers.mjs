// Finds the browsers and the proxy that tests and scripts drive, and says how to launch them.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { projectRoot } from '../launch/toolchain.mjs';

/** Where Playwright keeps the browser that it downloads. */
export const BROWSERS_FOLDER = join(projectRoot, '.toolchain/browsers');

/** A full Chromium builds a window for every context, which costs a story a quarter of its time. */
export const HEADLESS_SHELL = 'chromium-headless-shell';
const FULL_CHROMIUMS = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'];

/**
 * Whether `--version` works. A snap stub is also called chromium, but cannot run.
 *
 * @param {string} command
 */
function isRunnable(command) {
  try {
    return execFileSync(command, ['--version'], { stdio: 'pipe', timeout: 20_000 }).length > 0;
  } catch {
    return false;
  }
}

const pathFolders = () =>
  (process.env['PATH'] ?? '').split(delimiter).filter((folder) => folder !== '');

/**
 * The path of the first of these commands that is on the PATH and runs.
 *
 * @param {readonly string[]} commands
 */
export function findProgram(commands) {
  return commands
    .flatMap((command) => pathFolders().map((folder) => join(folder, command)))
    .find((candidate) => existsSync(candidate) && isRunnable(candidate));
}

/** STORMGLASS_CHROMIUM, or a Chromium of the system. Without one, Playwright takes its own. */
export const findChromium = () =>
  process.env['STORMGLASS_CHROMIUM'] || findProgram([HEADLESS_SHELL, ...FULL_CHROMIUMS]);

/** STORMGLASS_FIREFOX, or a Firefox of the system. */
export const findFirefox = () =>
  process.env['STORMGLASS_FIREFOX'] || findProgram(['firefox-esr', 'firefox']);

/** Where Debian's packages are unpacked if installing them would start a service. */
export const UNPACKED_FOLDER = join(projectRoot, '.toolchain/unpacked');
/** Where programs from conda-forge go, which Debian lacks. */
export const CONDA_FOLDER = join(projectRoot, '.toolchain/conda');

/**
 * The system's program, which only root may have on the PATH, or the one in the toolchain.
 *
 * @param {string} command
 */
export const findTool = (command) =>
  [
    ...pathFolders(),
    '/usr/sbin',
    join(UNPACKED_FOLDER, 'usr/sbin'),
    join(UNPACKED_FOLDER, 'usr/bin'),
    join(CONDA_FOLDER, 'bin'),
  ]
    .map((folder) => join(folder, command))
    .find((candidate) => existsSync(candidate));

export const findNginx = () => findTool('nginx');

/**
 * Playwright's launch options for a Chromium that talks to nothing but the pages it is given.
 *
 * @param {readonly string[]} [moreArgs]
 */
export function chromiumLaunchOptions(moreArgs = []) {
  const executablePath = findChromium();
  const args = [
    '--disable-gpu',
    '--disable-quic',
    '--no-first-run',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
    '--no-proxy-server',
    ...moreArgs,
  ];
  return executablePath === undefined ? { args } : { args, executablePath };
}
