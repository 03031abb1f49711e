/**
 * Base64 with the engine's `Uint8Array` methods, which an isolate's host must enable if they are behind a
 * flag. A page that lacks them has `atob` and `btoa`.
 */
import { apply, Bytes, charCodeAt, lengthOf, offsetOf } from './primordials.ts';

function writeWithBtoa(this: Uint8Array): string {
  return btoa(Array.from(this, (byte) => String.fromCodePoint(byte)).join(''));
}

function parseWithAtob(text: string): Uint8Array {
  const binary = atob(text);
  if (btoa(binary) !== text) throw new SyntaxError('This is not canonical base64.');
  return Bytes.from(binary, (character) => charCodeAt(character, 0));
}

const { fromBase64: parse = parseWithAtob } = Bytes as unknown as {
  fromBase64?: (text: string, options: object) => Uint8Array;
};
const { toBase64: write = writeWithBtoa } = Bytes.prototype as unknown as {
  toBase64?: () => string;
};

/** V8 13.6 ignores a view's offset here, so such a view is copied. */
export const toBase64 = (bytes: Uint8Array): string =>
  apply(write, offsetOf(bytes) === 0 ? bytes : new Bytes(bytes), []);

/** Accepts only the canonical form that {@link toBase64} writes. */
const STRICT = { __proto__: null, lastChunkHandling: 'strict' };
const PADDING = 61;

function bytesIn(text: string): number {
  const { length } = text;
  let padding = 0;
  while (padding < 2 && charCodeAt(text, length - 1 - padding) === PADDING) padding += 1;
  return (length / 4) * 3 - padding;
}

/** `undefined` when the text is not base64. */
export function fromBase64(text: string): Uint8Array | undefined {
  try {
    const bytes = apply(parse, Bytes, [text, STRICT]);
    // The engine skips whitespace; the length check rejects such input.
    return lengthOf(bytes) === bytesIn(text) ? bytes : undefined;
  } catch {
    return undefined;
  }
}
