/**
 * The installed packages: `NAME/VERSION/node_modules`, each version with dependencies of its own. A folder gets
 * its name only when it is complete, and never changes afterwards. `NAME/TAG.tag` has the version that a tag
 * meant, and `NAME/VERSION+DIGEST` a version with the dependencies of one lock. All of it is
 * a cache, and may be deleted at any time.
 */
import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import {
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  realpath,
  rename,
  rm,
  stat,
  writeFile,
} from 'node:fs/promises';
import { join } from 'node:path';
import { canonicalJson, fail, fewAtATime, type Result, succeed } from '@stormglass/core';
import validVersion from 'semver/functions/valid.js';
import maxSatisfying from 'semver/ranges/max-satisfying.js';
import { fitsLock, type LockedPackage, parseId, rangeOf, type Tree, treeOf } from './lock.ts';
import { INSTALL_MS_MAX, npmInstall, unavailable } from './npm-install.ts';
import { allows, isTag } from './package-ranges.ts';
import type { RunProgram } from './programs.ts';

const INSTALLS_AT_ONCE = 3;
/** No package's name begins with a dot. */
const UNFINISHED = '.installing-';
const LATEST = 'latest';
const LOCK_DIGEST = /\+\w+$/u;

export interface PackageSettings {
  readonly folder: string;
  /** The registry is never asked. */
  readonly isOffline: boolean;
  /** No build runs without its jail. */
  readonly isJailRequired?: boolean;
}

export interface WantedPackage {
  readonly name: string;
  readonly range: string | undefined;
  /** The version that the function has now. It stays, unless the range excludes it. */
  readonly pinned: string | undefined;
  /** If given, it alone decides. */
  readonly locked?: LockedPackage | undefined;
}

export interface InstalledPackage {
  readonly name: string;
  readonly version: string;
  /** Has `node_modules`. Its path has no symbolic link. */
  readonly root: string;
}

const remove = (path: string): Promise<void> =>
  rm(path, { recursive: true, force: true }).catch(() => undefined);

/** A locked package's tree, and the name of its folder. */
interface Exact {
  readonly tree: Tree;
  readonly folderName: string;
}

/** npm's own list of what it has installed there. */
const installedTree = (root: string): Promise<Tree> =>
  readFile(join(root, 'node_modules', '.package-lock.json'), 'utf8')
    .then((text): Tree => JSON.parse(text).packages ?? {})
    .catch(() => ({}));

export class PackageStore {
  readonly #settings: PackageSettings;
  readonly #runProgram: RunProgram;
  readonly #inTurn = fewAtATime(INSTALLS_AT_ONCE);
  /** By `name@range`, for requests that want the same. */
  readonly #installing = new Map<string, Promise<Result<string>>>();

  constructor(settings: PackageSettings, runProgram: RunProgram) {
    this.#runProgram = runProgram;
    this.#settings = settings;
  }

  /** Fails with `package-not-found`, `role-needed`, `unsupported-module` or `unavailable`. */
  async provide(wanted: WantedPackage, mayInstall: boolean): Promise<Result<InstalledPackage>> {
    const { name, range, pinned, locked } = wanted;
    const mayAsk = mayInstall && !this.#settings.isOffline;
    if (locked !== undefined) return this.#provideLocked(name, locked, mayAsk);
    const asked = pinned !== undefined && allows(range, pinned) ? pinned : range;
    const present =
      (await this.#find(name, asked)) ??
      (!mayAsk && asked === LATEST ? await this.#find(name, pinned) : undefined) ??
      (mayAsk ? undefined : await this.#findLocked(name, asked));
    if (present === undefined && !mayAsk) return this.#refuse(name, asked);
    const found =
      present === undefined ? await this.#install(name, asked ?? LATEST) : succeed(present);
    if (!found.ok) return found;
    const root = await realpath(join(this.#folderOf(name), found.value));
    return succeed({ name, version: found.value.replace(LOCK_DIGEST, ''), root });
  }

  async #provideLocked(
    name: string,
    locked: LockedPackage,
    mayAsk: boolean,
  ): Promise<Result<InstalledPackage>> {
    const { version, name: ownName } = parseId(locked.id);
    const folder = this.#folderOf(name);
    const found = async (folderName: string) =>
      succeed({ name, version, root: await realpath(join(folder, folderName)) });
    const isAlias = ownName !== name;
    if (!isAlias && fitsLock(await installedTree(join(folder, version)), name, locked))
      return found(version);
    const tree = treeOf(name, locked);
    if (tree === undefined) {
      const detail = `The locked versions of ${name} need more folders than the server installs.`;
      return fail({ type: 'unsupported-module', detail, package: name });
    }
    const ownFolder = `${isAlias ? 'alias' : version}+${hash('sha256', canonicalJson(tree)).slice(0, 24)}`;
    if (existsSync(join(folder, ownFolder))) return found(ownFolder);
    if (!mayAsk) return this.#refuse(name, `${version} with its locked dependencies`);
    const exact = { tree, folderName: ownFolder };
    const installed = await this.#install(name, rangeOf(name, locked.id), exact);
    return installed.ok ? found(exact.folderName) : installed;
  }

  #refuse(name: string, range: string | undefined): Result<never> {
    const missing = `${name}${range === undefined ? '' : ` ${range}`} is not installed on this server`;
    return fail(
      this.#settings.isOffline
        ? {
            type: 'package-not-found',
            detail: `${missing}, and PACKAGES=offline prevents it from contacting a registry.`,
            package: name,
          }
        : {
            type: 'role-needed',
            detail:
              `${missing}, and installing needs the Owner role. Ask the owner to save a ` +
              'function that imports it.',
            package: name,
          },
    );
  }

  #folderOf(name: string): string {
    return join(this.#settings.folder, name.replace('/', '+'));
  }

  /** The newest installed version that fits. */
  async #find(name: string, range: string | undefined): Promise<string | undefined> {
    const folder = this.#folderOf(name);
    const versions = (await readdir(folder).catch(() => [])).filter(
      (one) => validVersion(one) === one,
    );
    const isByTag = range !== undefined && isTag(range);
    const fitting = isByTag ? null : maxSatisfying(versions, range ?? '*');
    if (fitting !== null || (range !== undefined && !isByTag)) return fitting ?? undefined;
    const tagged = await readFile(join(folder, `${range ?? LATEST}.tag`), 'utf8').catch(() => '');
    return versions.find((version) => version === tagged);
  }

  /** The folder of the newest version that fits, among those that were installed from a lock. */
  async #findLocked(name: string, range = LATEST): Promise<string | undefined> {
    const folders = await readdir(this.#folderOf(name)).catch(() => []);
    const locked = folders.filter((folder) => LOCK_DIGEST.test(folder));
    return maxSatisfying(locked, range === LATEST ? '*' : range) ?? undefined;
  }

  #install(name: string, range: string, exact?: Exact): Promise<Result<string>> {
    const key = `${name}@${range} ${exact?.folderName}`;
    const installing =
      this.#installing.get(key) ??
      this.#inTurn(() => this.#installNow(name, range, exact))
        .catch((error: NodeJS.ErrnoException) =>
          fail(unavailable(name, `the folder of packages cannot be written (${error.code})`)),
        )
        .finally(() => this.#installing.delete(key));
    this.#installing.set(key, installing);
    return installing;
  }

  async #installNow(name: string, range: string, exact?: Exact): Promise<Result<string>> {
    await mkdir(this.#settings.folder, { recursive: true });
    await this.#removeAbandoned();
    const unfinished = await mkdtemp(join(this.#settings.folder, UNFINISHED));
    try {
      const failure = await npmInstall(this.#runProgram, unfinished, name, range, exact?.tree);
      if (failure !== undefined) return fail(failure);
      const manifest = await readFile(
        join(unfinished, 'node_modules', name, 'package.json'),
        'utf8',
      );
      const version = validVersion(String(JSON.parse(manifest).version));
      if (version === null) return fail(unavailable(name, 'its package.json has no version'));
      const folder = this.#folderOf(name);
      await mkdir(folder, { recursive: true });
      // Another range, or another machine with the same folder, may have led to this version.
      const finished = join(folder, exact?.folderName ?? version);
      await rename(unfinished, finished).catch((error: unknown) => {
        if (!existsSync(finished)) throw error;
      });
      if (exact === undefined && isTag(range))
        await writeFile(join(folder, `${range}.tag`), version);
      return succeed(version);
    } finally {
      await remove(unfinished);
    }
  }

  /** Removes what a killed server has left. A younger folder may be another machine's. */
  async #removeAbandoned(): Promise<void> {
    for (const name of await readdir(this.#settings.folder)) {
      const path = join(this.#settings.folder, name);
      const found = name.startsWith(UNFINISHED)
        ? await stat(path).catch(() => undefined)
        : undefined;
      if (found !== undefined && Date.now() - found.mtimeMs > 2 * INSTALL_MS_MAX)
        await remove(path);
    }
  }
}
