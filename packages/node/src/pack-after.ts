/**
 * MessagePack with room for a header in front, without a copy.
 *
 * All packers of msgpackr share one buffer that grows to several times what was packed last. The next
 * large value does not fit into its rest, and then the whole rest is copied, 50 MB after a value of 8 MB.
 * So whoever has packed something large leaves a small buffer behind.
 */
import { RESERVE_START_SPACE, type Packr } from 'msgpackr';

const LARGE_BYTES = 256 * 1024;
const BUFFER_BYTES = 8 * 1024;

/** The caller writes the first `headerBytes` of the result. */
export function packAfter(headerBytes: number, value: unknown, packr: Packr): Buffer {
  const bytes = packr.pack(value, RESERVE_START_SPACE | headerBytes);
  if (bytes.length > LARGE_BYTES) packr.useBuffer(Buffer.allocUnsafeSlow(BUFFER_BYTES));
  return bytes;
}
