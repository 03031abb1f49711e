// The package.json files around a folder's code, and its workspaces. Paths begin at the deployed folder, and
// may lead out of it.
import { posix, relative, resolve, sep } from 'node:path';
import { MANIFEST_FILE } from './folder-layout.mjs';
import { isObject } from '../base/user-text.mjs';

/** @typedef {import('./folder-reader.mjs').FolderReader} FolderReader */

const SECTIONS = ['dependencies', 'optionalDependencies', 'devDependencies', 'peerDependencies'];
const PNPM_WORKSPACE = 'pnpm-workspace.yaml';

/**
 * The shortest path from one place in the folder to another.
 *
 * @param {FolderReader} reader
 * @param {string} from
 * @param {string} to
 */
export const pathFrom = ({ folder }, from, to) =>
  relative(resolve(folder, from), resolve(folder, to)).replaceAll(sep, '/') || '.';

/**
 * A folder and those above it, up to the disk's root.
 *
 * @param {FolderReader} reader
 * @param {string} folder
 */
export function foldersFrom(reader, folder) {
  const folders = [pathFrom(reader, '.', folder)];
  for (;;) {
    const above = pathFrom(reader, '.', `${folders.at(-1)}/..`);
    if (folders.includes(above)) return folders;
    folders.push(above);
  }
}

/**
 * @param {FolderReader} reader
 * @param {string} folder
 * @param {readonly string[]} steps of a glob
 * @returns {string[]}
 */
function expand(reader, folder, [step, ...rest]) {
  if (step === undefined) return [posix.normalize(folder)];
  if (!step.includes('*')) return expand(reader, `${folder}/${step}`, rest);
  const inner = reader.list(folder).filter((path) => reader.kindOf(path) === 'folder');
  if (step === '**')
    return [
      ...expand(reader, folder, rest),
      ...inner.flatMap((path) => expand(reader, path, [step, ...rest])),
    ];
  const pattern = new RegExp(
    `/${step.replaceAll(/[^\w*-]/gu, '.').replaceAll('*', '[^/]*')}$`,
    'u',
  );
  return inner.filter((path) => pattern.test(path)).flatMap((path) => expand(reader, path, rest));
}

export class Manifests {
  #reader;
  /** @type {Map<string, string[]>} */
  #members = new Map();
  /** The folders from the deployed one up to the root of its project, beyond which nothing counts. */
  #upToRoot;

  /** @param {FolderReader} reader */
  constructor(reader) {
    this.#reader = reader;
    const above = foldersFrom(reader, '.');
    const own = above.find((folder) => this.#has(folder)) ?? '.';
    const root = above.find((folder) => this.#membersOf(folder).includes(own)) ?? own;
    this.#upToRoot = above.slice(0, Math.max(above.indexOf(root), above.indexOf(own)) + 1);
  }

  /** @param {string} folder */
  #has(folder) {
    return this.#reader.kindOf(posix.join(folder, MANIFEST_FILE)) === 'file';
  }

  /**
   * An empty object if the folder has none.
   *
   * @param {string} folder
   */
  in(folder) {
    return this.#reader.object(posix.join(folder, MANIFEST_FILE));
  }

  /**
   * The folders whose manifests, lock files and packages count for a file, the nearest first.
   *
   * @param {string} path
   */
  foldersOf(path) {
    const folders = foldersFrom(this.#reader, posix.dirname(path));
    const end = folders.indexOf(this.#upToRoot.at(-1) ?? '.');
    // A file outside the project has its own.
    return folders.slice(
      0,
      1 + (end === -1 ? folders.findIndex((folder) => this.#has(folder)) : end),
    );
  }

  /** @param {string} path */
  nearest(path) {
    return this.foldersOf(path).find((folder) => this.#has(folder));
  }

  /**
   * The nearest declaration of a package, in any section.
   *
   * @param {string} path of the importing file
   * @param {string} name
   */
  declarationOf(path, name) {
    for (const folder of this.foldersOf(path)) {
      const file = posix.join(folder, MANIFEST_FILE);
      for (const section of SECTIONS) {
        const ranges = this.#reader.objectAt(file, [section]);
        if (Object.hasOwn(ranges, name))
          return { folder, file, field: [section, name], range: String(ranges[name]) };
      }
    }
    return undefined;
  }

  /**
   * The keys of all overrides that count for a file, for npm, Yarn and pnpm.
   *
   * @param {string} path
   */
  overridesFor(path) {
    return this.foldersOf(path).flatMap((folder) => {
      const { overrides, resolutions, pnpm } = this.in(folder);
      const tables = [overrides, resolutions, isObject(pnpm) && pnpm['overrides']];
      return tables.flatMap((table) => (isObject(table) ? Object.keys(table) : []));
    });
  }

  /**
   * The folder of the workspace with this name.
   *
   * @param {string} path of the importing file
   * @param {string} name
   */
  workspaceNamed(path, name) {
    return this.foldersOf(path)
      .flatMap((folder) => this.#membersOf(folder))
      .find((member) => (this.in(member)['name'] ?? posix.basename(member)) === name);
  }

  /** @param {string} folder */
  #membersOf(folder) {
    const reader = this.#reader;
    const known = this.#members.get(folder);
    if (known !== undefined) return known;
    const globs = this.#globsIn(folder);
    /** @param {string} glob */
    const matched = (glob) =>
      expand(reader, folder, glob.split('/')).map((one) => pathFrom(reader, '.', one));
    const excluded = globs.flatMap((glob) => (glob.startsWith('!') ? matched(glob.slice(1)) : []));
    const members = globs
      .flatMap((glob) => (glob.startsWith('!') ? [] : matched(glob)))
      .filter((member) => !excluded.includes(member) && this.#has(member));
    this.#members.set(folder, members);
    return members;
  }

  /** @param {string} folder */
  #globsIn(folder) {
    const ofPnpm = posix.join(folder, PNPM_WORKSPACE);
    const yaml = this.#reader.kindOf(ofPnpm) === 'file' ? this.#reader.text(ofPnpm) : '';
    const list = /^packages:(.*(?:\r?\n[\s#-].*)*)/mu.exec(yaml)?.[1] ?? '';
    const { workspaces } = this.in(folder);
    const globs = isObject(workspaces) ? workspaces['packages'] : workspaces;
    return [
      ...(Array.isArray(globs) ? globs.map(String) : []),
      ...(list.replaceAll(/#.*/gu, '').match(/[!\w.*@][^\s'",\]]*/gu) ?? []),
    ];
  }
}
