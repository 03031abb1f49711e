/**
 * Searching, comparing and filling buffers, which the library does byte by byte.
 */
import library from 'buffer/';
import { isIndex, speedUp } from './buffer-conversions.ts';

const { Buffer: Bytes } = library;
const { prototype: plain } = Uint8Array;
const LONG_LENGTH_MIN = 256;
const UTF_16 = /^(?:ucs|utf-?16)/iu;

/** Looks for the byte that has so far been the first to differ, since that one is probably rare. */
function search(bytes: Uint8Array, wanted: Uint8Array, from: number, step: 1 | -1): number {
  let probe = 0;
  for (let start = from; start >= 0; start += step) {
    const [byte, at] = [wanted[probe] ?? 0, start + probe];
    const found =
      step === 1 ? plain.indexOf.call(bytes, byte, at) : plain.lastIndexOf.call(bytes, byte, at);
    start = found - probe;
    if (start < 0 || start + wanted.length > bytes.length) return -1;
    probe = 0;
    while (probe < wanted.length && bytes[start + probe] === wanted[probe]) probe += 1;
    if (probe === wanted.length) return start;
  }
  return -1;
}

/** `undefined` for UTF-16, which is found only at even offsets, and for arguments that Node refuses. */
function wantedBytes(given: unknown, from: unknown, named: unknown): Uint8Array | undefined {
  const encoding = typeof from === 'string' ? from : (named ?? 'utf8');
  if (typeof encoding !== 'string' || !Bytes.isEncoding(encoding) || UTF_16.test(encoding))
    return undefined;
  if (typeof given === 'number') return Uint8Array.of(given);
  const wanted = typeof given === 'string' ? Bytes.from(given, encoding) : given;
  return wanted instanceof Uint8Array ? wanted : undefined;
}

function compare(a: Uint8Array, b: Uint8Array): number {
  const length = Math.min(a.length, b.length);
  let at = 0;
  if (length >= LONG_LENGTH_MIN) {
    const ofA = new DataView(a.buffer, a.byteOffset, length);
    const ofB = new DataView(b.buffer, b.byteOffset, length);
    while (at + 4 <= length && ofA.getInt32(at, true) === ofB.getInt32(at, true)) at += 4;
  }
  while (at < length && a[at] === b[at]) at += 1;
  return Math.sign(at < length ? (a[at] ?? 0) - (b[at] ?? 0) : a.length - b.length);
}

/** Doubles the filled part with each copy. */
function repeat(bytes: Uint8Array, pattern: Uint8Array): void {
  bytes.set(pattern.subarray(0, bytes.length));
  for (let filled = pattern.length; filled < bytes.length; filled *= 2)
    bytes.copyWithin(filled, 0, filled);
}

export function speedUpLoops(): void {
  speedUp(Bytes.prototype, 'indexOf', function (given, from, encoding) {
    const offset = Math.trunc(Number(from)) || 0;
    const start = Math.min(offset < 0 ? Math.max(0, this.length + offset) : offset, this.length);
    const wanted = wantedBytes(given, from, encoding);
    if (given === '' || wanted?.length === 0) return start;
    return wanted && search(this, wanted, start, 1);
  });
  speedUp(Bytes.prototype, 'lastIndexOf', function (given, from, encoding) {
    const wanted = wantedBytes(given, from, encoding);
    if (wanted === undefined) return undefined;
    const offset = Number.isNaN(Number(from)) ? this.length : Math.trunc(Number(from));
    const start = Math.min(offset < 0 ? this.length + offset : offset, this.length - wanted.length);
    return wanted.length === 0 ? Math.max(0, start) : search(this, wanted, start, -1);
  });
  speedUp(Bytes.prototype, 'equals', function (other) {
    if (!(other instanceof Uint8Array)) return undefined;
    return this.length === other.length && compare(this, other) === 0;
  });
  speedUp(Bytes.prototype, 'compare', function (other, ...ranges) {
    return other instanceof Uint8Array && ranges.length === 0 ? compare(this, other) : undefined;
  });
  speedUp(Bytes, 'compare', (a, b) =>
    a instanceof Uint8Array && b instanceof Uint8Array ? compare(a, b) : undefined,
  );
  speedUp(Bytes.prototype, 'fill', function (value, ...given) {
    // Without a start, Node ignores the other arguments.
    const rest = given[0] === undefined ? [] : given;
    // The encoding of a text may follow it, the start or the end.
    const named = typeof value === 'string' ? rest.findIndex((one) => typeof one === 'string') : -1;
    const [from = 0, to = this.length] = named === -1 ? rest : rest.slice(0, named);
    if (!isIndex(from, this.length) || !isIndex(to, this.length)) return undefined;
    if (typeof value === 'number') return plain.fill.call(this, value, from, to);
    const encoding = rest.find((one) => typeof one === 'string') ?? 'utf8';
    const isText = typeof value === 'string' && Bytes.isEncoding(encoding);
    const pattern = isText ? Bytes.from(value, encoding) : value;
    if (!(pattern instanceof Uint8Array) || pattern.length === 0) return undefined;
    repeat(this.subarray(from, to), pattern);
    return this;
  });
}
