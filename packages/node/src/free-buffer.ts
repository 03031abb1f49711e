/**
 * Gives the memory of a large buffer back immediately. V8 would keep it until a collection, and collects its
 * whole heap after every 64 MB of buffers that pile up.
 */

/** A smaller buffer costs less to collect than to free. */
const FREED_BYTES_MIN = 32 * 1024;

/** Only for the buffer's one owner: afterwards it is empty. Does nothing to a view of a larger buffer. */
export function freeBuffer({ buffer, byteLength }: Uint8Array): void {
  const isWhole = byteLength >= FREED_BYTES_MIN && byteLength === buffer.byteLength;
  if (isWhole && buffer instanceof ArrayBuffer) buffer.transfer(0);
}
