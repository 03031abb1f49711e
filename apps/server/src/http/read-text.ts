/**
 * Reads a body as text in the character set that its sender states.
 */
import { isUtf8 } from 'node:buffer';
import { charsetIn, encodingOf, fail, type Result, succeed, textOfBody } from '@stormglass/core';

/** `undefined` if the body is to be read as UTF-8, since it states no other character set. */
export function transcoded(bytes: Uint8Array, contentType: string): Result<string> | undefined {
  const charset = charsetIn(contentType) ?? 'utf-8';
  const encoding = encodingOf(charset, TextDecoder);
  // JSON has a refusal of its own, and a body without a type may be bytes.
  if (encoding === 'utf-8' && (!/^text\//iu.test(contentType) || isUtf8(bytes))) return undefined;
  const text = textOfBody(bytes, contentType, TextDecoder);
  if (text !== undefined) return succeed(text);
  const name = charset.slice(0, 40);
  const detail =
    encoding === undefined
      ? `The body has the unknown charset ${name}.`
      : `The body has bytes that are not valid in ${name}. State their charset in the Content-Type, or send them as application/octet-stream.`;
  return fail({ type: 'invalid-request', detail });
}
