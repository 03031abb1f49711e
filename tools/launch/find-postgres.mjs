// Finds PostgreSQL's programs, for `cluster` and for tests.
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';

const VERSION_MIN = 15;

export const POSTGRES_ADVICE =
  `Install PostgreSQL ${VERSION_MIN} or newer (Debian, Ubuntu: sudo apt-get install postgresql; ` +
  'macOS: brew install postgresql@17), or name the folder of its initdb in STORMGLASS_POSTGRES.';

/**
 * Debian, Red Hat, Homebrew and Postgres.app keep the programs off the PATH, in a folder for each
 * version.
 */
const VERSIONED = /** @type {const} */ ([
  ['/usr/lib/postgresql', /^\d/u],
  ['/usr', /^pgsql-/u],
  ['/opt/homebrew/opt', /^postgresql/u],
  ['/usr/local/opt', /^postgresql/u],
  ['/home/linuxbrew/.linuxbrew/opt', /^postgresql/u],
  ['/Applications/Postgres.app/Contents/Versions', /^\d/u],
]);

const usualFolders = () => [
  ...(process.env['PATH'] ?? '').split(delimiter).filter((folder) => folder !== ''),
  ...VERSIONED.filter(([parent]) => existsSync(parent)).flatMap(([parent, pattern]) =>
    readdirSync(parent)
      .filter((name) => pattern.test(name))
      .toSorted((a, b) => b.localeCompare(a))
      .map((name) => join(parent, name, 'bin')),
  ),
];

/**
 * 0 if the folder has no server that runs.
 *
 * @param {string} folder
 */
function versionIn(folder) {
  try {
    const text = execFileSync(join(folder, 'postgres'), ['--version'], { stdio: 'pipe' });
    return Number(/\d+/u.exec(String(text))?.[0]);
  } catch {
    return 0;
  }
}

/**
 * The folders of all versions that are new enough, the preferred one first. Data needs the version that
 * wrote it.
 */
export function findPostgres() {
  const named = process.env['STORMGLASS_POSTGRES'];
  const folders = named ? named.split(delimiter) : usualFolders();
  // A link on the PATH leads to the folder that has the other programs too.
  const real = folders
    .map((folder) => join(folder, 'initdb'))
    .filter((path) => existsSync(path))
    .map((path) => dirname(realpathSync(path)));
  return [...new Set(real)].filter((folder) => versionIn(folder) >= VERSION_MIN);
}
