/**
 * Removes the remains of deleted records from the stores' files. LMDB clears neither the pages that it frees
 * nor the gaps in a page, so the live records are copied into a new file, which takes the old one's place.
 *
 * A request for a purge is a record in the server's own store. That store is copied last and without the
 * requests, so a purge that was interrupted continues. A file beside each of the others says for which
 * requests it is done.
 */
import { existsSync, readFileSync, renameSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { orUndefined, type SpaceId } from '@stormglass/core';
import { purgeHistoryFile } from '@stormglass/history';
import { dataFileOf, type LmdbStore, openLmdbStore } from '@stormglass/node';
import { flushToDisk, sizeOf } from '@stormglass/node/files';
import { isLeftOver, type Store } from '@stormglass/runtime';
import type { Logger } from 'pino';
import { historyFileIn } from './folder-layout.ts';
import { markFileSize, OWN_STORE, type OpenStore } from './store-marks.ts';
import { hash, randomUUID } from 'node:crypto';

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

/** Beside a file that is done, while others are not. No backup takes a name with a dot at its start. */
const doneFileOf = (file: string): string => join(dirname(file), `.purged-${basename(file)}`);

const timeOf = (request = ''): number | undefined =>
  Number(/^\d+(?= )/u.exec(request)?.[0]) || undefined;

export function removeCopies(stores: readonly OpenStore[]): void {
  for (const { file } of stores)
    orUndefined(() => rmSync(join(dirname(file), COPY_FOLDER), { recursive: true }));
}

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
  /**
   * By the space of each request, or `''`: its first time and a random text. Also those that the disk has
   * refused.
   */
  readonly #requests: Map<string, string>;

  private constructor(own: Store, requests: Map<string, string>) {
    this.#own = own;
    this.#requests = requests;
  }

  /** @param own the server's own store */
  static async load(own: Store): Promise<Purge> {
    const requests = new Map<string, string>();
    const entries = await own.scan({
      prefix: REQUEST_PREFIX,
      limit: Number.MAX_SAFE_INTEGER,
      onDamaged: () => void requests.set('', randomUUID()),
    });
    for (const { key, bytes } of entries)
      requests.set(key.slice(REQUEST_PREFIX.length), Buffer.from(bytes).toString());
    return new Purge(own, requests);
  }

  get isRequested(): boolean {
    return this.#requests.size > 0;
  }

  /** When each request was first made. `undefined` if its record does not say. */
  get timesMs(): readonly (number | undefined)[] {
    return Array.from(this.#requests.values(), timeOf);
  }

  /** The test for the records that the spaces deleted until now have left on storage nodes. */
  leftovers(): KeyTest {
    const spaces = new Set(this.#requests.keys());
    return (key) => spaces.size > 0 && isLeftOver(key, spaces);
  }

  /** Never rejects: a request that cannot be saved still counts at the stop. */
  async request(deletedSpace: SpaceId = ''): Promise<void> {
    const text = `${timeOf(this.#requests.get(deletedSpace)) ?? Date.now()} ${randomUUID()}`;
    this.#requests.set(deletedSpace, text);
    const entry = { key: REQUEST_PREFIX + deletedSpace, bytes: Buffer.from(text) };
    await this.#own.save([entry]).catch(() => undefined);
  }

  /** The size of the files that are not done. */
  bytesLeft(dataDir: string, stores: readonly OpenStore[]): number {
    const left = this.#stepsOf(dataDir, stores).filter(({ file }) => !this.#isDone(file));
    return left.reduce((sum, { file }) => sum + sizeOf(file), 0);
  }

  #stepsOf(dataDir: string, stores: readonly OpenStore[]) {
    const histories = [...this.#requests.keys()]
      .filter((key) => key.startsWith(OF_HISTORY))
      .map((request) => historyFileIn(dataDir, request.slice(OF_HISTORY.length)))
      .filter((file) => existsSync(file));
    return [
      ...histories.map((file) => ({
        file,
        purge: async (): Promise<void> => {
          checkRoom(dirname(file), sizeOf(file) + SPARE_BYTES);
          purgeHistoryFile(file);
        },
      })),
      ...stores.toReversed().map(({ name, file }) => ({
        file,
        purge: () => rewrite(file, name === OWN_STORE ? isRequest : this.leftovers()),
      })),
    ];
  }

  /** Differs after each further request, whose deletions the files that are done have again. */
  get #mark(): string {
    return hash('sha256', JSON.stringify([...this.#requests].map(String).toSorted()));
  }

  #isDone(file: string): boolean {
    return orUndefined(() => readFileSync(doneFileOf(file), 'utf8')) === this.#mark;
  }

  /**
   * Never rejects: after a failure every store has all its live records, and the next purge tries again.
   * @param closed the stores of the folder, the server's own first
   */
  async run(dataDir: string, closed: readonly OpenStore[], logger: Logger): Promise<void> {
    logger.info('purging deleted data from the files');
    try {
      const steps = this.#stepsOf(dataDir, closed);
      for (const { file, purge } of steps.filter((step) => !this.#isDone(step.file))) {
        await purge();
        orUndefined(() => writeFileSync(doneFileOf(file), this.#mark));
      }
      for (const { file } of steps) rmSync(doneFileOf(file), { force: true });
    } catch (error) {
      logger.warn(
        { err: error },
        'Deleted data is still in the files of DATA_DIR. Purging it needs room for a copy of the ' +
          'largest store or history, and is tried again at the next stop.',
      );
    }
  }
}
