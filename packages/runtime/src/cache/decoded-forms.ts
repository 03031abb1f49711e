/**
 * The decoded forms of cached values (ADR 28). A value is decoded on its second read, so no time or memory is
 * spent on a value that is read only once or is replaced after each read.
 */
import type { EncodedValue, Key } from '@stormglass/core';
import type { DecodedValue, ValueDecoder } from '../ports/value-decoder.ts';

/**
 * The fraction of a cache's budget that decoded forms may claim by evicting keys. A cache miss costs far more
 * than decoding.
 */
export const DECODED_SHARE = 0.25;

export class DecodedForms {
  /** Oldest first. */
  readonly #forms = new Map<Key, DecodedValue>();
  /**
   * The expected size of the decoded form of each value that has been read, or `Infinity` if it has no such
   * form.
   */
  readonly #sizes = new Map<Key, number>();
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  /**
   * Counts a read of the key's value, and returns its decoded form if there is one. The caller must pass the
   * same text for the key until it calls {@link drop}.
   * @param roomBytes the maximum size of a new form
   */
  read(
    key: Key,
    text: EncodedValue,
    decode: ValueDecoder,
    roomBytes: number,
  ): DecodedValue | undefined {
    const known = this.#forms.get(key);
    if (known !== undefined) return known;
    const size = this.#sizes.get(key);
    if (size === undefined) this.#sizes.set(key, text.length);
    if (size === undefined || size >= roomBytes) return undefined;
    const decoded = decode(text);
    this.#sizes.set(key, decoded?.bytes ?? Infinity);
    if (decoded === undefined) return undefined;
    this.#forms.set(key, decoded);
    this.#bytes += decoded.bytes;
    return decoded;
  }

  /** Frees the oldest forms until the rest fit. Their values are decoded again when there is room. */
  shrinkTo(bytesMax: number): void {
    for (const key of this.#forms.keys()) {
      if (this.#bytes <= bytesMax) return;
      this.#free(key);
    }
  }

  drop(key: Key): void {
    if (this.#sizes.delete(key)) this.#free(key);
  }

  #free(key: Key): void {
    const form = this.#forms.get(key);
    if (form === undefined) return;
    this.#forms.delete(key);
    this.#bytes -= form.bytes;
    form.release();
  }
}
