// Installs Debian's packages, where this process may: as root on Debian.
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { attempt } from './progress.mjs';

export const isRootOnLinux = process.platform === 'linux' && process.getuid?.() === 0;

/** Without this setting the package `postgresql` creates a database and starts it as a service. */
const NO_SERVICE = {
  file: '/etc/postgresql-common/createcluster.d/stormglass.conf',
  text: 'create_main_cluster = false\n',
};

const aptEnvironment = () => ({ ...process.env, DEBIAN_FRONTEND: 'noninteractive' });

export function canUseApt() {
  const release = '/etc/os-release';
  return (
    isRootOnLinux && existsSync(release) && /^ID=debian$/mu.test(readFileSync(release, 'utf8'))
  );
}

export const readPackageList = () =>
  attempt("Reading Debian's list of packages", 'apt-get', ['update'], aptEnvironment());

/** @param {readonly string[]} names */
export async function installPackages(names) {
  if (names.length === 0) return;
  const removeSetting = () => rmSync(NO_SERVICE.file, { force: true });
  if (names.includes('postgresql')) {
    mkdirSync(dirname(NO_SERVICE.file), { recursive: true });
    writeFileSync(NO_SERVICE.file, NO_SERVICE.text);
    process.once('exit', removeSetting);
  }
  const install = ['install', '-y', '--no-install-recommends', ...names];
  if (!(await attempt(`Installing ${names.join(', ')}`, 'apt-get', install, aptEnvironment())))
    console.error(`    That failed. 'apt-get ${install.join(' ')}' says why.`);
  removeSetting();
}
