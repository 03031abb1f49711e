/**
 * Frames of a link as bytes: a header of four bytes, then MessagePack. The header's top bit says
 * that the sender starts a new dictionary of record structures, the rest is the length of the body.
 *
 * Objects of a fixed shape travel as records: their field names are sent once a connection. Maps
 * and Sets stay Maps and Sets, so a dictionary whose keys come from users is a Map. A field that is
 * `undefined` arrives as `undefined`.
 */
import { assert } from '@stormglass/core';
import { Packr, Unpackr, type Options } from 'msgpackr';
import { packAfter } from '../pack-after.ts';

/** Larger frames are refused at both ends. */
export const FRAME_BYTES_MAX = 64 * 1024 * 1024;

const HEADER_BYTES = 4;
const NEW_DICTIONARY = 0x8000_0000;

assert(FRAME_BYTES_MAX < NEW_DICTIONARY, 'The length of a frame fits beside the dictionary bit');

export class FrameTooLarge extends Error {
  override readonly name = 'FrameTooLarge';
  readonly bytes: number;

  constructor(bytes: number, bytesMax: number) {
    super(`A frame of ${bytes} bytes is over the limit of ${bytesMax}`);
    this.bytes = bytes;
  }
}

// `sequential` keeps the record structures from frame to frame. A fresh object each: msgpackr
// writes into it.
const codecOptions = (): Options => ({
  sequential: true,
  mapsAsObjects: false,
  moreTypes: true,
  copyBuffers: true,
});

/** One a connection and direction: what it sends depends on what it has sent. */
export class FrameEncoder {
  readonly #bytesMax: number;
  #packr = new Packr(codecOptions());
  #isNewDictionary = true;

  constructor(bytesMax = FRAME_BYTES_MAX) {
    this.#bytesMax = bytesMax;
  }

  /**
   * Throws {@link FrameTooLarge}, or what a value throws that is no plain data; the next frame is
   * not affected.
   */
  encode(frame: unknown): Buffer {
    try {
      const bytes = packAfter(HEADER_BYTES, frame, this.#packr);
      const length = bytes.length - HEADER_BYTES;
      if (length > this.#bytesMax) throw new FrameTooLarge(length, this.#bytesMax);
      bytes.writeUInt32BE(this.#isNewDictionary ? length + NEW_DICTIONARY : length);
      this.#isNewDictionary = false;
      return bytes;
    } catch (cause) {
      // The structures of this frame are noted here, but the other end will never hear of them.
      this.#startAnew();
      throw cause;
    }
  }

  /** Frames that are sent all or not at all, and share the limit of one. Throws as {@link encode} does. */
  encodeTogether(frames: readonly unknown[]): readonly Buffer[] {
    const encoded = frames.map((frame) => this.encode(frame));
    const bytes = encoded.reduce((sum, { length }) => sum + length, 0);
    if (bytes <= this.#bytesMax) return encoded;
    this.#startAnew();
    throw new FrameTooLarge(bytes, this.#bytesMax);
  }

  #startAnew(): void {
    this.#packr = new Packr(codecOptions());
    this.#isNewDictionary = true;
  }
}

/** The other end of a {@link FrameEncoder}. After an error it is of no use any more. */
export class FrameDecoder {
  readonly #bytesMax: number;
  #unpackr = new Unpackr(codecOptions());
  /** Room for the frame, or the header, that has come in part. Each chunk is copied as it comes. */
  #partial: Buffer | undefined;
  #partialLength = 0;

  constructor(bytesMax = FRAME_BYTES_MAX) {
    this.#bytesMax = bytesMax;
  }

  /**
   * The frames that this chunk completes, in order. Throws {@link FrameTooLarge} as soon as a
   * header announces too much, and an `Error` for bytes that are no frame. Nothing returned refers
   * to the chunk.
   */
  decode(chunk: Buffer): unknown[] {
    const frames: unknown[] = [];
    let rest = chunk;
    while (this.#partial !== undefined) {
      const copied = rest.copy(this.#partial, this.#partialLength);
      this.#partialLength += copied;
      if (this.#partialLength < this.#partial.length) return frames;
      rest = rest.subarray(copied);
      this.#decodeInto(frames, this.#partial);
    }
    this.#decodeInto(frames, rest);
    return frames;
  }

  /** @param bytes begin with a header; what follows the last whole frame is kept */
  #decodeInto(frames: unknown[], bytes: Buffer): void {
    let position = 0;
    let needed = HEADER_BYTES;
    while (bytes.length - position >= HEADER_BYTES) {
      const header = bytes.readUInt32BE(position);
      const isNewDictionary = header >= NEW_DICTIONARY;
      const length = isNewDictionary ? header - NEW_DICTIONARY : header;
      if (length > this.#bytesMax) throw new FrameTooLarge(length, this.#bytesMax);
      const end = position + HEADER_BYTES + length;
      if (end > bytes.length) {
        needed += length;
        break;
      }
      if (isNewDictionary) this.#unpackr = new Unpackr(codecOptions());
      frames.push(this.#unpackr.unpack(bytes.subarray(position + HEADER_BYTES, end)));
      position = end;
    }
    this.#partial = position === bytes.length ? undefined : Buffer.allocUnsafe(needed);
    this.#partialLength = this.#partial === undefined ? 0 : bytes.copy(this.#partial, 0, position);
  }
}
