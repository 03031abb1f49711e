/**
 * Preallocates space in an LMDB file by appending zeros (ADR 19). A full disk is thus detected before a
 * write is accepted, and a reserve remains for deletes and for the next start.
 */
import { closeSync, fstatSync, openSync, statfsSync, write, writeSync } from 'node:fs';
import { promisify } from 'node:util';

const STEP_BYTES = 128 * 1024;
const ZEROS = Buffer.alloc(STEP_BYTES);
/** The reserve grows with the file, because a transaction copies every page that it changes. */
const RESERVE = { share: 1 / 16, bytesMin: 256 * 1024, bytesMax: 8 * 1024 * 1024 };

/**
 * Growing by this much holds up other requests. One large write is usually followed by more, so the room for
 * the next is then made in the background, unless the disk has less than `spareFactor` times that room.
 */
const AHEAD = { bytesMin: 1024 * 1024, bytesMax: 32 * 1024 * 1024, spareFactor: 16 };

/**
 * Free pages may be fragmented. A write that cannot be refused later counts on them only if they total
 * this many times its size.
 */
const BINDING_MARGIN = 8;

const append = promisify(write);

export interface FileUse {
  /** The end of the last page that LMDB has allocated. */
  readonly endBytes: number;
  /** Bytes in allocated pages that are not free. */
  readonly usedBytes: number;
}

export class LmdbSpace {
  readonly #path: string;
  readonly #fd: number;
  readonly #measure: () => FileUse;
  /** A lower bound on the preallocated bytes after LMDB's last page. Measured again when too small. */
  #tailBytes = 0;
  #reserveBytes = RESERVE.bytesMin;
  /** The last write that failed because the free pages were too fragmented. */
  #fragmented: { readonly bytes: number; readonly usedBytes: number } | undefined;
  #cause: string | undefined;
  #growing: Promise<void> | undefined;

  constructor(path: string, measure: () => FileUse) {
    this.#path = path;
    // Appending never overwrites what LMDB's thread writes at the same moment.
    this.#fd = openSync(path, 'a');
    this.#measure = measure;
  }

  /** Why the last attempt to grow the file failed; `undefined` if it succeeded. */
  get cause(): string | undefined {
    return this.#cause;
  }

  /** Whether `bytes` can be written without using the reserve. */
  hasSpare(bytes: number, isBinding = false): boolean {
    return this.#has(bytes, this.#reserveBytes, isBinding ? BINDING_MARGIN : 1);
  }

  /** Whether `bytes` can be written, using the reserve if necessary. */
  has(bytes: number): boolean {
    return this.hasSpare(bytes) || this.#has(bytes, 0);
  }

  /** @param bytes an upper bound on the space that the write used */
  noteWritten(bytes: number): void {
    this.#tailBytes -= bytes;
  }

  noteFailed(bytes: number): void {
    this.#tailBytes = 0;
    this.#fragmented = { bytes, usedBytes: this.#measure().usedBytes };
  }

  async close(): Promise<void> {
    await this.#growing;
    closeSync(this.#fd);
  }

  #has(bytes: number, reserveBytes: number, margin = 1): boolean {
    const neededBytes = bytes + reserveBytes;
    if (this.#tailBytes >= neededBytes) return true;
    const { endBytes, usedBytes } = this.#measure();
    const { share, bytesMin, bytesMax } = RESERVE;
    this.#tailBytes = fstatSync(this.#fd).size - endBytes;
    // With a step to spare, the next writes need not measure.
    if (this.#tailBytes >= neededBytes + STEP_BYTES) {
      if (this.#tailBytes < neededBytes + bytes) this.#growAhead(bytes);
      return true;
    }
    if (this.#growTo(neededBytes + 2 * STEP_BYTES)) {
      this.#reserveBytes = Math.min(Math.max(share * usedBytes, bytesMin), bytesMax);
      this.#growAhead(bytes);
      return true;
    }
    const fragmented = this.#fragmented;
    const isTooFragmented =
      fragmented !== undefined &&
      2 * bytes > fragmented.bytes &&
      usedBytes + bytes > fragmented.usedBytes;
    // A value needs contiguous space: either in freed pages or after the last page.
    const freedBytes = isTooFragmented ? 0 : endBytes - usedBytes;
    return this.#tailBytes + (freedBytes >= margin * bytes ? freedBytes : 0) >= neededBytes;
  }

  #growTo(tailBytes: number): boolean {
    // Do not grow partially: the write is refused anyway, and other files need the remaining space.
    if (this.#availableBytes() < tailBytes - this.#tailBytes) {
      this.#cause = 'no space left on device';
      return false;
    }
    try {
      while (this.#tailBytes < tailBytes) this.#tailBytes += writeSync(this.#fd, ZEROS);
    } catch (error) {
      this.#cause = error instanceof Error ? error.message : String(error);
      return false;
    }
    this.#cause = undefined;
    this.#fragmented = undefined;
    return true;
  }

  /** The room counts once a later write has measured it. That write also reports a disk that is full. */
  #growAhead(bytes: number): void {
    if (bytes < AHEAD.bytesMin || bytes > AHEAD.bytesMax || this.#growing !== undefined) return;
    if (this.#availableBytes() < AHEAD.spareFactor * bytes) return;
    const grow = async (): Promise<void> => {
      for (let grown = 0; grown < bytes; grown += STEP_BYTES) await append(this.#fd, ZEROS);
    };
    this.#growing = grow()
      .catch(() => undefined)
      .finally(() => (this.#growing = undefined));
  }

  #availableBytes(): number {
    try {
      const { bavail, blocks, bsize } = statfsSync(this.#path);
      return blocks === 0 ? Infinity : bavail * bsize;
    } catch {
      return Infinity;
    }
  }
}
