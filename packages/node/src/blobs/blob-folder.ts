/**
 * The blobs on this machine's disk, each a file named by its SHA-256. Only one server uses the folder.
 */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { chmod, type FileHandle, mkdir, mkdtemp, open, rm, stat, statfs } from 'node:fs/promises';
import { dirname, join, posix } from 'node:path';
import type { Readable } from 'node:stream';
import type { BlobTable } from '@stormglass/core';
import { linkFile, removeQuietly, systemCodeOf, WholeEntries } from '../whole-entries.ts';

/** Has the unfinished files, and the trees of running jails. */
const PASSING = '.passing';
/** A blob may be a program. */
const READ_AND_RUN = 0o500;
const PIECE_BYTES = 1024 * 1024;
/** A blob leaves so much of the disk to the keys. */
const SPARED_BYTES = 64 * 1024 * 1024;

async function flush(folder: string): Promise<void> {
  await using handle = await open(folder, 'r');
  await handle.sync();
}

export async function hasHash(sha256: string, pieces: AsyncIterable<Uint8Array>): Promise<boolean> {
  const hash = createHash('sha256');
  for await (const piece of pieces) hash.update(piece);
  return hash.digest('hex') === sha256;
}

/** The errors that are about one file, and not about the process. */
const UNREADABLE: ReadonlySet<string> = new Set([
  'EIO',
  'EACCES',
  'EISDIR',
  'ELOOP',
  'EBADMSG',
  'EUCLEAN',
]);

type BlobState = 'sound' | 'damaged' | 'missing';

/** A file that becomes a blob if it turns out to have the blob's hash. */
export class BlobWriter {
  bytes = 0;
  readonly #hash = createHash('sha256');
  readonly #entries: WholeEntries;
  readonly #path: string;
  readonly #file: FileHandle;

  constructor(entries: WholeEntries, path: string, file: FileHandle) {
    this.#entries = entries;
    this.#path = path;
    this.#file = file;
  }

  async append(piece: Uint8Array): Promise<void> {
    this.#hash.update(piece);
    this.bytes += piece.length;
    await this.#file.appendFile(piece);
  }

  /** Resolves to whether the hash is right. The blob is then durable. Call {@link discard} in any case. */
  async finish(sha256: string): Promise<boolean> {
    if (this.#hash.digest('hex') !== sha256) return false;
    await this.#file.sync();
    // Linux runs no file that is open for writing.
    await this.#file.close();
    await this.#entries.finish(this.#path, sha256);
    await Promise.all([this.#entries.folder, dirname(this.#entries.folder)].map(flush));
    return true;
  }

  async discard(): Promise<void> {
    await this.#file.close().catch(() => undefined);
    await removeQuietly(dirname(this.#path));
  }
}

/** A function's blobs under their own paths, which keeps them on the disk until it is removed. */
export interface BlobTree {
  readonly root: string;
  /** The folder from which the paths count. `../lib/model.bin` is below `root` too. */
  readonly folder: string;
  readonly remove: () => Promise<void>;
  /** Resolves if one of its files is found damaged. Repairing the blob leaves this tree as it is. */
  readonly whenDamaged: Promise<void>;
}

/** The methods reject with the errors of the disk. */
export class BlobFolder {
  readonly #entries: WholeEntries;
  /** The blobs that had their hash, each with {@link #markOf} of that time. */
  readonly #checked = new Map<string, string>();
  /** The trees that exist, each with the function that resolves its `whenDamaged`. */
  readonly #trees = new Map<() => void, ReadonlySet<string>>();

  constructor(folder: string) {
    this.#entries = new WholeEntries(folder);
  }

  /** Removes what a killed server has left. Call it before any other method that writes. */
  tidy(): Promise<void> {
    return removeQuietly(this.#entries.pathOf(PASSING));
  }

  names(): Promise<readonly string[]> {
    return this.#entries.names();
  }

  pathOf(sha256: string): string {
    return this.#entries.pathOf(sha256);
  }

  /** `undefined` if the blob is missing. */
  async find(
    sha256: string,
  ): Promise<{ readonly bytes: number; readonly usedAtMs: number } | undefined> {
    const found = await stat(this.pathOf(sha256)).catch(() => undefined);
    return found && { bytes: found.size, usedAtMs: found.mtimeMs };
  }

  /**
   * Compares a blob with its hash, unless this process has done so and nobody has written to the file since.
   * @param isAgain reads it all the same, since a disk that rots leaves no sign
   */
  async check(sha256: string, isAgain = false): Promise<BlobState> {
    const mark = await this.#markOf(sha256);
    if (mark !== undefined && mark === this.#checked.get(sha256) && !isAgain) return 'sound';
    this.#checked.delete(sha256);
    if (mark === undefined) return 'missing';
    const isSound = await hasHash(sha256, this.read(sha256)).catch(async (error: unknown) => {
      const code = systemCodeOf(error);
      if (!UNREADABLE.has(code)) throw error;
      // No file could take its place.
      if (code === 'EISDIR') await removeQuietly(this.pathOf(sha256));
      return false;
    });
    if (isSound) this.#checked.set(sha256, mark);
    else for (const [onDamaged, hashes] of this.#trees) if (hashes.has(sha256)) onDamaged();
    return isSound ? 'sound' : 'damaged';
  }

  /** Notes the time of a use in the file, so that it outlasts a restart. */
  async touch(sha256: string, nowMs: number): Promise<void> {
    const isChecked = (await this.#markOf(sha256)) === (this.#checked.get(sha256) ?? '');
    await this.#entries.touch(sha256, nowMs);
    const mark = isChecked ? await this.#markOf(sha256) : undefined;
    if (mark === undefined) this.#checked.delete(sha256);
    else this.#checked.set(sha256, mark);
  }

  /** The blobs that running jails have. */
  linked(): ReadonlySet<string> {
    return new Set(this.#trees.values().flatMap((hashes) => hashes));
  }

  async bytes(): Promise<number> {
    const all = await Promise.all((await this.names()).map((name) => this.find(name)));
    return all.reduce((sum, found) => sum + (found?.bytes ?? 0), 0);
  }

  read(sha256: string): Readable {
    return createReadStream(this.pathOf(sha256), { highWaterMark: PIECE_BYTES });
  }

  remove(sha256: string): Promise<void> {
    this.#checked.delete(sha256);
    return rm(this.pathOf(sha256), { force: true });
  }

  /** Some file systems report no size. */
  async hasRoomFor(bytes: number): Promise<boolean> {
    await mkdir(this.#entries.folder, { recursive: true });
    const { bavail, blocks, bsize } = await statfs(this.#entries.folder);
    return blocks === 0 || bavail * bsize >= bytes + SPARED_BYTES;
  }

  async begin(): Promise<BlobWriter> {
    const path = join(await this.#passingFolder(), 'blob');
    return new BlobWriter(this.#entries, path, await open(path, 'wx', READ_AND_RUN));
  }

  /** Resolves to whether the pieces have this hash. Otherwise nothing is kept. */
  async write(sha256: string, pieces: AsyncIterable<Uint8Array>): Promise<boolean> {
    const writer = await this.begin();
    try {
      for await (const piece of pieces) await writer.append(piece);
      return await writer.finish(sha256);
    } finally {
      await writer.discard();
    }
  }

  /** The folder must have all the blobs. */
  async treeOf(blobs: BlobTable): Promise<BlobTree> {
    const root = await this.#passingFolder();
    const { promise: whenDamaged, resolve } = Promise.withResolvers<void>();
    this.#trees.set(resolve, new Set(Object.values(blobs).map(({ sha256 }) => sha256)));
    const remove = (): Promise<void> => {
      this.#trees.delete(resolve);
      return removeQuietly(root);
    };
    const depth = Math.max(0, ...Object.keys(blobs).map((path) => path.split('../').length - 1));
    const below = '/function'.repeat(depth);
    try {
      await mkdir(join(root, below), { recursive: true });
      for (const [path, { sha256 }] of Object.entries(blobs)) {
        // No path leads above a leading slash.
        const place = join(root, posix.join('/', below, path));
        await mkdir(dirname(place), { recursive: true });
        await linkFile(this.pathOf(sha256), place);
        await chmod(place, READ_AND_RUN);
      }
    } catch (error) {
      await remove();
      throw error;
    }
    return { root, folder: join(root, below), remove, whenDamaged };
  }

  /** Changes with each write. `undefined` if the blob is missing. */
  async #markOf(sha256: string): Promise<string | undefined> {
    const found = await stat(this.pathOf(sha256)).catch(() => undefined);
    return found && `${found.ino} ${found.size} ${found.mtimeMs}`;
  }

  async #passingFolder(): Promise<string> {
    const parent = this.#entries.pathOf(PASSING);
    await mkdir(parent, { recursive: true });
    return mkdtemp(join(parent, '/'));
  }
}
