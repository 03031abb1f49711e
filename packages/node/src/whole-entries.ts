/**
 * A folder whose entries get their names only when they are complete, and never change afterwards. So several
 * machines may share it, and a kill needs no repair. Wheels, environments and blobs are kept in this way.
 */
import { constants, existsSync } from 'node:fs';
import {
  copyFile,
  link,
  mkdir,
  mkdtemp,
  readdir,
  rename,
  rm,
  stat,
  utimes,
} from 'node:fs/promises';
import { join } from 'node:path';

/** No entry's name begins with a dot. */
const UNFINISHED = '.installing-';
/** Longer than any work takes. A younger folder may be another machine's. */
const ABANDONED_MS = 3 * 60 * 60_000;

/** An entry that nothing needs stays for this long after its last use. */
export const UNUSED_MS = 60 * 60_000;

export const removeQuietly = (path: string): Promise<void> =>
  rm(path, { recursive: true, force: true }).catch(() => undefined);

/** The code of a system's error, such as `ENOSPC`. Throws any other error again. */
export function systemCodeOf(error: unknown): string {
  if (error instanceof Error && 'code' in error) return String(error.code);
  throw error;
}

/** Gives a file a second name, or copies it where the disk has no hard links. A name that exists stays. */
export async function linkFile(file: string, path: string): Promise<void> {
  const code = await link(file, path).catch(systemCodeOf);
  if (code !== undefined && code !== 'EEXIST')
    await copyFile(file, path, constants.COPYFILE_FICLONE);
}

export class WholeEntries {
  readonly folder: string;

  constructor(folder: string) {
    this.folder = folder;
  }

  pathOf(name: string): string {
    return join(this.folder, name);
  }

  has(name: string): boolean {
    return existsSync(this.pathOf(name));
  }

  async names(): Promise<readonly string[]> {
    const all = await readdir(this.folder).catch(() => []);
    return all.filter((name) => !name.startsWith('.')).toSorted();
  }

  /** Gives `work` an empty folder on the same disk, which is removed when the work has ended. */
  async withUnfinished<T>(work: (folder: string) => Promise<T>): Promise<T> {
    await mkdir(this.folder, { recursive: true });
    await this.#removeAbandoned();
    const unfinished = await mkdtemp(join(this.folder, UNFINISHED));
    try {
      return await work(unfinished);
    } finally {
      await removeQuietly(unfinished);
    }
  }

  /** Makes a complete file or folder an entry. Somebody else may have been first. */
  async finish(path: string, name: string): Promise<void> {
    await rename(path, this.pathOf(name)).catch((error: unknown) => {
      if (!this.has(name)) throw error;
    });
  }

  /** `undefined` if the entry is missing. */
  async usedAtMs(name: string): Promise<number | undefined> {
    return (await stat(this.pathOf(name)).catch(() => undefined))?.mtimeMs;
  }

  /** Notes the time of a use in the entry, so that it outlasts a restart. */
  async touch(name: string, nowMs = Date.now()): Promise<void> {
    await utimes(this.pathOf(name), new Date(nowMs), new Date(nowMs)).catch(() => undefined);
  }

  /** It loses its name first, so nobody finds a part of it. */
  remove(name: string): Promise<void> {
    return this.withUnfinished((folder) => rename(this.pathOf(name), join(folder, name)));
  }

  /** Removes what a killed server has left. */
  async #removeAbandoned(): Promise<void> {
    const all = await readdir(this.folder).catch(() => []);
    for (const name of all.filter((one) => one.startsWith(UNFINISHED))) {
      const found = await stat(this.pathOf(name)).catch(() => undefined);
      if (found !== undefined && Date.now() - found.mtimeMs > ABANDONED_MS)
        await removeQuietly(this.pathOf(name));
    }
  }
}
