/**
 * Reads the body of a request or a response as text. The endpoints use this file, and the code of the block
 * *HTTP request* has a copy that is built from it.
 */

/** The platform's `TextDecoder`. It stays a parameter, because any change here outdates every published block. */
type Decoder = new (
  charset: string,
  options?: { readonly fatal: boolean; readonly ignoreBOM: boolean },
) => { readonly encoding: string; decode: (bytes: Uint8Array) => string };

/**
 * Decodes a body with its declared charset. Returns `undefined` if that is unknown, or the bytes do not fit
 * it.
 */
export function textOfBody(bytes: Uint8Array, type: string, Decoder: Decoder): string | undefined {
  const stated = charsetIn(type) ?? 'utf-8';
  // The charset `utf-16` leaves the order of the bytes to a byte order mark.
  const charset =
    /^utf-16$/iu.test(stated) && bytes[0] === 0xfe && bytes[1] === 0xff ? 'utf-16be' : stated;
  try {
    // Keep a UTF-8 byte order mark, because a signature of the body includes it.
    return new Decoder(charset, { fatal: true, ignoreBOM: charset.endsWith('8') }).decode(bytes);
  } catch {
    return undefined;
  }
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
