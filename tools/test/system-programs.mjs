// Installs the programs that tests need besides npm's packages. As root on Debian they come from apt;
// elsewhere Playwright downloads a Chromium, and tests that need one of the others report a skip.
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { canUseApt, installPackages, isRootOnLinux, readPackageList } from '../launch/apt.mjs';
import { findPostgres } from '../launch/find-postgres.mjs';
import { attempt } from '../launch/progress.mjs';
import { projectRoot, toolchainEnvironment } from '../launch/toolchain.mjs';
import {
  BROWSERS_FOLDER,
  CONDA_FOLDER,
  findChromium,
  findFirefox,
  findNginx,
  findProgram,
  findTool,
  HEADLESS_SHELL,
  UNPACKED_FOLDER,
} from './browsers.mjs';
import { findPython, OTHER_PYTHON_FOLDERS, PYTHON_MODULES } from './python.mjs';

/** @typedef {keyof typeof debianPackages | 'helm'} Program */

const debianPackages = {
  chromium: {
    name: HEADLESS_SHELL,
    find: () => process.env['STORMGLASS_CHROMIUM'] || findProgram([HEADLESS_SHELL]),
  },
  firefox: { name: 'firefox-esr', find: findFirefox },
  bubblewrap: { name: 'bubblewrap', find: () => findProgram(['bwrap']) },
  nginx: { name: 'nginx', find: findNginx },
  postgres: { name: 'postgresql', find: () => findPostgres()[0] },
  promtool: { name: 'prometheus', find: () => findTool('promtool') },
  python: { name: 'python3', find: findPython },
};

/** Installing these would start a service. */
const UNPACKED = new Set(['nginx', 'prometheus']);

/** @param {string} name */
async function unpack(name) {
  mkdirSync(UNPACKED_FOLDER, { recursive: true });
  const script = 'cd "$0" && apt-get download "$1" && dpkg-deb -x "$1"_*.deb . && rm "$1"_*.deb';
  await attempt(`Unpacking ${name}`, 'sh', ['-c', script, UNPACKED_FOLDER, name], process.env);
}

/** Helm, and Compose 2, where there is a micromamba to fetch them. */
async function installHelm() {
  const micromamba = findTool('micromamba');
  if (micromamba === undefined || findTool('helm') !== undefined) return;
  const create = ['create', '-y', '-q', '-p', CONDA_FOLDER, '-c', 'conda-forge'];
  const names = ['kubernetes-helm', 'docker-compose'];
  await attempt('Installing Helm and Compose', micromamba, [...create, ...names], process.env);
}

async function installOtherPythons() {
  const micromamba = findTool('micromamba');
  for (const [version, folder] of OTHER_PYTHON_FOLDERS) {
    if (micromamba === undefined || existsSync(folder)) continue;
    const create = ['create', '-y', '-q', '-p', folder, '-c', 'conda-forge'];
    await attempt(
      `Installing Python ${version}`,
      micromamba,
      [...create, `python=${version}`],
      process.env,
    );
  }
}

/** @param {readonly Program[]} programs */
export async function installSystemPrograms(programs) {
  if (programs.includes('helm')) await installHelm();
  if (programs.includes('python')) await installOtherPythons();
  if (!canUseApt()) return;
  const names = [...new Set(programs)]
    .flatMap((program) => (program === 'helm' ? [] : debianPackages[program]))
    .filter(({ find }) => find() === undefined)
    .map(({ name }) => name);
  if (names.length === 0) return;
  await readPackageList();
  for (const name of names) if (UNPACKED.has(name)) await unpack(name);
  // OpenSSL has the library that nginx needs, and makes its certificate.
  const installed = [...names, ...(names.includes('nginx') ? ['openssl'] : [])];
  await installPackages(installed.filter((name) => !UNPACKED.has(name)));
  // By themselves, so that their failure costs only the tests of Python.
  if (names.includes('python3'))
    await installPackages(PYTHON_MODULES.map((name) => `python3-${name}`));
}

/**
 * The environment in which Playwright finds a Chromium that starts, or what to do to get one.
 *
 * @returns {Promise<NodeJS.ProcessEnv | string>}
 */
export async function chromiumEnvironment() {
  const env = { ...toolchainEnvironment(), PLAYWRIGHT_BROWSERS_PATH: BROWSERS_FOLDER };
  const found = findChromium();
  if (found !== undefined) return { ...env, STORMGLASS_CHROMIUM: found };
  const playwright = join(projectRoot, 'node_modules/.bin/playwright');
  // Playwright skips what it has whole, and replaces what is old or was downloaded in part.
  const install = [
    'install',
    ...(isRootOnLinux ? ['--with-deps'] : []),
    '--only-shell',
    'chromium',
  ];
  if (!(await attempt('Downloading Chromium', playwright, install, env))) {
    return (
      'No Chromium is installed, and none could be downloaded.\n' +
      `Install one (Debian: sudo apt-get install ${HEADLESS_SHELL}), or name it in STORMGLASS_CHROMIUM.`
    );
  }
  const picture = join(BROWSERS_FOLDER, 'first-start.png');
  if (await attempt('Starting it once', playwright, ['screenshot', 'about:blank', picture], env)) {
    return env;
  }
  return (
    'The downloaded Chromium does not start, most likely for want of system libraries. Install them:\n' +
    `sudo ${process.execPath} node_modules/playwright/cli.js install-deps chromium`
  );
}
