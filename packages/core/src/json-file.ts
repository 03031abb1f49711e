/**
 * A file that a script is given → its JSON text, or what is wrong with it.
 */
import { decodeText, type DecodedText, type Decoder } from './decode-text.ts';
import { parseJsonText } from './json-text.ts';

export function decodeJsonFile(bytes: Uint8Array, TextDecoder: Decoder): DecodedText {
  const decoded = decodeText(bytes, TextDecoder);
  if (!decoded.ok) return decoded;
  const parsed = parseJsonText(decoded.text);
  return parsed.ok ? decoded : parsed;
}
