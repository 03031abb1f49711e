/**
 * Converts a value to bytes and back; equal values give equal bytes. `decode` throws on invalid bytes.
 */
export interface Codec<T> {
  readonly encode: (value: T) => Uint8Array;
  readonly decode: (bytes: Uint8Array) => T;
}
