/**
 * The stores of a data folder at one moment, and the frames of their backup.
 *
 * The moment is one turn of the event loop. A save that depends on a save in another store begins only after
 * this thread has seen that one end, so the stores are as a crash could have left them. The next start
 * finishes the commits that were in progress, as it does after a crash.
 */
import { createReadStream, existsSync } from 'node:fs';
import { join } from 'node:path';
import { BlobFolder } from '@stormglass/node';
import { sizeOf } from '@stormglass/node/files';
import { canHoldFile, encodeBackup, type Frame } from './backup-file.ts';
import { BLOBS_FOLDER } from './folder-layout.ts';
import type { KeyTest } from './purge.ts';
import { SECRETS_KEY_FILE } from './secrets-key-file.ts';
import { readNewestFormat, OWN_STORE, type OpenStore } from './store-marks.ts';
import { TOKEN_FILE } from './token-file.ts';

const PIECE_BYTES = 1024 * 1024;

/** The files that a backup holds beside the stores, the blobs, the token and the key of secrets. */
export interface HistoryFiles {
  /** For each path in the data folder, the file that has its content and does not change. */
  readonly files: ReadonlyMap<string, string>;
  /** A sentence on each history that could not be copied. */
  readonly omissions: readonly string[];
}

type BlobCheck = (sha256: string) => Promise<boolean>;

export class Snapshot {
  readonly #dataDir: string;
  readonly #takenAt = new Date().toISOString();
  readonly #opened: readonly OpenStore[];
  readonly #stores;

  /** @param isLeftOver takes the records of storage nodes that a purge would remove */
  constructor(dataDir: string, opened: readonly OpenStore[], isLeftOver: KeyTest) {
    this.#dataDir = dataDir;
    this.#opened = opened;
    this.#stores = opened.map(({ name, store }) => ({
      name,
      snapshot: store.snapshot(),
      isLeftOut: name === OWN_STORE ? undefined : isLeftOver,
      bytes: store.bytes(),
    }));
  }

  /**
   * The bytes of the backup. Can be read once. No blob may be removed from the snapshot's moment on.
   * @param isSound checks a blob; by default nobody else learns of its damage
   */
  encode(history: HistoryFiles, isSound?: BlobCheck): AsyncGenerator<Buffer> {
    return encodeBackup(this.#frames(history, isSound));
  }

  release(): void {
    for (const { snapshot } of this.#stores) snapshot.release();
  }

  async *#frames(
    { files: histories, omissions: ofHistories }: HistoryFiles,
    isSound?: BlobCheck,
  ): AsyncGenerator<Frame> {
    const omissions = [...ofHistories];
    const files = new Map(histories);
    for (const name of [TOKEN_FILE, SECRETS_KEY_FILE]) {
      const path = join(this.#dataDir, name);
      if (existsSync(path)) files.set(name, path);
    }
    const blobs = new BlobFolder(join(this.#dataDir, BLOBS_FOLDER));
    for (const name of await blobs.names()) {
      const path = `${BLOBS_FOLDER}/${name}`;
      if (!canHoldFile(path)) continue;
      if (await (isSound?.(name) ?? blobs.check(name).then((state) => state === 'sound')))
        files.set(path, blobs.pathOf(name));
      else
        omissions.push(
          `The file ${path} is damaged, and is left out. Deploy its function's folder again.`,
        );
    }
    const sizes = [...this.#stores.map(({ bytes }) => bytes), ...files.values().map(sizeOf)];
    const totalBytes = sizes.reduce((sum, bytes) => sum + bytes, 1);
    let doneBytes = 0;
    const progressBy = (bytes: number): number => {
      doneBytes += bytes;
      return Math.min(1, doneBytes / totalBytes);
    };
    yield {
      head: {
        kind: 'manifest',
        takenAt: this.#takenAt,
        // The folder's own format, so that the release which wrote it can restore the backup.
        storageVersion: await readNewestFormat(this.#opened),
        stores: this.#stores.map(({ name }) => name),
        omissions,
      },
      body: Buffer.alloc(0),
    };
    for (const { name, snapshot, isLeftOut, bytes } of this.#stores) {
      const bytesPerRecord = bytes / Math.max(1, snapshot.records);
      const next = () => snapshot.nextBatch(isLeftOut);
      for (let batch = next(); batch !== undefined; batch = next()) {
        const progress = progressBy(batch.records * bytesPerRecord);
        yield { head: { kind: 'records', store: name, progress }, body: batch.bytes };
      }
      snapshot.release();
    }
    for (const [path, source] of files) {
      const pieces: AsyncIterable<Buffer> = createReadStream(source, {
        highWaterMark: PIECE_BYTES,
      });
      if (sizeOf(source) === 0)
        yield { head: { kind: 'file', path, progress: progressBy(0) }, body: Buffer.alloc(0) };
      for await (const body of pieces)
        yield { head: { kind: 'file', path, progress: progressBy(body.length) }, body };
    }
  }
}
