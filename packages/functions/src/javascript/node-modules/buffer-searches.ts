/**
 * Searches and comparisons of long buffers, for which the library calls a function for each byte.
 */
import library from 'buffer/';
import { speedUp } from './buffer-conversions.ts';

const { Buffer: Bytes } = library;
const LONG_LENGTH_MIN = 256;

/** Looks for the byte that has so far been the first to differ, since that one is probably rare. */
function indexOfBytes(bytes: Uint8Array, wanted: Uint8Array, from: number): number {
  let probe = 0;
  for (let start = from; ; start += 1) {
    start = Uint8Array.prototype.indexOf.call(bytes, wanted[probe] ?? 0, start + probe) - probe;
    if (start < 0 || start + wanted.length > bytes.length) return -1;
    probe = 0;
    while (probe < wanted.length && bytes[start + probe] === wanted[probe]) probe += 1;
    if (probe === wanted.length) return start;
  }
}

function areEqual(a: Uint8Array, b: Uint8Array): boolean {
  const { length } = a;
  if (length !== b.length) return false;
  if (length < LONG_LENGTH_MIN) return a.every((byte, at) => byte === b[at]);
  const ofA = new DataView(a.buffer, a.byteOffset, length);
  const ofB = new DataView(b.buffer, b.byteOffset, length);
  for (let at = 0; at + 4 < length; at += 4)
    if (ofA.getInt32(at) !== ofB.getInt32(at)) return false;
  return ofA.getInt32(length - 4) === ofB.getInt32(length - 4);
}

export function speedUpSearches(): void {
  speedUp(Bytes.prototype, 'indexOf', function (given, from, encoding) {
    const offset = Math.trunc(Number(from)) || 0;
    const start = Math.min(offset < 0 ? Math.max(0, this.length + offset) : offset, this.length);
    const isUtf8 = encoding === undefined && typeof from !== 'string';
    if (given === '' || (given instanceof Uint8Array && given.length === 0)) return start;
    const wanted = isUtf8 && typeof given === 'string' ? Bytes.from(given) : given;
    return isUtf8 && wanted instanceof Uint8Array ? indexOfBytes(this, wanted, start) : undefined;
  });
  speedUp(Bytes.prototype, 'equals', function (other) {
    return other instanceof Uint8Array ? areEqual(this, other) : undefined;
  });
}
