/**
 * Converts text to and from unpadded URL-safe base64 of its UTF-8 bytes (RFC 4648). `btoa` and `atob` take
 * bytes as a string with one character for each. ASCII text, as in most tokens, is such a string already.
 */
const NOT_ASCII = /\P{ASCII}/u;

/** A call with more arguments could overflow the stack. */
const BYTES_AT_ONCE = 4_096;

function utf8Of(text: string): string {
  if (!NOT_ASCII.test(text)) return text;
  const bytes = new TextEncoder().encode(text);
  let utf8 = '';
  for (let at = 0; at < bytes.length; at += BYTES_AT_ONCE) {
    // Spreading a typed array takes ten times as long.
    utf8 += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(at, at + BYTES_AT_ONCE));
  }
  return utf8;
}

/** @throws if the bytes are not UTF-8 */
function textOf(utf8: string): string {
  if (!NOT_ASCII.test(utf8)) return utf8;
  const bytes = new Uint8Array(utf8.length);
  for (let at = 0; at < utf8.length; at += 1) bytes[at] = utf8.charCodeAt(at);
  return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
}

const encode = (bytes: string): string =>
  btoa(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

/** Lone surrogates have no UTF-8 form; `JSON.stringify` escapes them, so its output is always safe here. */
export const toBase64Url = (text: string): string => encode(utf8Of(text));

/** {@link toBase64Url} for a string that arrives in parts. No part may end inside a surrogate pair. */
export class Base64UrlWriter {
  #text = '';
  /** The bytes that are not encoded yet. Short parts are encoded together: each encoding has a fixed cost. */
  #pending = '';

  add(part: string): void {
    this.#pending += utf8Of(part);
    if (this.#pending.length < BYTES_AT_ONCE) return;
    // Base64 encodes groups of three bytes.
    const end = this.#pending.length - (this.#pending.length % 3);
    this.#text += encode(this.#pending.slice(0, end));
    this.#pending = this.#pending.slice(end);
  }

  end(): string {
    return this.#text + encode(this.#pending);
  }
}

/** `undefined` when the text is not what {@link toBase64Url} writes. */
export function fromBase64Url(encoded: string): string | undefined {
  try {
    const bytes = atob(encoded.replaceAll('-', '+').replaceAll('_', '/'));
    // `atob` also takes padding, spaces and surplus bits.
    return encode(bytes) === encoded ? textOf(bytes) : undefined;
  } catch {
    return undefined;
  }
}
