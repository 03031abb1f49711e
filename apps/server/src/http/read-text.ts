/**
 * Reads a body as text in the character set that its sender states.
 */
import { isUtf8 } from 'node:buffer';
import { fail, type Result, succeed } from '@stormglass/core';

export const charsetIn = (contentType: string): string | undefined =>
  /;\s*charset="?([^\s";]+)/iu.exec(contentType)?.[1];

/** `undefined` for a name that the Encoding Standard lacks. */
function encodingOf(charset: string, [first, second]: Uint8Array): string | undefined {
  try {
    const { encoding } = new TextDecoder(charset);
    // Java sends `utf-16` with the high byte first, and a mark that says so.
    return encoding === 'utf-16le' && first === 0xfe && second === 0xff ? 'utf-16be' : encoding;
  } catch {
    return undefined;
  }
}

/** `undefined` if the body is to be read as UTF-8, since it states no other character set. */
export function transcoded(bytes: Uint8Array, contentType: string): Result<string> | undefined {
  const charset = charsetIn(contentType) ?? 'utf-8';
  const encoding = encodingOf(charset, bytes);
  // Senders have their own names for UTF-8, such as `utf8mb4`.
  if (encoding === 'utf-8' || (encoding === undefined && isUtf8(bytes))) return undefined;
  const name = charset.slice(0, 40);
  if (encoding === undefined)
    return fail({ type: 'invalid-request', detail: `The body has the unknown charset ${name}.` });
  try {
    return succeed(new TextDecoder(encoding, { fatal: true }).decode(bytes));
  } catch {
    const detail = `The body has bytes that are not ${name}, its charset.`;
    return fail({ type: 'invalid-request', detail });
  }
}
