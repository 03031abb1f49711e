/**
 * The bytes in a buffer that holds nothing else, since a view crosses between an isolate and its host with
 * its whole buffer. Artifacts bundle this file too.
 */
export const trimmed = (bytes: Uint8Array): Uint8Array =>
  bytes.length === bytes.buffer.byteLength ? bytes : new Uint8Array(bytes);
