/**
 * Takes the body of a response that streams from its host, a little ahead of the function that reads it. It
 * also keeps the whole body for the record, as long as that is within the size of a whole response.
 */
import type { OutboundLimits, OutboundResponse, OutboundResult } from '@stormglass/runtime';
import { tooLarge } from '../base/fetch-error.ts';

/** The host has to wait while the function has so much to read. */
const AHEAD_BYTES_MAX = 1024 * 1024;

interface Ending {
  /** Absent if it was too large to keep. */
  readonly body: Buffer | undefined;
  readonly bytes: number;
}

/** A queue of bytes in few buffers. A host's small parts would each keep the larger buffer of a socket. */
class Bytes {
  length = 0;
  #buffer = Buffer.alloc(0);

  add(part: Uint8Array): void {
    const length = this.length + part.length;
    if (length > this.#buffer.length)
      this.#buffer = Buffer.concat([this.#buffer], Math.max(length, 2 * this.length));
    this.#buffer.set(part, this.length);
    this.length = length;
  }

  take(): Buffer {
    const all = this.#buffer.subarray(0, this.length);
    [this.#buffer, this.length] = [Buffer.alloc(0), 0];
    return all;
  }
}

export class ReadAhead {
  /** Resolves when the host has sent all, or the body has been interrupted. */
  readonly ended: Promise<OutboundResult<Ending>>;
  readonly #limits: OutboundLimits;
  readonly #unread = new Bytes();
  #isDrained = false;
  #hasEnded = false;
  #changed = Promise.withResolvers<void>();

  constructor(next: NonNullable<OutboundResponse['next']>, limits: OutboundLimits) {
    this.#limits = limits;
    this.ended = this.#pump(next).finally(() => {
      this.#hasEnded = true;
      this.#notify();
    });
  }

  /** All bytes that have come since the last read; `undefined` at the end. */
  async read(): Promise<Buffer | undefined> {
    while (this.#unread.length === 0 && !this.#hasEnded) await this.#changed.promise;
    this.#notify();
    return this.#unread.length === 0 ? undefined : this.#unread.take();
  }

  /** From now on the host waits for no read. */
  drain(): void {
    this.#isDrained = true;
    this.#notify();
  }

  #notify(): void {
    this.#changed.resolve();
    this.#changed = Promise.withResolvers();
  }

  async #pump(next: NonNullable<OutboundResponse['next']>): Promise<OutboundResult<Ending>> {
    const { responseBytesMax, streamedBytesMax = 0 } = this.#limits;
    const whole = new Bytes();
    for (let bytes = 0; ;) {
      while (this.#unread.length >= AHEAD_BYTES_MAX && !this.#isDrained)
        await this.#changed.promise;
      const part = await next();
      if (!part.ok) return part;
      if (part.value === undefined)
        return {
          ok: true,
          value: { bytes, body: bytes > responseBytesMax ? undefined : whole.take() },
        };
      bytes += part.value.length;
      const bytesMax = this.#isDrained ? responseBytesMax : streamedBytesMax;
      if (bytes > bytesMax) {
        const { code, message } = tooLarge('The response', bytesMax);
        return { ok: false, code, message };
      }
      if (bytes > responseBytesMax) whole.take();
      else whole.add(part.value);
      this.#unread.add(part.value);
      this.#notify();
    }
  }
}
