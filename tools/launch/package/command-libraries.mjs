// The libraries of the commands in apps/cli. A package manager installs them with the package, and
// `npm start` in a checkout. A checkout that lacks them gets them here, from npm, because the commands also
// run where the project's toolchain does not, as on Windows.
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { withBuildLock } from '../build-lock.mjs';
import { installWithNpm } from '../npm-install.mjs';
import { projectRoot } from '../toolchain.mjs';
import { COMMAND_LIBRARIES, isWritable } from '../workspace.mjs';
import { manifest } from './package-files.mjs';

const LIBRARIES = Object.entries(manifest.dependencies);
const UNFINISHED = join(projectRoot, 'apps/cli/.cache/libraries');

/** @param {string} name */
function installedVersion(name) {
  const file = [COMMAND_LIBRARIES, 'node_modules']
    .map((folder) => join(projectRoot, folder, name, 'package.json'))
    .find((path) => existsSync(path));
  return file && JSON.parse(readFileSync(file, 'utf8')).version;
}

/** A packed package has no lockfile in its root. */
const areMissing = () =>
  existsSync(join(projectRoot, 'pnpm-lock.yaml')) &&
  LIBRARIES.some(([name, version]) => installedVersion(name) !== version);

/** The folder is renamed into place, so that no command imports a partly unpacked library. */
async function install() {
  console.error('Installing the libraries of the commands (once) …');
  rmSync(UNFINISHED, { recursive: true, force: true });
  mkdirSync(UNFINISHED);
  const packages = LIBRARIES.map((library) => library.join('@'));
  await installWithNpm(
    "A checkout's first command needs npm and its registry.",
    UNFINISHED,
    packages,
  );
  rmSync(join(projectRoot, COMMAND_LIBRARIES), { recursive: true, force: true });
  renameSync(join(UNFINISHED, 'node_modules'), join(projectRoot, COMMAND_LIBRARIES));
}

/**
 * Installs the libraries if they are missing. Resolves to false if the checkout cannot be written to.
 *
 * @throws {Error} with a message for the user, if the installation fails
 */
export async function ensureCommandLibraries() {
  if (!areMissing()) return true;
  if (!isWritable()) return false;
  await withBuildLock(`${UNFINISHED}.lock`, async () => {
    // Another command may have installed them while this one waited.
    if (areMissing()) await install();
  });
  return true;
}
