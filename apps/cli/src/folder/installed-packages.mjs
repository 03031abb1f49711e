// The versions that run in a folder: those of npm's lock file, else those in node_modules, which every
// package manager writes in a way that Node can read.
import { realpathSync } from 'node:fs';
import { join, posix } from 'node:path';
import { MANIFEST_FILE } from './folder-layout.mjs';
import { foldersFrom, pathFrom } from './manifests.mjs';
import { isObject } from '../base/user-text.mjs';

/**
 * @typedef {import('./folder-reader.mjs').FolderReader} FolderReader
 * @typedef {Record<string, { integrity?: string | undefined, dependencies?: Record<string, string> }>} Lock
 * @typedef {object} Installed one copy of a package
 * @property {string} folder
 * @property {string} name its own, which an alias hides
 * @property {Record<string, unknown>} entry of the lock file, or its package.json
 * @property {boolean} isLink its folder is the project's own code
 * @property {(name: string) => Installed | undefined} find looks a dependency up as Node would
 */

const NPM_LOCKS = ['npm-shrinkwrap.json', 'package-lock.json'];
const OTHER_LOCKS = ['pnpm-lock.yaml', 'yarn.lock', 'bun.lock', 'bun.lockb'];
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
      .flatMap((folder) => [...NPM_LOCKS, ...OTHER_LOCKS].map((name) => posix.join(folder, name)))
      .find((file) => this.#reader.kindOf(file) === 'file');
  }

  /**
   * @param {readonly string[]} folders where Node looks for the package, the nearest first
   * @param {string} name
   */
  find(folders, name) {
    const file = this.lockFileIn(folders);
    return file !== undefined && NPM_LOCKS.includes(posix.basename(file))
      ? this.#locked(file, folders, name)
      : this.#onDisk(folders, name);
  }

  /**
   * @param {string} file
   * @param {readonly string[]} folders
   * @param {string} name
   * @returns {Installed | undefined}
   */
  #locked(file, folders, name) {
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
      const own = entry['name'];
      return {
        folder,
        name: typeof own === 'string' ? own : name,
        entry,
        isLink,
        find: (next) => this.#locked(file, foldersFrom(reader, folder), next),
      };
    }
    return undefined;
  }

  /**
   * @param {readonly string[]} folders
   * @param {string} name
   * @returns {Installed | undefined}
   */
  #onDisk(folders, name) {
    const reader = this.#reader;
    const place = folders
      .map((above) => posix.join(above, 'node_modules', name))
      .find((one) => reader.kindOf(`${one}/${MANIFEST_FILE}`) === 'file');
    if (place === undefined) return undefined;
    const real = realpathSync(join(reader.folder, place));
    const folder = pathFrom(reader, realpathSync(reader.folder), real);
    const entry = reader.object(`${place}/${MANIFEST_FILE}`);
    return {
      folder,
      name: String(entry['name']),
      entry,
      isLink: !folder.split('/').includes('node_modules'),
      find: (next) => this.#onDisk(foldersFrom(reader, folder), next),
    };
  }
}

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
    for (const one of reached.values()) {
      if (!isOfRegistry(one)) return { refusal: notOfRegistry(root.name, one.name) };
      edges.set(one, []);
      for (const [name, range] of needsOf(one)) {
        const found = one.find(name);
        const isPeer = !Object.hasOwn(tableOf(one.entry['dependencies']), name);
        if (found === undefined && !isPeer)
          return {
            refusal: `${one.name} needs ${name}, which the folder lacks. Install its packages again.`,
          };
        if (found === undefined || found.entry['inBundle'] === true) continue;
        if (isFromElsewhere(String(range)) && found.entry['integrity'] === undefined)
          return { refusal: notOfRegistry(root.name, name) };
        edges.get(one)?.push([name, found]);
        if (!reached.has(found.folder)) reached.set(found.folder, found);
      }
    }
    for (const [one, needed] of edges) {
      const { integrity } = one.entry;
      const dependencies = Object.fromEntries(
        needed.map(([name, next]) => [name, this.#idOf(next)]),
      );
      this.lock[this.#idOf(one)] = {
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
