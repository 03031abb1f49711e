/**
 * Removes the remains of deleted records from the stores' files. LMDB clears neither the pages that it frees
 * nor the gaps in a page, so the live records are copied into a new file, which takes the old one's place.
 *
 * A request for a purge is a record in the server's own store. That store is copied last and without the
 * requests, so a purge that was interrupted is repeated.
 */
import { existsSync, renameSync, rmSync, statfsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { orUndefined, type SpaceId } from '@stormglass/core';
import { purgeHistoryFile } from '@stormglass/history';
import { dataFileOf, type LmdbStore, openLmdbStore } from '@stormglass/node';
import { flushToDisk, sizeOf } from '@stormglass/node/files';
import { isLeftOver, type Store } from '@stormglass/runtime';
import type { Logger } from 'pino';
import { historyFileIn } from './folder-layout.ts';
import { markFileSize, OWN_STORE, type OpenStore } from './store-marks.ts';

/** The id of a deleted space follows, or a request for a history, or nothing. */
const REQUEST_PREFIX = '!purge/';
/** No space's id has a blank. */
const OF_HISTORY = 'history of ';
/** Inside the store's folder, which may be on a disk of its own. */
const COPY_FOLDER = 'purging';
/** A new file has a reserve beyond its records. */
const SPARE_BYTES = 1024 * 1024;

/** The request for a purge that also takes the file of this space's history. */
export const historyRequestOf = (space: SpaceId): string => OF_HISTORY + space;

export type KeyTest = (key: string) => boolean;

const isRequest: KeyTest = (key) => key.startsWith(REQUEST_PREFIX);

async function withStore(path: string, use: (store: LmdbStore) => Promise<void>): Promise<void> {
  const store = openLmdbStore({ path });
  try {
    await use(store);
  } finally {
    await store.close();
  }
}

/** Some file systems report no size. */
function checkRoom(folder: string, bytes: number): void {
  const { bavail, blocks, bsize } = statfsSync(folder);
  if (blocks > 0 && bavail * bsize < bytes) throw new Error(`${folder} needs ${bytes} free bytes`);
}

async function copyRecords(from: LmdbStore, to: LmdbStore, isLeftOut: KeyTest): Promise<void> {
  const snapshot = from.snapshot();
  const next = () => snapshot.nextBatch(isLeftOut);
  for (let batch = next(); batch !== undefined; batch = next()) await to.saveBatch(batch.bytes);
}

async function rewrite(file: string, isLeftOut: KeyTest): Promise<void> {
  const folder = dirname(file);
  const copy = join(folder, COPY_FOLDER);
  rmSync(copy, { recursive: true, force: true });
  try {
    await withStore(folder, async (from) => {
      checkRoom(folder, from.bytes() + SPARE_BYTES);
      await withStore(copy, async (to) => {
        await copyRecords(from, to, isLeftOut);
        await markFileSize(to, dataFileOf(copy));
      });
    });
    flushToDisk(dataFileOf(copy));
    renameSync(dataFileOf(copy), file);
    flushToDisk(folder);
  } finally {
    orUndefined(() => rmSync(copy, { recursive: true }));
  }
}

export class Purge {
  readonly #own: Store;
  /** The space of each request, or `''`; also of those that the disk has refused. */
  readonly #requests: Set<string>;

  private constructor(own: Store, requests: Set<string>) {
    this.#own = own;
    this.#requests = requests;
  }

  /** @param own the server's own store */
  static async load(own: Store): Promise<Purge> {
    const requests = new Set<string>();
    const entries = await own.scan({
      prefix: REQUEST_PREFIX,
      limit: Number.MAX_SAFE_INTEGER,
      onDamaged: () => void requests.add(''),
    });
    for (const { key } of entries) requests.add(key.slice(REQUEST_PREFIX.length));
    return new Purge(own, requests);
  }

  get isRequested(): boolean {
    return this.#requests.size > 0;
  }

  /** The test for the records that the spaces deleted until now have left on storage nodes. */
  leftovers(): KeyTest {
    const spaces = new Set(this.#requests);
    return (key) => spaces.size > 0 && isLeftOver(key, spaces);
  }

  /** Never rejects: a request that cannot be saved still counts at the stop. */
  async request(deletedSpace: SpaceId = ''): Promise<void> {
    this.#requests.add(deletedSpace);
    const entry = { key: REQUEST_PREFIX + deletedSpace, bytes: Uint8Array.of(1) };
    await this.#own.save([entry]).catch(() => undefined);
  }

  /**
   * Never rejects: after a failure every store has all its live records, and the next purge tries again.
   * @param closed the stores of the folder, the server's own first
   */
  async run(dataDir: string, closed: readonly OpenStore[], logger: Logger): Promise<void> {
    logger.info('purging deleted data from the files');
    try {
      for (const request of [...this.#requests].filter((one) => one.startsWith(OF_HISTORY))) {
        const file = historyFileIn(dataDir, request.slice(OF_HISTORY.length));
        if (!existsSync(file)) continue;
        checkRoom(dirname(file), sizeOf(file) + SPARE_BYTES);
        purgeHistoryFile(file);
      }
      for (const { name, file } of closed.toReversed())
        await rewrite(file, name === OWN_STORE ? isRequest : this.leftovers());
    } catch (error) {
      logger.warn(
        { err: error },
        'Deleted data is still in the files of DATA_DIR. Purging it needs room for a copy of the ' +
          'largest store or history, and is tried again at the next stop or start.',
      );
    }
  }
}
