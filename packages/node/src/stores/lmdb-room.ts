/**
 * Room in an LMDB file, taken from the disk before it is needed by appending zeros (ADR 19). So a full disk
 * shows before a write is accepted, and a reserve stays for deletes and for the next start.
 */
import { closeSync, fstatSync, openSync, statfsSync, writeSync } from 'node:fs';

const STEP_BYTES = 128 * 1024;
const ZEROS = Buffer.alloc(STEP_BYTES);
/** A transaction copies every page that it changes, and a larger file has more to change. */
const RESERVE = { share: 1 / 16, bytesMin: 256 * 1024, bytesMax: 8 * 1024 * 1024 };

/** Freed pages may lie scattered. What cannot be refused later needs so many times its size of them. */
const BINDING_MARGIN = 8;

export interface FileUse {
  /** Up to where LMDB has used the file. */
  readonly endBytes: number;
  /** Of that, what is not free again. */
  readonly usedBytes: number;
}

export class LmdbRoom {
  readonly #path: string;
  readonly #fd: number;
  readonly #measure: () => FileUse;
  /** Behind LMDB's end, at least. It is measured again when that is not enough. */
  #tailBytes = 0;
  #reserveBytes = RESERVE.bytesMin;
  /** Free pages were counted on, and lay too scattered for a write of this size. */
  #scattered: { readonly bytes: number; readonly usedBytes: number } | undefined;
  #cause: string | undefined;

  constructor(path: string, measure: () => FileUse) {
    this.#path = path;
    // Appending never overwrites what LMDB's thread writes at the same moment.
    this.#fd = openSync(path, 'a');
    this.#measure = measure;
  }

  /** Why the file could not grow when it last had to. */
  get cause(): string | undefined {
    return this.#cause;
  }

  /** Whether so much can be written and leaves the reserve. */
  hasSpare(bytes: number, isBinding = false): boolean {
    return this.#has(bytes, this.#reserveBytes, isBinding ? BINDING_MARGIN : 1);
  }

  /** Whether so much can be written, if need be into the reserve. */
  has(bytes: number): boolean {
    return this.hasSpare(bytes) || this.#has(bytes, 0);
  }

  /** @param bytes at most */
  noteWritten(bytes: number): void {
    this.#tailBytes -= bytes;
  }

  noteFailed(bytes: number): void {
    this.#tailBytes = 0;
    this.#scattered = { bytes, usedBytes: this.#measure().usedBytes };
  }

  close(): void {
    closeSync(this.#fd);
  }

  #has(bytes: number, reserveBytes: number, margin = 1): boolean {
    const neededBytes = bytes + reserveBytes;
    if (this.#tailBytes >= neededBytes) return true;
    const { endBytes, usedBytes } = this.#measure();
    const { share, bytesMin, bytesMax } = RESERVE;
    this.#tailBytes = fstatSync(this.#fd).size - endBytes;
    // With a step to spare, the next writes need not measure.
    if (this.#tailBytes >= neededBytes + STEP_BYTES) return true;
    if (this.#growTo(neededBytes + 2 * STEP_BYTES)) {
      this.#reserveBytes = Math.min(Math.max(share * usedBytes, bytesMin), bytesMax);
      return true;
    }
    const scattered = this.#scattered;
    const isHopeless =
      scattered !== undefined &&
      2 * bytes > scattered.bytes &&
      usedBytes + bytes > scattered.usedBytes;
    // A value lies in one piece: in pages that were freed, or behind the end.
    const freedBytes = isHopeless ? 0 : endBytes - usedBytes;
    return this.#tailBytes + (freedBytes >= margin * bytes ? freedBytes : 0) >= neededBytes;
  }

  #growTo(tailBytes: number): boolean {
    // A write that is refused anyway must not take what is left for the other files.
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
    this.#scattered = undefined;
    return true;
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
