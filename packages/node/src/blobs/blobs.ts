/**
 * The files of functions, each stored once by its hash (docs/internals/adr/0044-blobs.md). A single server
 * has them in its folder. A cluster has them in its engine, and each machine's folder is a cache.
 * A copy that does not have its hash counts as missing, and a sound one replaces it.
 */
import { type BlobTable, fail, fewAtATime, Limiter, type Result, succeed } from '@stormglass/core';
import type { Store, Timers } from '@stormglass/runtime';
import { nodeTimers } from '../system-ports.ts';
import { failureOfBlobs } from './blob-failures.ts';
import { BlobFolder, type BlobTree, hasHash } from './blob-folder.ts';
import {
  blobsIn,
  bytesOfBlob,
  bytesOfBlobs,
  piecesOfBlob,
  recordsOfBlob,
  removeBlob,
} from './blob-records.ts';
import { BlobUploads } from './blob-uploads.ts';
import { UNUSED_MS } from '../whole-entries.ts';

const LOOKUPS_AT_ONCE = 8;
const DAMAGED_NAMED_MAX = 3;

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
  /** Gets the fault and its remedy whenever they change, and `undefined` when no blob is damaged any more. */
  readonly onDamage?: (detail: string | undefined) => void;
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
  /** The engine's copies that had their hash. */
  readonly #soundInEngine = new Set<string>();
  /** The blobs of which this machine has found no sound copy, each with the name for people. */
  readonly #damaged = new Map<string, string>();
  readonly #onDamage: BlobsOptions['onDamage'];
  #backups = 0;

  private constructor(
    folder: BlobFolder,
    { engine, nowMs = Date.now, timers = nodeTimers, onDamage }: BlobsOptions,
  ) {
    this.folder = folder;
    this.uploads = new BlobUploads(folder, (sha256) => this.#keep(sha256), timers);
    this.#engine = engine;
    this.#nowMs = nowMs;
    this.#onDamage = onDamage;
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
      const bytes = await this.#bytesIfSound(sha256);
      if (bytes !== undefined) await this.#touch(sha256);
      return bytes;
    });
  }

  /** Looks at the copy that counts: the engine's, if there is one. */
  async #bytesIfSound(sha256: string): Promise<number | undefined> {
    const { reader } = this.#engine ?? {};
    if (reader === undefined)
      return (await this.#checkHere(sha256)) ? (await this.folder.find(sha256))?.bytes : undefined;
    const bytes = await bytesOfBlob(reader, sha256);
    if (bytes === undefined) return undefined;
    const isSound =
      this.#soundInEngine.has(sha256) || (await hasHash(sha256, piecesOfBlob(reader, sha256)));
    this.#noteDamage(sha256, !isSound);
    if (isSound) this.#soundInEngine.add(sha256);
    return isSound ? bytes : undefined;
  }

  async #checkHere(sha256: string, isAgain = false): Promise<boolean> {
    const state = await this.folder.check(sha256, isAgain);
    if (state !== 'missing') this.#noteDamage(sha256, state === 'damaged');
    return state === 'sound';
  }

  /** For a single server's backup: reads the blob, and resolves to whether it has its hash. */
  readonly isSound = (sha256: string): Promise<boolean> =>
    this.#inTurn(sha256, () => this.#checkHere(sha256, true));

  /** Finds a write to a blob that a running jail has. It reads only those that were written to. */
  async checkLinked(): Promise<void> {
    for (const sha256 of this.folder.linked()) {
      const state = await this.#inTurn(sha256, () => this.folder.check(sha256));
      if (state === 'damaged') await this.fetch(sha256);
    }
  }

  /** The next lookups read the engine's copies again. Call when another machine has found damage. */
  doubtEngine(): void {
    this.#soundInEngine.clear();
  }

  /** The room that they take. Only the controller may ask for those in the engine. */
  async bytes(isController: boolean): Promise<{ blobs?: number; 'blob-cache'?: number }> {
    const [here, store] = [await this.folder.bytes(), this.#engine?.store];
    if (store === undefined) return { blobs: here };
    return { 'blob-cache': here, ...(isController && { blobs: await bytesOfBlobs(store) }) };
  }

  /** Stores a blob that an upload has put into the folder. Only the controller may call it. */
  #keep(sha256: string): Promise<void> {
    return this.#inTurn(sha256, async () => {
      await this.#touch(sha256);
      const { store } = this.#engine ?? {};
      this.#soundInEngine.delete(sha256);
      const isStored = store === undefined || (await this.#bytesIfSound(sha256)) !== undefined;
      if (isStored) return this.#noteDamage(sha256, false);
      try {
        await removeBlob(store, sha256);
        for await (const record of recordsOfBlob(sha256, this.folder.read(sha256)))
          await store.save([record]);
      } catch (error) {
        await Promise.all([removeBlob(store, sha256), this.folder.remove(sha256)]);
        throw error;
      }
      return this.#noteDamage(sha256, false);
    });
  }

  /** Brings a blob into the folder. Resolves to whether it is stored. */
  fetch(sha256: string): Promise<boolean> {
    return this.#inTurn(sha256, async () => {
      const isHere =
        this.#engine === undefined
          ? await this.#checkHere(sha256)
          : (await this.folder.check(sha256)) === 'sound' || (await this.#download(sha256));
      await this.folder.touch(sha256, this.#nowMs());
      return isHere;
    });
  }

  readonly treeOf = async (blobs: BlobTable): Promise<Result<BlobTree>> => {
    try {
      for (const [path, { sha256 }] of Object.entries(blobs)) {
        if (await this.fetch(sha256)) continue;
        const detail = this.#damaged.has(sha256)
          ? `The server's copy of its file ${path} is damaged or lost. Deploy the function again.`
          : `The server no longer has its file ${path}. Deploy the function again.`;
        this.#noteDamage(sha256, true, path);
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
   * Removes the stored blobs that were unused for {@link UNUSED_MS}. Only the controller may call it.
   * @param usedAmong resolves to those that something needs now
   */
  async sweep(
    usedAmong: (all: ReadonlySet<string>) => Promise<ReadonlySet<string>>,
  ): Promise<void> {
    const { store } = this.#engine ?? {};
    const all = store === undefined ? new Set(await this.folder.names()) : await blobsIn(store);
    const asked = all.union(new Set(this.#damaged.keys()));
    const used = asked.size === 0 ? asked : await usedAmong(asked);
    for (const sha256 of asked.difference(used)) this.#noteDamage(sha256, false);
    for (const sha256 of all) {
      await this.#inTurn(sha256, async () => {
        const usedAtMs =
          store === undefined
            ? (await this.folder.find(sha256))?.usedAtMs
            : this.#usedAtMs.get(sha256);
        if (used.has(sha256) || usedAtMs === undefined) return this.#touch(sha256);
        if (this.#nowMs() - usedAtMs < UNUSED_MS || this.#backups > 0) return undefined;
        if (store !== undefined) await removeBlob(store, sha256);
        this.#usedAtMs.delete(sha256);
        this.#soundInEngine.delete(sha256);
        return this.folder.remove(sha256);
      });
    }
  }

  /**
   * On a cluster, removes the cached blobs that this machine has not needed for {@link UNUSED_MS}.
   * @param current those of the newest versions, which stay
   */
  async trimCache(current: ReadonlySet<string>): Promise<void> {
    if (this.#engine === undefined) return;
    // A deploy repairs the engine's copy through the controller.
    for (const sha256 of this.#damaged.keys())
      if (!current.has(sha256) || (await this.fetch(sha256))) this.#noteDamage(sha256, false);
    for (const sha256 of new Set(await this.folder.names()).difference(current)) {
      await this.#inTurn(sha256, async () => {
        const { usedAtMs = 0 } = (await this.folder.find(sha256)) ?? {};
        if (this.#nowMs() - usedAtMs >= UNUSED_MS) await this.folder.remove(sha256);
      });
    }
  }

  async #download(sha256: string): Promise<boolean> {
    const { reader } = this.#engine ?? {};
    if (reader === undefined || (await bytesOfBlob(reader, sha256)) === undefined) return false;
    const isSound = await this.folder.write(sha256, piecesOfBlob(reader, sha256));
    if (!isSound) this.#soundInEngine.delete(sha256);
    this.#noteDamage(sha256, !isSound);
    return isSound;
  }

  /** @param path the blob's name in a function that needs it */
  #noteDamage(sha256: string, isDamaged: boolean, path?: string): void {
    if (isDamaged) {
      const name = path === undefined ? this.#damaged.get(sha256) : `${path} (${sha256})`;
      this.#damaged.set(sha256, name ?? sha256);
    } else if (!this.#damaged.delete(sha256)) return;
    const { size } = this.#damaged;
    const named = [...this.#damaged.values()].slice(0, DAMAGED_NAMED_MAX).join(', ');
    const detail =
      `${size === 1 ? '1 file of a function is' : `${size} files of functions are`} damaged ` +
      `or lost: ${named}${size > DAMAGED_NAMED_MAX ? ' and more' : ''}. Calls that need such ` +
      "a file fail. Deploy the function's folder again.";
    this.#onDamage?.(size === 0 ? undefined : detail);
  }

  #inTurn<T>(sha256: string, task: () => Promise<T>): Promise<T> {
    return this.#turns.run(task, sha256);
  }

  async #touch(sha256: string): Promise<void> {
    if (this.#engine === undefined) await this.folder.touch(sha256, this.#nowMs());
    else this.#usedAtMs.set(sha256, this.#nowMs());
  }
}
