/**
 * Converts text to and from unpadded URL-safe base64 of its UTF-8 bytes (RFC 4648). Hand-written because
 * `Buffer`, `btoa` and `TextEncoder` are not part of the language.
 */
const ALPHABET = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
/** The value of each base64 digit, by character code. */
const VALUES: (number | undefined)[] = Array.from({ length: 128 }, () => undefined);
for (let value = 0; value < ALPHABET.length; value += 1) {
  VALUES[ALPHABET.charCodeAt(value)] = value;
}

const CODES = Uint8Array.from(ALPHABET, (character) => character.charCodeAt(0));

/** Lone surrogates have no UTF-8 form; `JSON.stringify` escapes them, so its output is always safe here. */
export const toBase64Url = (text: string): string => textOfBytes(utf8Of(text));

/** {@link toBase64Url} for a string that arrives in parts. No part may end inside a surrogate pair. */
export class Base64UrlWriter {
  #text = '';
  /** Short parts are encoded together: each encoding has a fixed cost. */
  #pending = '';
  /** The remaining bytes that do not fill a group of three. */
  #left: readonly number[] = [];

  add(part: string): void {
    this.#pending += part;
    if (this.#pending.length < CODES_AT_ONCE) return;
    const bytes = utf8Of(this.#pending, this.#left);
    const end = bytes.length - (bytes.length % 3);
    this.#left = [...bytes.subarray(end)];
    this.#text += textOfBytes(bytes.subarray(0, end));
    this.#pending = '';
  }

  end(): string {
    return this.#text + textOfBytes(utf8Of(this.#pending, this.#left));
  }
}

/**
 * A reusable buffer, because allocating a typed array takes longer than encoding a short token. Its
 * contents are valid until the next call.
 */
function scratchBytes(): (length: number) => Uint8Array {
  const retained = new Uint8Array(32 * 1024);
  return (length) =>
    length <= retained.length ? retained.subarray(0, length) : new Uint8Array(length);
}
const bytesOfLength = scratchBytes();
const codesOfLength = scratchBytes();

/** Newer JavaScript engines encode natively, with `toBase64`. */
type Bytes = Uint8Array & { readonly toBase64?: (options: typeof URL_SAFE) => string };
const URL_SAFE = { alphabet: 'base64url', omitPadding: true } as const;

function textOfBytes(bytes: Bytes): string {
  if (bytes.toBase64 !== undefined) return bytes.toBase64(URL_SAFE);
  const { length } = bytes;
  // Encodes a whole group per iteration: the token of a large session has hundreds of kilobytes.
  const codes = codesOfLength(Math.ceil((length * 4) / 3));
  let to = 0;
  for (let at = 0; at < length; at += 3) {
    const group = ((bytes[at] ?? 0) << 16) | ((bytes[at + 1] ?? 0) << 8) | (bytes[at + 2] ?? 0);
    // A typed array ignores writes beyond its end, which drops the padding.
    codes[to] = CODES[group >> 18] ?? 0;
    codes[to + 1] = CODES[(group >> 12) & 63] ?? 0;
    codes[to + 2] = CODES[(group >> 6) & 63] ?? 0;
    codes[to + 3] = CODES[group & 63] ?? 0;
    to += 4;
  }
  return textOfCodes(codes);
}

/** A call with more arguments could overflow the stack. */
const CODES_AT_ONCE = 4_096;

function textOfCodes(codes: Uint8Array): string {
  let text = '';
  for (let at = 0; at < codes.length; at += CODES_AT_ONCE) {
    // Spreading a typed array takes ten times as long.
    text += Reflect.apply(String.fromCharCode, undefined, codes.subarray(at, at + CODES_AT_ONCE));
  }
  return text;
}

/** `undefined` when the text is not what {@link toBase64Url} writes. */
export function fromBase64Url(encoded: string): string | undefined {
  const bytes = bytesOfLength(Math.floor((encoded.length * 3) / 4));
  let length = 0;
  let bits = 0;
  let bitCount = 0;
  let isAscii = true;
  for (let at = 0; at < encoded.length; at += 1) {
    const value = VALUES[encoded.charCodeAt(at)];
    if (value === undefined) return undefined;
    bits = ((bits << 6) | value) & 0xffff;
    bitCount += 6;
    if (bitCount < 8) continue;
    bitCount -= 8;
    const byte = (bits >> bitCount) & 0xff;
    isAscii &&= byte < 0x80;
    bytes[length] = byte;
    length += 1;
  }
  // Refuses a surplus character, and non-zero bits after the last byte.
  if (bitCount === 6 || (bits & ((1 << bitCount) - 1)) !== 0) return undefined;
  if (isAscii) return textOfCodes(bytes);
  const text = textOf(bytes);
  return text !== undefined && toBase64Url(text) === encoded ? text : undefined;
}

/** No code unit takes more than three bytes. */
const BYTES_PER_UNIT_MAX = 3;

function utf8Of(text: string, before: readonly number[] = []): Uint8Array {
  const bytes = bytesOfLength(before.length + text.length * BYTES_PER_UNIT_MAX);
  bytes.set(before);
  let { length } = before;
  const add = (byte: number): void => {
    bytes[length] = byte;
    length += 1;
  };
  for (let at = 0; at < text.length; at += 1) {
    const unit = text.charCodeAt(at);
    if (unit < 0x80) {
      bytes[length] = unit;
      length += 1;
      continue;
    }
    const point = text.codePointAt(at) ?? 0;
    // Skips the second half of a surrogate pair.
    if (point > 0xffff) at += 1;
    const addTail = (shift: number): void => add(0x80 | ((point >> shift) & 0x3f));
    if (point < 0x800) add(0xc0 | (point >> 6));
    else if (point < 0x1_0000) {
      add(0xe0 | (point >> 12));
      addTail(6);
    } else {
      add(0xf0 | (point >> 18));
      addTail(12);
      addTail(6);
    }
    addTail(0);
  }
  return bytes.subarray(0, length);
}

/** Does not detect overlong or truncated sequences: the caller re-encodes the result and compares. */
function textOf(bytes: Uint8Array): string | undefined {
  let text = '';
  let at = 0;
  while (at < bytes.length) {
    const lead = bytes[at] ?? 0;
    const tails = lead < 0x80 ? 0 : lead < 0xe0 ? 1 : lead < 0xf0 ? 2 : 3;
    let point = tails === 0 ? lead : lead & (0x3f >> tails);
    for (let place = 1; place <= tails; place += 1) {
      point = (point << 6) | ((bytes[at + place] ?? 0) & 0x3f);
    }
    if (point > 0x10_ffff) return undefined;
    text += String.fromCodePoint(point);
    at += 1 + tails;
  }
  return text;
}
