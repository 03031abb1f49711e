// The versions that run in a folder: those of npm's lock file, else those in node_modules, which every
// package manager writes in a way that Node can read. Their lock files add each version's integrity.
import { realpathSync } from 'node:fs';
import { join, posix } from 'node:path';
import { MANIFEST_FILE } from './folder-layout.mjs';
import { readLockFile } from './lock-files.mjs';
import { foldersFrom, pathFrom } from './manifests.mjs';
import { patchedRefusal, patchesIn } from './patches.mjs';
import { isObject } from '../base/user-text.mjs';

/**
 * @typedef {import('./folder-reader.mjs').FolderReader} FolderReader
 * @typedef {Record<string, { integrity?: string | undefined, dependencies?: Record<string, string> }>} Lock
 * @typedef {object} Installed one copy of a package
 * @property {string} folder
 * @property {string} name its own, which an alias hides
 * @property {Record<string, unknown>} entry of the lock file, or its package.json
 * @property {boolean} isLink its folder is the project's own code
 * @property {Origin} origin
 * @property {(name: string) => Installed | undefined} find looks a dependency up as Node would
 * @property {string | undefined} patch the file that shows a patch of this copy
 * @typedef {object} Origin what counts for the packages of one importing file
 * @property {string | undefined} lockFile
 * @property {readonly import('./patches.mjs').Patch[]} patches
 */

const NPM_LOCKS = ['npm-shrinkwrap.json', 'package-lock.json'];
const OTHER_LOCKS = ['pnpm-lock.yaml', 'yarn.lock', 'bun.lock', 'bun.lockb'];
/** The mark that each manager leaves in node_modules. It decides between the lock files of several. */
const MARKS = new Map([
  ['.modules.yaml', 'pnpm-lock.yaml'],
  ['.yarn-integrity', 'yarn.lock'],
  ['.yarn-state.yml', 'yarn.lock'],
]);
/** A range for anything but a version of the registry: git, a URL or a file. */
const ELSEWHERE = /^(?!npm:|catalog:)(?:[\w+]+:|[^\s@]*\/)/u;

/** @param {unknown} value */
const tableOf = (value) => (isObject(value) ? value : {});

/**
 * The entries of a lock file of npm 6, by folder as later ones have them.
 *
 * @param {unknown} dependencies
 * @returns {[string, unknown][]}
 */
const flatten = (dependencies, parent = '') =>
  Object.entries(tableOf(dependencies)).flatMap(([name, value]) => {
    const { requires, dependencies: nested, version, bundled, ...rest } = tableOf(value);
    const [, alias, own = version] = /^npm:(.+)@(.+)$/u.exec(String(version)) ?? [];
    const folder = `${parent}node_modules/${name}`;
    const entry = { ...rest, name: alias, version: own, dependencies: requires, inBundle: bundled };
    return [[folder, entry], ...flatten(nested, `${folder}/`)];
  });

export class InstalledPackages {
  #reader;
  /** @type {Map<string, Record<string, unknown>>} */
  #entries = new Map();
  /** @type {Map<string, import('./lock-files.mjs').LockedVersion[]>} By lock file. */
  #versions = new Map();

  /** @param {FolderReader} reader */
  constructor(reader) {
    this.#reader = reader;
  }

  /**
   * The nearest lock file of any package manager.
   *
   * @param {readonly string[]} folders the nearest first
   */
  lockFileIn(folders) {
    return folders
      .flatMap((folder) =>
        [...this.#locksUsedIn(folder), ...NPM_LOCKS, ...OTHER_LOCKS].map((name) =>
          posix.join(folder, name),
        ),
      )
      .find((file) => this.#reader.kindOf(file) === 'file');
  }

  /**
   * The lock files of the manager that has installed the folder's packages, unless that is npm.
   *
   * @param {string} folder
   */
  #locksUsedIn(folder) {
    const has = (/** @type {string} */ name) =>
      this.#reader.kindOf(posix.join(folder, 'node_modules', name)) !== 'none';
    if (has('.package-lock.json')) return [];
    const marked = [...MARKS].flatMap(([mark, file]) => (has(mark) ? [file] : []));
    // Bun leaves no mark.
    return has('.') ? [...marked, 'bun.lock', 'bun.lockb'] : [];
  }

  /**
   * @param {readonly string[]} folders the nearest first
   * @returns {Origin}
   */
  originOf(folders) {
    const patches = folders.flatMap((folder) => patchesIn(this.#reader, folder));
    return { lockFile: this.lockFileIn(folders), patches };
  }

  /**
   * @param {readonly string[]} folders where Node looks for the package, the nearest first
   * @param {string} name
   */
  find(folders, name) {
    const origin = this.originOf(folders);
    const { lockFile = '' } = origin;
    return NPM_LOCKS.includes(posix.basename(lockFile))
      ? this.#locked({ ...origin, lockFile }, folders, name)
      : this.#onDisk(origin, folders, name);
  }

  /**
   * @param {Origin & { lockFile: string }} origin
   * @param {readonly string[]} folders
   * @param {string} name
   * @returns {Installed | undefined}
   */
  #locked(origin, folders, name) {
    const file = origin.lockFile;
    const reader = this.#reader;
    const { packages, dependencies } = reader.object(file);
    const entries =
      this.#entries.get(file) ?? tableOf(packages ?? Object.fromEntries(flatten(dependencies)));
    this.#entries.set(file, entries);
    const root = posix.dirname(file);
    for (const above of folders) {
      const place = posix.join(above, 'node_modules', name);
      const entry = entries[pathFrom(reader, root, place)];
      if (!isObject(entry)) continue;
      const isLink = entry['link'] === true;
      const folder = isLink ? posix.join(root, String(entry['resolved'])) : place;
      const own = typeof entry['name'] === 'string' ? entry['name'] : name;
      return {
        folder,
        name: own,
        entry,
        isLink,
        origin,
        patch: entry['patched'] ? file : patchOf(origin, own, entry['version'], folder),
        find: (next) => this.#locked(origin, foldersFrom(reader, folder), next),
      };
    }
    return undefined;
  }

  /**
   * The lock file's entries for a version; without that version, those for its package from an address.
   *
   * @param {Origin} origin
   * @param {Record<string, unknown>} manifest
   */
  #lockedVersions({ lockFile }, { name, version }) {
    if (lockFile === undefined) return [];
    const all = this.#versions.get(lockFile) ?? readLockFile(this.#reader, lockFile);
    this.#versions.set(lockFile, all);
    const named = all.filter((one) => one.name === name);
    const exact = named.filter((one) => one.version === version);
    return exact.length > 0 ? exact : named.filter((one) => one.version === undefined);
  }

  /**
   * @param {Origin} origin
   * @param {readonly string[]} folders
   * @param {string} name
   * @returns {Installed | undefined}
   */
  #onDisk(origin, folders, name) {
    const reader = this.#reader;
    const place = folders
      .map((above) => posix.join(above, 'node_modules', name))
      .find((one) => reader.kindOf(`${one}/${MANIFEST_FILE}`) === 'file');
    if (place === undefined) return undefined;
    const real = realpathSync(join(reader.folder, place));
    const folder = pathFrom(reader, realpathSync(reader.folder), real);
    const manifest = reader.object(`${place}/${MANIFEST_FILE}`);
    const own = String(manifest['name']);
    const locked = this.#lockedVersions(origin, manifest);
    const isElsewhere = locked.length > 0 && locked.every((one) => one.isFromElsewhere === true);
    const integrity = locked.find((one) => one.integrity !== undefined)?.integrity;
    return {
      folder,
      name: own,
      entry: { ...manifest, integrity, resolved: isElsewhere ? 'elsewhere' : undefined },
      origin,
      patch:
        patchOf(origin, own, manifest['version'], folder) ??
        (locked.some((one) => one.isPatched) ? origin.lockFile : undefined),
      isLink: !folder.split('/').includes('node_modules'),
      find: (next) => this.#onDisk(origin, foldersFrom(reader, folder), next),
    };
  }
}

/**
 * @param {Origin} origin
 * @param {string} name
 * @param {unknown} version
 * @param {string} folder
 */
const patchOf = ({ patches }, name, version, folder) =>
  patches.find(
    (patch) =>
      patch.folder === folder || (patch.name === name && (patch.version ?? version) === version),
  )?.file;

/** @param {string} range */
export const isFromElsewhere = (range) => ELSEWHERE.test(range);

/** @param {Installed} installed */
function isOfRegistry({ entry, isLink }) {
  const { resolved = 'https://', version, private: isPrivate } = entry;
  return (
    !isLink &&
    isPrivate !== true &&
    /^https?:/u.test(String(resolved)) &&
    /^\d+\.\d+\.\d/u.test(String(version))
  );
}

/**
 * The names that a package needs, with their ranges. The server leaves out optional ones.
 *
 * @param {Installed} installed
 */
function needsOf({ entry }) {
  const { dependencies, peerDependencies, peerDependenciesMeta, optionalDependencies } = entry;
  const peers = Object.entries(tableOf(peerDependencies)).filter(
    ([name]) => tableOf(tableOf(peerDependenciesMeta)[name])['optional'] !== true,
  );
  const bundled = entry['bundleDependencies'] ?? entry['bundledDependencies'];
  const isLeftOut = (/** @type {string} */ name) =>
    bundled === true ||
    (Array.isArray(bundled) && bundled.includes(name)) ||
    Object.hasOwn(tableOf(optionalDependencies), name);
  return [...peers, ...Object.entries(tableOf(dependencies))].filter(([name]) => !isLeftOut(name));
}

/** The packages of one function, as `project.lock` has them. */
export class LockBuilder {
  /** @type {Lock} */
  lock = {};
  /** @type {Map<string, string | undefined>} The versions that have no integrity, each with its lock file. */
  unverified = new Map();
  /** @type {Map<string, string>} Ids by folder. */
  #ids = new Map();

  /**
   * Adds a package with all that it needs, unless the server cannot install one of them.
   *
   * @param {Installed} root
   * @returns {{ id: string } | { refusal: string }}
   */
  add(root) {
    const reached = new Map([[root.folder, root]]);
    /** @type {Map<Installed, [string, Installed][]>} */
    const edges = new Map();
    for (const installed of reached.values()) {
      if (!isOfRegistry(installed)) return { refusal: notOfRegistry(root.name, installed.name) };
      if (installed.patch !== undefined)
        return { refusal: patchedRefusal(root.name, installed.name, installed.patch) };
      edges.set(installed, []);
      for (const [name, range] of needsOf(installed)) {
        const found = installed.find(name);
        const isPeer = !Object.hasOwn(tableOf(installed.entry['dependencies']), name);
        if (found === undefined && !isPeer)
          return {
            refusal: `${installed.name} needs ${name}, which the folder lacks. Install its packages again.`,
          };
        if (found === undefined || found.entry['inBundle'] === true) continue;
        if (isFromElsewhere(String(range)) && found.entry['integrity'] === undefined)
          return { refusal: notOfRegistry(root.name, name) };
        edges.get(installed)?.push([name, found]);
        if (!reached.has(found.folder)) reached.set(found.folder, found);
      }
    }
    for (const [installed, needed] of edges) {
      const { integrity, version } = installed.entry;
      if (typeof integrity !== 'string')
        this.unverified.set(`${installed.name}@${String(version)}`, installed.origin.lockFile);
      const dependencies = Object.fromEntries(
        needed.map(([name, next]) => [name, this.#idOf(next)]),
      );
      this.lock[this.#idOf(installed)] = {
        ...(typeof integrity === 'string' && { integrity }),
        ...(needed.length > 0 && { dependencies }),
      };
    }
    return { id: this.#idOf(root) };
  }

  /** @param {Installed} installed */
  #idOf({ folder, name, entry }) {
    const first = `${name}@${String(entry['version']).replace(/\+.*/u, '')}`;
    const known = this.#ids.get(folder);
    if (known !== undefined) return known;
    const copies = [...this.#ids.values()].filter((id) => id.split('#')[0] === first).length;
    const id = copies === 0 ? first : `${first}#${copies + 1}`;
    this.#ids.set(folder, id);
    return id;
  }
}

/**
 * @param {string} imported
 * @param {string} name
 */
export const notOfRegistry = (imported, name) =>
  `${imported === name ? name : `${imported} needs ${name}, which`} does not come from a registry, ` +
  'and the server installs from there only. Publish it, or make it a workspace.';
