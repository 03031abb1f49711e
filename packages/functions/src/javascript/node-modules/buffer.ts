/**
 * `node:buffer` in an artifact: the library, with the encoding `base64url` and some newer names added.
 */
import library from 'buffer/';
import { convertInHost } from './buffer-conversions.ts';
import { speedUpLoops } from './buffer-loops.ts';

const { Buffer: Bytes } = library;
const isUrlSafe = (value: unknown): boolean =>
  typeof value === 'string' && /^base64url$/iu.test(value);

/** The library's `base64` reads both alphabets. */
function acceptUrlSafe(owner: object, name: string, encodingFrom: number): void {
  const plain: (...values: readonly unknown[]) => unknown = Reflect.get(owner, name);
  Reflect.set(owner, name, function (this: unknown, ...values: readonly unknown[]) {
    return plain.apply(
      this,
      values.map((value, index) => (index >= encodingFrom && isUrlSafe(value) ? 'base64' : value)),
    );
  });
}

acceptUrlSafe(Bytes, 'from', 1);
acceptUrlSafe(Bytes, 'byteLength', 1);
acceptUrlSafe(Bytes, 'isEncoding', 0);
acceptUrlSafe(Bytes.prototype, 'write', 1);

const toText: (...values: readonly unknown[]) => string = Reflect.get(Bytes.prototype, 'toString');
Reflect.set(Bytes.prototype, 'toString', function (this: unknown, ...values: readonly unknown[]) {
  if (!isUrlSafe(values[0])) return Reflect.apply(toText, this, values);
  const text = toText.call(this, 'base64', ...values.slice(1));
  return text.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
});

convertInHost();
speedUpLoops();

// Without this, each view goes through the library's constructor, which tries every kind of argument.
Object.defineProperty(Bytes, Symbol.species, {
  value: function (...values: readonly unknown[]): unknown {
    return Reflect.construct(Uint8Array, values, Bytes);
  },
});

const bytesFrom = Bytes.from.bind(Bytes);
Reflect.set(Bytes, 'from', (...values: readonly unknown[]) => {
  const [text, encoding] = values;
  // As hexadecimal, the placeholder of a secret would silently be an empty key. The host refuses it.
  if (typeof text === 'string' && text.startsWith('secret-') && /^hex$/iu.test(String(encoding)))
    Reflect.get(globalThis, Symbol.for('stormglass.askHost'))?.('crypto', 'node.check', text);
  return Reflect.apply(bytesFrom, undefined, values);
});

// Node searches for any bytes, and the library only for a Buffer's.
for (const name of ['indexOf', 'lastIndexOf']) {
  const search: (...values: readonly unknown[]) => number = Reflect.get(Bytes.prototype, name);
  Reflect.set(Bytes.prototype, name, function (this: unknown, wanted: unknown, ...rest: unknown[]) {
    return search.call(this, wanted instanceof Uint8Array ? bytesFrom(wanted) : wanted, ...rest);
  });
}

/** V8's limit on 64-bit machines. */
const MAX_STRING_LENGTH = 2 ** 29 - 24;

/** @public The build of an artifact requires this by its path. */
export const standIn = Object.assign(library, {
  atob,
  btoa,
  constants: { MAX_LENGTH: library.kMaxLength, MAX_STRING_LENGTH },
});
