/**
 * Reads the body of a request or a response as text. The endpoints use this file, and the code of the block
 * *HTTP request* has a copy that is built from it.
 */

/** The platform's `TextDecoder`. It is passed in because core uses no platform globals. */
type Decoder = new (
  charset: string,
  options?: { readonly fatal: boolean; readonly ignoreBOM: boolean },
) => { readonly encoding: string; decode: (bytes: Uint8Array) => string };

/** Decodes a body with its declared charset. Returns `undefined` if the bytes are invalid in that charset. */
export function textOfBody(bytes: Uint8Array, type: string, Decoder: Decoder): string | undefined {
  const decode = (encoding: string): string | undefined => {
    try {
      // Keep a UTF-8 byte order mark, because a signature of the body includes it.
      return new Decoder(encoding, { fatal: true, ignoreBOM: encoding === 'utf-8' }).decode(bytes);
    } catch {
      return undefined;
    }
  };
  // Fall back to UTF-8 for unknown charsets, since senders have their own names for it, such as utf8mb4.
  const encoding = encodingOf(charsetIn(type) ?? 'utf-8', Decoder) ?? 'utf-8';
  if (encoding === 'utf-8') return decode(encoding);
  // Some senders label everything as Latin-1. Real Latin-1 JSON is almost never valid multi-byte UTF-8 by
  // chance.
  const inUtf8 = isJsonType(type) ? decode('utf-8') : undefined;
  if (inUtf8 !== undefined && inUtf8.length < bytes.length) return inUtf8;
  // Java sends `utf-16` as big-endian, with a byte order mark.
  const isHighFirst = encoding === 'utf-16le' && bytes[0] === 0xfe && bytes[1] === 0xff;
  return decode(isHighFirst ? 'utf-16be' : encoding);
}

export const isJsonType = (type: string): boolean =>
  /^application\/(?:[^\s;]+\+)?json\s*(?:;|$)/iu.test(type);

export const charsetIn = (type: string): string | undefined =>
  /;\s*charset="?([^\s";]+)/iu.exec(type)?.[1];

/** `undefined` for a name that the Encoding Standard lacks. */
export function encodingOf(charset: string, Decoder: Decoder): string | undefined {
  try {
    return new Decoder(charset).encoding;
  } catch {
    return undefined;
  }
}
