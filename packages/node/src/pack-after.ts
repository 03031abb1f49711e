/**
 * Packs MessagePack behind space for a header, without copying.
 *
 * All msgpackr packers share one buffer, which grows to several times the last value. When the next
 * large value does not fit, the whole remainder is copied (50 MB after a value of 8 MB). The buffer is
 * therefore replaced with a small one after each large value.
 */
import { type Packr, RESERVE_START_SPACE } from 'msgpackr';

const LARGE_BYTES = 256 * 1024;
const BUFFER_BYTES = 8 * 1024;

/** The caller writes the first `headerBytes` of the result. */
export function packAfter(headerBytes: number, value: unknown, packr: Packr): Buffer {
  const bytes = packr.pack(value, RESERVE_START_SPACE | headerBytes);
  if (bytes.length > LARGE_BYTES) packr.useBuffer(Buffer.allocUnsafeSlow(BUFFER_BYTES));
  return bytes;
}
