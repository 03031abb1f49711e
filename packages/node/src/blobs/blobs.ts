/**
 * The files of functions, each stored once by its hash (docs/internals/adr/0044-blobs.md). A single server
 * has them in its folder. A cluster has them in its engine, and each machine's folder is a cache.
 */
import { type BlobTable, fail, fewAtATime, Limiter, type Result, succeed } from '@stormglass/core';
import type { Store, Timers } from '@stormglass/runtime';
import { nodeTimers } from '../system-ports.ts';
import { failureOfBlobs } from './blob-failures.ts';
import { BlobFolder, type BlobTree } from './blob-folder.ts';
import { blobsIn, bytesOfBlob, piecesOfBlob, recordsOfBlob, removeBlob } from './blob-records.ts';
import { BlobUploads } from './blob-uploads.ts';

/** A blob stays for this long after its upload, and after its last use. */
const BLOB_UNUSED_MS = 60 * 60_000;
const LOOKUPS_AT_ONCE = 8;

interface BlobEngine {
  /** Reads the controller's store from any machine. */
  readonly reader: Pick<Store, 'load'>;
  /** Works only on the controller. */
  readonly store: Store;
}

interface BlobsOptions {
  /** Absent on a single server. */
  readonly engine?: BlobEngine | undefined;
  readonly nowMs?: () => number;
  readonly timers?: Pick<Timers, 'after'>;
}

export class Blobs {
  readonly folder: BlobFolder;
  readonly uploads: BlobUploads;
  readonly #engine: BlobEngine | undefined;
  readonly #nowMs: () => number;
  /** On a cluster, the last use of each blob that this process knows of. */
  readonly #usedAtMs = new Map<string, number>();
  /** By hash, so that no blob is removed while it is looked up, saved or fetched. */
  readonly #turns = new Limiter(1);
  #backups = 0;

  private constructor(
    folder: BlobFolder,
    { engine, nowMs = Date.now, timers = nodeTimers }: BlobsOptions,
  ) {
    this.folder = folder;
    this.uploads = new BlobUploads(folder, (sha256) => this.#keep(sha256), timers);
    this.#engine = engine;
    this.#nowMs = nowMs;
  }

  /** Removes what a killed server has left in the folder. */
  static async open(path: string, options: BlobsOptions = {}): Promise<Blobs> {
    const folder = new BlobFolder(path);
    await folder.tidy();
    return new Blobs(folder, options);
  }

  /** The sizes of those of these blobs that are stored, by hash. Asking counts as a use. */
  async use(hashes: readonly string[]): Promise<Result<ReadonlyMap<string, number>>> {
    const [sizes, inTurn] = [new Map<string, number>(), fewAtATime(LOOKUPS_AT_ONCE)];
    const useOne = async (sha256: string): Promise<void> => {
      const bytes = await inTurn(() => this.#use(sha256));
      if (bytes !== undefined) sizes.set(sha256, bytes);
    };
    return Promise.all(Array.from(new Set(hashes), useOne)).then(
      () => succeed(sizes),
      failureOfBlobs,
    );
  }

  #use(sha256: string): Promise<number | undefined> {
    return this.#inTurn(sha256, async () => {
      const bytes =
        this.#engine === undefined
          ? (await this.folder.find(sha256))?.bytes
          : await bytesOfBlob(this.#engine.reader, sha256);
      if (bytes !== undefined) await this.#touch(sha256);
      return bytes;
    });
  }

  /** Stores a blob that an upload has put into the folder. Only the controller may call it. */
  #keep(sha256: string): Promise<void> {
    return this.#inTurn(sha256, async () => {
      await this.#touch(sha256);
      const { store } = this.#engine ?? {};
      if (store === undefined || (await bytesOfBlob(store, sha256)) !== undefined) return;
      try {
        for await (const record of recordsOfBlob(sha256, this.folder.read(sha256)))
          await store.save([record]);
      } catch (error) {
        await Promise.all([removeBlob(store, sha256), this.folder.remove(sha256)]);
        throw error;
      }
    });
  }

  /** Brings a blob into the folder. Resolves to whether it is stored. */
  fetch(sha256: string): Promise<boolean> {
    return this.#inTurn(sha256, async () => {
      const isHere =
        (await this.folder.find(sha256)) !== undefined || (await this.#download(sha256));
      await this.folder.touch(sha256, this.#nowMs());
      return isHere;
    });
  }

  readonly treeOf = async (blobs: BlobTable): Promise<Result<BlobTree>> => {
    try {
      for (const [path, { sha256 }] of Object.entries(blobs)) {
        if (await this.fetch(sha256)) continue;
        const detail = `The server no longer has its file ${path}. Deploy the function again.`;
        return fail({ type: 'unavailable', detail });
      }
      return succeed(await this.folder.treeOf(blobs));
    } catch (error) {
      return failureOfBlobs(error);
    }
  };

  /** For a backup: no blob is removed until the returned function is called. */
  hold(): () => void {
    let isHeld = true;
    this.#backups += 1;
    return () => {
      this.#backups -= Number(isHeld);
      isHeld = false;
    };
  }

  /**
   * Removes the stored blobs that were unused for {@link BLOB_UNUSED_MS}. Only the controller may call it.
   * @param usedAmong resolves to those that something needs now
   */
  async sweep(
    usedAmong: (all: ReadonlySet<string>) => Promise<ReadonlySet<string>>,
  ): Promise<void> {
    const { store } = this.#engine ?? {};
    const all = store === undefined ? new Set(await this.folder.names()) : await blobsIn(store);
    const used = all.size === 0 ? all : await usedAmong(all);
    for (const sha256 of all) {
      await this.#inTurn(sha256, async () => {
        const usedAtMs =
          store === undefined
            ? (await this.folder.find(sha256))?.usedAtMs
            : this.#usedAtMs.get(sha256);
        if (used.has(sha256) || usedAtMs === undefined) return this.#touch(sha256);
        if (this.#nowMs() - usedAtMs < BLOB_UNUSED_MS || this.#backups > 0) return undefined;
        if (store !== undefined) await removeBlob(store, sha256);
        this.#usedAtMs.delete(sha256);
        return this.folder.remove(sha256);
      });
    }
  }

  /**
   * On a cluster, removes the cached blobs that this machine has not needed for {@link BLOB_UNUSED_MS}.
   * @param current those of the newest versions, which stay
   */
  async trimCache(current: ReadonlySet<string>): Promise<void> {
    if (this.#engine === undefined) return;
    for (const sha256 of new Set(await this.folder.names()).difference(current)) {
      await this.#inTurn(sha256, async () => {
        const { usedAtMs = 0 } = (await this.folder.find(sha256)) ?? {};
        if (this.#nowMs() - usedAtMs >= BLOB_UNUSED_MS) await this.folder.remove(sha256);
      });
    }
  }

  async #download(sha256: string): Promise<boolean> {
    const { reader } = this.#engine ?? {};
    if (reader === undefined || (await bytesOfBlob(reader, sha256)) === undefined) return false;
    return this.folder.write(sha256, piecesOfBlob(reader, sha256));
  }

  #inTurn<T>(sha256: string, task: () => Promise<T>): Promise<T> {
    return this.#turns.run(task, sha256);
  }

  async #touch(sha256: string): Promise<void> {
    if (this.#engine === undefined) await this.folder.touch(sha256, this.#nowMs());
    else this.#usedAtMs.set(sha256, this.#nowMs());
  }
}
