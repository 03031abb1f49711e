/**
 * Converts a value to bytes and back; equal values give equal bytes. `decode` throws on invalid bytes.
 */
export interface Codec<T> {
  readonly encode: (value: T) => Uint8Array;
  /** The bytes of `encode`, from a generator that yields after each turn's work on a large set. */
  readonly encodeInSteps?: ((value: T) => Generator<undefined, Uint8Array>) | undefined;
  readonly decode: (bytes: Uint8Array) => T;
}
