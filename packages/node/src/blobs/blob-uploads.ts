/**
 * Receives blobs, whole or in parts. Parts pass proxies that limit a request's size or time. An upload that
 * breaks or stalls leaves nothing.
 */
import { fail, type Result, succeed } from '@stormglass/core';
import type { Cancel, Timers } from '@stormglass/runtime';
import { diskFull, failureOfBlobs } from './blob-failures.ts';
import type { BlobFolder, BlobWriter } from './blob-folder.ts';

/** The longest pause between two parts. A proxy may receive the whole of a part before it passes it on. */
const PART_WAIT_MS = 5 * 60_000;
const UNFINISHED_MAX = 64;

export interface BlobPart {
  readonly sha256: string;
  /** Chosen by the sender. Empty if this part is the whole blob. */
  readonly upload: string;
  readonly offset: number;
  /** The size of the whole blob. */
  readonly bytes: number;
}

/** Ends early, and does not throw, if the connection breaks. */
type Pieces = AsyncIterable<Uint8Array>;

const invalid = (detail: string) =>
  fail({ type: 'invalid-request', detail: `${detail} The upload was discarded.` });

export class BlobUploads {
  readonly #folder: BlobFolder;
  readonly #keep: (sha256: string) => Promise<void>;
  readonly #timers: Pick<Timers, 'after'>;
  /** The uploads that wait for their next part. */
  readonly #paused = new Map<string, { readonly writer: BlobWriter; readonly cancel: Cancel }>();

  /** @param keep stores a blob that has arrived in the folder */
  constructor(
    folder: BlobFolder,
    keep: (sha256: string) => Promise<void>,
    timers: Pick<Timers, 'after'>,
  ) {
    this.#folder = folder;
    this.#keep = keep;
    this.#timers = timers;
  }

  /**
   * Resolves to the bytes that have arrived. Once that is all, the blob is durable.
   * @param isWhole asked after the pieces: whether the sender has sent all of this part
   */
  async receive(part: BlobPart, pieces: Pieces, isWhole: () => boolean): Promise<Result<number>> {
    const key = `${part.sha256} ${part.upload}`;
    const paused = this.#paused.get(key);
    this.#paused.delete(key);
    paused?.cancel();
    let writer = paused?.writer;
    try {
      const refusal = await this.#refusalOf(part, writer?.bytes ?? 0);
      if (refusal !== undefined) return refusal;
      writer ??= await this.#folder.begin();
      for await (const piece of pieces) {
        if (writer.bytes + piece.length > part.bytes)
          return invalid(`The file has more than ${part.bytes} bytes.`);
        await writer.append(piece);
      }
      const { bytes } = writer;
      if (!isWhole() || (bytes < part.bytes && part.upload === ''))
        return invalid('The upload ended early.');
      if (bytes === part.bytes) return await this.#finish(part, writer);
      this.#pause(key, writer);
      writer = undefined;
      return succeed(bytes);
    } catch (error) {
      return failureOfBlobs(error);
    } finally {
      await writer?.discard();
    }
  }

  /** Drops the uploads that wait for a part. */
  async close(): Promise<void> {
    await Promise.all([...this.#paused.keys()].map((key) => this.#drop(key)));
  }

  async #refusalOf(
    { upload, offset, bytes }: BlobPart,
    received: number,
  ): Promise<Result<never> | undefined> {
    if (offset > bytes) return invalid(`A file of ${bytes} bytes has no part at ${offset}.`);
    if (offset > 0 && upload === '')
      return invalid('A part with an `offset` has to name its `upload`.');
    if (offset > 0 && received === 0) {
      const detail =
        'The server no longer has the earlier parts of this upload. Send the file again.';
      return fail({ type: 'unavailable', detail });
    }
    if (offset !== received)
      return invalid(`The upload's next part begins at ${received}, not at ${offset}.`);
    if (this.#paused.size >= UNFINISHED_MAX)
      return fail({
        type: 'overloaded',
        detail: 'Too many uploads are unfinished. Try again later.',
      });
    return (await this.#folder.hasRoomFor(bytes - offset)) ? undefined : fail(diskFull);
  }

  async #finish({ sha256, bytes }: BlobPart, writer: BlobWriter): Promise<Result<number>> {
    if (!(await writer.finish(sha256)))
      return invalid(
        'The file does not match the SHA-256 in its URL. It may have changed during the upload.',
      );
    await this.#keep(sha256);
    return succeed(bytes);
  }

  #pause(key: string, writer: BlobWriter): void {
    // Two senders may have chosen the same name.
    void this.#drop(key);
    this.#paused.set(key, {
      writer,
      cancel: this.#timers.after(PART_WAIT_MS, () => void this.#drop(key)),
    });
  }

  async #drop(key: string): Promise<void> {
    const paused = this.#paused.get(key);
    this.#paused.delete(key);
    paused?.cancel();
    await paused?.writer.discard();
  }
}
