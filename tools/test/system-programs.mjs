// Installs the programs that tests need besides npm's packages. As root on Debian they come from apt;
// elsewhere Playwright downloads a Chromium, and tests that need one of the others report a skip.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { canUseApt, installPackages, isRootOnLinux, readPackageList } from '../launch/apt.mjs';
import { findPostgres } from '../launch/find-postgres.mjs';
import { attempt } from '../launch/progress.mjs';
import { projectRoot, toolchainEnvironment } from '../launch/toolchain.mjs';
import {
  BROWSERS_FOLDER,
  findChromium,
  findFirefox,
  findNginx,
  findProgram,
  HEADLESS_SHELL,
  NGINX_FOLDER,
} from './browsers.mjs';

/** @typedef {keyof typeof debianPackages} Program */

const debianPackages = {
  chromium: {
    name: HEADLESS_SHELL,
    find: () => process.env['STORMGLASS_CHROMIUM'] || findProgram([HEADLESS_SHELL]),
  },
  firefox: { name: 'firefox-esr', find: findFirefox },
  bubblewrap: { name: 'bubblewrap', find: () => findProgram(['bwrap']) },
  nginx: { name: 'nginx', find: findNginx },
  postgres: { name: 'postgresql', find: () => findPostgres()[0] },
};

async function unpackNginx() {
  mkdirSync(NGINX_FOLDER, { recursive: true });
  const script = 'cd "$0" && apt-get download nginx && dpkg-deb -x nginx_*.deb . && rm nginx_*.deb';
  await attempt('Unpacking nginx', 'sh', ['-c', script, NGINX_FOLDER], process.env);
}

/** @param {readonly Program[]} programs */
export async function installSystemPrograms(programs) {
  if (!canUseApt()) return;
  const names = [...new Set(programs)]
    .map((program) => debianPackages[program])
    .filter(({ find }) => find() === undefined)
    .map(({ name }) => name);
  if (names.length === 0) return;
  await readPackageList();
  if (names.includes('nginx')) await unpackNginx();
  // OpenSSL has the library that nginx needs, and makes its certificate.
  await installPackages(names.map((name) => (name === 'nginx' ? 'openssl' : name)));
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
