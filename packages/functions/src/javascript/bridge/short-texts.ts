/**
 * UTF-8 for short texts, where the way to the host costs more than the conversion. Artifacts bundle this file
 * too, so it imports nothing.
 */
const SHORT_LENGTH_MAX = 256;
/** ASCII needs only a copy. */
const ASCII_LENGTH_MAX = 1_024;
const NOT_ASCII = /[^\0-\x7F]/u;

/** Takes a text with one character for each byte. */
export function bytesOfLatin1(text: string): Uint8Array {
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at += 1) bytes[at] = text.charCodeAt(at);
  return bytes;
}

/** `undefined` unless the text is short. */
export function encodeShort(text: string): Uint8Array | undefined {
  if (text.length > ASCII_LENGTH_MAX) return undefined;
  if (!NOT_ASCII.test(text)) return bytesOfLatin1(text);
  if (text.length > SHORT_LENGTH_MAX) return undefined;
  return bytesOfLatin1(unescape(encodeURIComponent(text.toWellFormed())));
}

/** `undefined` unless the bytes are few and well-formed. Keeps a byte order mark. */
export function decodeShort(bytes: Uint8Array): string | undefined {
  if (bytes.length > ASCII_LENGTH_MAX) return undefined;
  const latin1: string = Reflect.apply(String.fromCharCode, undefined, bytes);
  if (!NOT_ASCII.test(latin1)) return latin1;
  try {
    return bytes.length > SHORT_LENGTH_MAX ? undefined : decodeURIComponent(escape(latin1));
  } catch {
    return undefined;
  }
}
