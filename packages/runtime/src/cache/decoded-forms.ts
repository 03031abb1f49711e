/**
 * The decoded forms of cached values (ADR 28). A value is decoded at its second read, so one that is read
 * once, or replaced after each read, costs neither the time nor the memory.
 */
import type { EncodedValue, Key } from '@stormglass/core';
import type { DecodedValue, ValueDecoder } from '../ports/value-decoder.ts';

export class DecodedForms {
  readonly #forms = new Map<Key, DecodedValue | 'read-once' | 'stays-text'>();
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  /** Counts a read of the key's value, which must be the same text until {@link drop}. */
  read(key: Key, text: EncodedValue, decode: ValueDecoder): DecodedValue | undefined {
    const known = this.#forms.get(key);
    if (typeof known === 'object') return known;
    if (known === undefined) this.#forms.set(key, 'read-once');
    if (known !== 'read-once') return undefined;
    const decoded = decode(text);
    this.#forms.set(key, decoded ?? 'stays-text');
    this.#bytes += decoded?.bytes ?? 0;
    return decoded;
  }

  drop(key: Key): void {
    const known = this.#forms.get(key);
    this.#forms.delete(key);
    if (typeof known !== 'object') return;
    this.#bytes -= known.bytes;
    known.release();
  }
}
