/**
 * Packs MessagePack behind space for a header, without copying.
 *
 * All msgpackr packers share one buffer, which grows to twelve times a large text and never shrinks. When
 * the next large value does not fit, the whole remainder is copied (50 MB after a value of 8 MB). The buffer
 * is therefore replaced with a small one. But V8 collects its whole heap after every 64 MB of new buffers,
 * used or not, so a run of large values first fills the buffer that it has.
 */
import { type Packr, RESERVE_START_SPACE } from 'msgpackr';

const LARGE_BYTES = 256 * 1024;
const BUFFER_BYTES = 8 * 1024;
const KEPT_BUFFER_BYTES_MAX = 32 * 1024 * 1024;
/** msgpackr wants room for three bytes a character. */
const ROOM_FACTOR = 3;
/** A run of large values has ended after so many small ones. */
const SMALL_VALUES_MAX = 64;

/** Values until the buffer is replaced; 0 if it has been. */
let valuesLeft = 0;

const fitsAgain = ({ buffer, byteOffset, length }: Buffer): boolean =>
  buffer.byteLength <= KEPT_BUFFER_BYTES_MAX &&
  buffer.byteLength - byteOffset - length > ROOM_FACTOR * length;

/** The caller writes the first `headerBytes` of the result. */
export function packAfter(headerBytes: number, value: unknown, packr: Packr): Buffer {
  const bytes = packr.pack(value, RESERVE_START_SPACE | headerBytes);
  if (bytes.length > LARGE_BYTES) valuesLeft = fitsAgain(bytes) ? SMALL_VALUES_MAX : 0;
  else if (valuesLeft > 0) valuesLeft -= 1;
  else return bytes;
  if (valuesLeft === 0) packr.useBuffer(Buffer.allocUnsafeSlow(BUFFER_BYTES));
  return bytes;
}
