/**
 * Decodes the bytes of a text file or request body, for the API, the scripts and the studio.
 */
import { placeIn } from './text-place.ts';

/** The platform's `TextDecoder`. It is passed in because core uses no platform globals. */
export type Decoder = new (
  encoding: string,
  options: { readonly fatal: boolean },
) => { decode: (bytes: Uint8Array) => string };

/** `reason` is a predicate to which the caller adds a subject: "The file" + " is not UTF-8 …". */
export type DecodedText =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly reason: string };

/** Detects the encoding by its byte order mark, or by the zero bytes of a leading ASCII character. */
function encodingOf(bytes: Uint8Array): 'UTF-8' | 'UTF-16LE' | 'UTF-16BE' | 'UTF-32' {
  const first = bytes[0];
  const second = bytes[1];
  if (first === 0 && second === 0) return 'UTF-32';
  if ((first === 0xff && second === 0xfe) || second === 0) {
    return bytes[2] === 0 && bytes[3] === 0 ? 'UTF-32' : 'UTF-16LE';
  }
  return (first === 0xfe && second === 0xff) || first === 0 ? 'UTF-16BE' : 'UTF-8';
}

const refused = (why: string): DecodedText => ({
  ok: false,
  reason: `is not UTF-8: ${why}. Save it as UTF-8.`,
});

/** Decodes UTF-8 or UTF-16 and strips the byte order mark. Other encodings are refused, not guessed. */
export function decodeText(bytes: Uint8Array, TextDecoder: Decoder): DecodedText {
  const encoding = encodingOf(bytes);
  if (encoding === 'UTF-32') return refused('it looks like UTF-32, or is not text');
  try {
    return { ok: true, text: new TextDecoder(encoding, { fatal: true }).decode(bytes) };
  } catch {
    if (encoding !== 'UTF-8') return refused('it looks like UTF-16 that is cut off or damaged');
    const lenient = new TextDecoder(encoding, { fatal: false }).decode(bytes);
    const place = placeIn(lenient, lenient.indexOf('\uFFFD'));
    return refused(`${place} has a character of another encoding, such as Windows-1252`);
  }
}
