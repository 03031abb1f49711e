/**
 * Converts a value to bytes and back; equal values give equal bytes. `decode` throws on invalid bytes.
 */
export interface Codec<T> {
  readonly encode: (value: T) => Uint8Array;
  /**
   * Produces the same bytes as `encode`. For a large set, the generator yields after each event-loop turn's
   * worth of work.
   */
  readonly encodeInSteps?: ((value: T) => Generator<undefined, Uint8Array>) | undefined;
  readonly decode: (bytes: Uint8Array) => T;
}
