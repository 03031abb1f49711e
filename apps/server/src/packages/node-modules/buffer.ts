/**
 * `node:buffer` in an artifact: the library, with the encoding `base64url` added.
 */
import library from 'buffer/';

const { Buffer: Bytes } = library;
const isUrlSafe = (value: unknown): boolean => value === 'base64url';

/** The library's `base64` reads both alphabets. */
function acceptUrlSafe(owner: object, name: string, encodingFrom: number): void {
  const plain: (...values: readonly unknown[]) => unknown = Reflect.get(owner, name);
  Reflect.set(owner, name, function (this: unknown, ...values: readonly unknown[]) {
    return plain.apply(
      this,
      values.map((one, index) => (index >= encodingFrom && isUrlSafe(one) ? 'base64' : one)),
    );
  });
}

acceptUrlSafe(Bytes, 'from', 1);
acceptUrlSafe(Bytes, 'byteLength', 1);
acceptUrlSafe(Bytes, 'isEncoding', 0);
acceptUrlSafe(Bytes.prototype, 'write', 1);

const toText: (...values: readonly unknown[]) => string = Reflect.get(Bytes.prototype, 'toString');
Reflect.set(Bytes.prototype, 'toString', function (this: unknown, ...values: readonly unknown[]) {
  if (!isUrlSafe(values[0])) return toText.apply(this, [...values]);
  const text = toText.call(this, 'base64', ...values.slice(1));
  return text.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
});

/** @public The build of an artifact requires this by its path. */
export const standIn = Object.assign(library, { atob, btoa });
