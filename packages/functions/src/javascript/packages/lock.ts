/**
 * The locked versions of a project, as a graph of packages (`project.lock`), and as the tree of folders that
 * npm installs from it.
 */
import type { Project } from '@stormglass/contract';
import validVersion from 'semver/functions/valid.js';

export type Lock = NonNullable<Project['lock']>;

/** One package with all that it depends on. */
export interface LockedPackage {
  readonly id: string;
  readonly lock: Lock;
}

const NAME = String.raw`(?:@[\w~-][\w.~-]*/)?[\w~-][\w.~-]*`;
const ID = new RegExp(String.raw`^(?<name>${NAME})@(?<version>[^#]+)(?:#\d+)?$`, 'u');
const FOLDER_NAME = new RegExp(`^${NAME}$`, 'u');
const INTEGRITY = /^(?:sha\d+-[\w+/=]+ ?)+$/u;
/** Versions that depend on each other in a circle can ask for folders without end. */
const FOLDERS_MAX = 5_000;
const PATH_LENGTH_MAX = 1_000;

export function parseId(id: string): { readonly name: string; readonly version: string } {
  const { name = '', version = '' } = ID.exec(id)?.groups ?? {};
  return { name, version };
}

/** The first wrong name or id. npm would read anything but a name and a version as a path or a URL. */
export function findLockError({ packages = {}, lock = {} }: Project): string | undefined {
  for (const [id, { integrity }] of Object.entries(lock)) {
    const { version } = parseId(id);
    const isVersion = validVersion(version) === version && !/\.(?:tgz|tar|gz)$/iu.test(version);
    if (!isVersion || (integrity !== undefined && !INTEGRITY.test(integrity))) return id;
  }
  return [packages, ...Object.values(lock).map(({ dependencies = {} }) => dependencies)]
    .flatMap((edges) => Object.entries(edges))
    .find(([name, id]) => !FOLDER_NAME.test(name) || !Object.hasOwn(lock, id))?.[0];
}

const edgesOf = (lock: Lock, id: string): readonly (readonly [name: string, id: string])[] =>
  Object.entries(lock[id]?.dependencies ?? {}).toSorted(([a], [b]) => (a < b ? -1 : 1));

/** The part of a lock that these packages reach. */
export function reachedFrom(ids: Iterable<string>, lock: Lock): Lock {
  const reached = new Set(ids);
  for (const id of reached) for (const [, next] of edgesOf(lock, id)) reached.add(next);
  return Object.fromEntries(Array.from(reached, (id) => [id, lock[id] ?? {}]));
}

const folderIn = (parent: string, name: string): string =>
  `${parent}${parent && '/'}node_modules/${name}`;

/** The folder that Node finds for a name, from the package in `from`. */
function lookUp(has: (folder: string) => boolean, from: string, name: string): string | undefined {
  for (let at = from; ; at = at.slice(0, Math.max(0, at.lastIndexOf('/node_modules/')))) {
    if (has(folderIn(at, name))) return folderIn(at, name);
    if (at === '') return undefined;
  }
}

/** The `packages` of a package-lock.json, by folder. */
export type Tree = Readonly<
  Record<string, { readonly version?: string; readonly integrity?: string | undefined } | undefined>
>;

/** The range in a package.json that means exactly this package under this name. */
export function rangeOf(name: string, id: string): string {
  const locked = parseId(id);
  return locked.name === name ? locked.version : `npm:${locked.name}@${locked.version}`;
}

/** A tree in which each package finds its locked dependencies; `undefined` if it would be too large. */
export function treeOf(name: string, { id, lock }: LockedPackage): Tree | undefined {
  const placed = new Map([[folderIn('', name), id]]);
  for (const [folder, placedId] of placed) {
    if (placed.size > FOLDERS_MAX || folder.length > PATH_LENGTH_MAX) return undefined;
    for (const [dependency, wanted] of edgesOf(lock, placedId)) {
      const found = lookUp((one) => placed.has(one), folder, dependency);
      if (found === undefined) placed.set(folderIn('', dependency), wanted);
      else if (placed.get(found) !== wanted) placed.set(folderIn(folder, dependency), wanted);
    }
  }
  const entryOf = (packageId: string) => ({
    ...parseId(packageId),
    integrity: lock[packageId]?.integrity,
    dependencies: Object.fromEntries(
      edgesOf(lock, packageId).map(([dependency, wanted]) => [
        dependency,
        rangeOf(dependency, wanted),
      ]),
    ),
  });
  return Object.fromEntries(Array.from(placed, ([folder, one]) => [folder, entryOf(one)]));
}

/** Whether each package of an installed tree finds its locked dependencies. */
export function fitsLock(tree: Tree, name: string, { id, lock }: LockedPackage): boolean {
  const met = new Map([[folderIn('', name), id]]);
  for (const [folder, metId] of met) {
    const { integrity = tree[folder]?.integrity } = lock[metId] ?? {};
    if (tree[folder]?.version !== parseId(metId).version || tree[folder].integrity !== integrity)
      return false;
    for (const [dependency, wanted] of edgesOf(lock, metId)) {
      const found = lookUp((one) => Object.hasOwn(tree, one), folder, dependency);
      if (found === undefined || (met.get(found) ?? wanted) !== wanted) return false;
      met.set(found, wanted);
    }
  }
  return true;
}
