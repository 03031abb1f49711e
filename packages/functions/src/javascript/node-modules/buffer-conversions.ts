/**
 * Lets the host convert between text and bytes for the library's `Buffer`, which does so byte by byte. The
 * library keeps arguments that it refuses. Short UTF-8 stays in the isolate too.
 */
import library from 'buffer/';
import { decodeShort, encodeShort } from '../bridge/short-texts.ts';
import { trimmed } from '../bridge/trimmed.ts';

interface Convert {
  (operation: 'toText', bytes: Uint8Array, encoding: string): string | undefined;
  (operation: 'byteLength', text: string, encoding: string): number | undefined;
  (operation: 'toBytes', text: string, encoding: string, room?: number): Uint8Array | undefined;
}

type Method = (this: Uint8Array, ...values: readonly unknown[]) => unknown;

const { Buffer: Bytes } = library;
const SHORT_LENGTH_MAX = 128;
const UTF_8 = /^(?:utf-?8)?$/iu;

const encodingOf = (given: unknown): string | undefined => {
  if (given === undefined) return 'utf8';
  return typeof given === 'string' ? given : undefined;
};

const isUtf8 = (encoding: string): boolean => encoding === 'utf8' || UTF_8.test(encoding);

const shortBytesOf = (text: string, encoding: string): Uint8Array | undefined =>
  isUtf8(encoding) ? encodeShort(text) : undefined;

export const isIndex = (value: unknown, max: number): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= max;

const clamped = (index: unknown): number => Math.max(0, Math.trunc(Number(index)) || 0);

/** The library's method is called if `quick` returns `undefined`. */
export function speedUp(owner: object, name: string, quick: Method): void {
  const plain: Method = Reflect.get(owner, name);
  Reflect.set(owner, name, function (this: Uint8Array, ...values: readonly unknown[]) {
    return Reflect.apply(quick, this, values) ?? Reflect.apply(plain, this, values);
  });
}

/** Does nothing in the Lab, which has no such host. */
export function convertInHost(): void {
  const convert: Convert | undefined = Reflect.get(globalThis, Symbol.for('stormglass.buffer'));
  if (convert === undefined) return;

  const bytesOf = (text: unknown, given: unknown, room?: number): Uint8Array | undefined => {
    const encoding = encodingOf(given);
    if (typeof text !== 'string' || encoding === undefined) return undefined;
    const short = shortBytesOf(text, encoding);
    return short !== undefined && short.length <= (room ?? Infinity)
      ? short
      : convert('toBytes', text, encoding, room);
  };

  speedUp(Bytes, 'from', (text, given) => {
    const bytes = bytesOf(text, typeof given === 'string' && given !== '' ? given : undefined);
    return bytes && Object.setPrototypeOf(bytes, Bytes.prototype);
  });

  speedUp(Bytes, 'byteLength', (text, given) => {
    const encoding = typeof given === 'string' && Bytes.isEncoding(given) ? given : 'utf8';
    if (typeof text !== 'string') return undefined;
    return shortBytesOf(text, encoding)?.length ?? convert('byteLength', text, encoding);
  });

  speedUp(Bytes.prototype, 'write', function (text, ...given) {
    // Without an offset, Node ignores the other arguments.
    const rest = given[0] === undefined ? [] : given;
    // The encoding may follow the text, the offset or the length.
    const named = rest.findIndex((value) => typeof value === 'string');
    const [offset = 0, length = this.length] = named === -1 ? rest : rest.slice(0, named);
    if (!isIndex(offset, this.length) || !isIndex(length, Infinity)) return undefined;
    const bytes = bytesOf(text, rest[named], Math.min(length, this.length - offset));
    if (bytes !== undefined) this.set(bytes, offset);
    return bytes?.length;
  });

  speedUp(Bytes.prototype, 'toString', function (given, start, end) {
    const encoding = encodingOf(given);
    if (encoding === undefined) return undefined;
    const isWhole = start === undefined && end === undefined;
    const part = isWhole
      ? this
      : this.subarray(clamped(start), end === undefined ? undefined : clamped(end));
    const short = isUtf8(encoding) ? decodeShort(part) : undefined;
    // Only for malformed UTF-8 does the library's text differ from Node's.
    if (!isUtf8(encoding) && part.length <= SHORT_LENGTH_MAX) return undefined;
    return short ?? convert('toText', trimmed(part), encoding);
  });
  Reflect.set(Bytes.prototype, 'toLocaleString', Reflect.get(Bytes.prototype, 'toString'));
}
