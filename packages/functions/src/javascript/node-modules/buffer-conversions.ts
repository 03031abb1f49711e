/**
 * Lets the host convert between text and bytes for the library's `Buffer`, which does so byte by byte. The
 * library keeps short ASCII, for which it is quicker than the way to the host, and arguments that it refuses.
 */
import library from 'buffer/';

interface Convert {
  (operation: 'toText', bytes: Uint8Array, encoding: string): string | undefined;
  (operation: 'byteLength', text: string, encoding: string): number | undefined;
  (operation: 'toBytes', text: string, encoding: string, room?: number): Uint8Array | undefined;
}

type Method = (this: Uint8Array, ...values: readonly unknown[]) => unknown;

const { Buffer: Bytes } = library;
const SHORT_LENGTH_MAX = 128;
const UTF_8 = /^(?:utf-?8)?$/iu;
const NOT_ASCII = /[^\0-\x7F]/u;

const encodingOf = (given: unknown): string | undefined => {
  if (given === undefined) return 'utf8';
  return typeof given === 'string' ? given : undefined;
};

const isShortAscii = (text: string, encoding: string): boolean =>
  text.length <= SHORT_LENGTH_MAX && UTF_8.test(encoding) && !NOT_ASCII.test(text);

const isIndex = (value: unknown, max: number): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= max;

/** The library's method is called if `quick` returns `undefined`. */
export function speedUp(owner: object, name: string, quick: Method): void {
  const plain: Method = Reflect.get(owner, name);
  Reflect.set(owner, name, function (this: Uint8Array, ...values: readonly unknown[]) {
    return quick.apply(this, [...values]) ?? plain.apply(this, [...values]);
  });
}

/** Does nothing in the Lab, which has no such host. */
export function convertInHost(): void {
  const convert: Convert | undefined = Reflect.get(globalThis, Symbol.for('stormglass.buffer'));
  if (convert === undefined) return;

  const bytesOf = (text: unknown, given: unknown, room?: number): Uint8Array | undefined => {
    const encoding = encodingOf(given);
    return typeof text !== 'string' || encoding === undefined || isShortAscii(text, encoding)
      ? undefined
      : convert('toBytes', text, encoding, room);
  };

  speedUp(Bytes, 'from', (text, given) => {
    const bytes = bytesOf(text, typeof given === 'string' && given !== '' ? given : undefined);
    return bytes && Object.setPrototypeOf(bytes, Bytes.prototype);
  });

  speedUp(Bytes, 'byteLength', (text, given) => {
    const encoding = typeof given === 'string' && Bytes.isEncoding(given) ? given : 'utf8';
    if (typeof text !== 'string') return undefined;
    return isShortAscii(text, encoding) ? text.length : convert('byteLength', text, encoding);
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

  speedUp(Bytes.prototype, 'toString', function (given, start, end = Infinity) {
    const encoding = encodingOf(given);
    const [from, to] = [start, end].map((index) => Math.max(0, Math.trunc(Number(index)) || 0));
    const part = new Uint8Array(this.buffer, this.byteOffset, this.length).subarray(from, to);
    if (encoding === undefined) return undefined;
    // Only for malformed UTF-8 does the library's text differ from Node's.
    const isSame = (): boolean => !UTF_8.test(encoding) || part.every((byte) => byte < 0x80);
    if (part.length <= SHORT_LENGTH_MAX && isSame()) return undefined;
    // A view crosses with its whole buffer.
    return convert(
      'toText',
      part.length === part.buffer.byteLength ? part : part.slice(),
      encoding,
    );
  });
  Reflect.set(Bytes.prototype, 'toLocaleString', Reflect.get(Bytes.prototype, 'toString'));
}
