/**
 * Decodes the bytes of a text file or request body, for the API, the scripts and the studio.
 */
import { placeIn } from './text-place.ts';

/** `reason` is a predicate to which the caller adds a subject: "The file" + " is not UTF-8 …". */
export type DecodedText =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly reason: string };

/** The encoding that a byte order mark declares. UTF-8 needs none. */
const MARKS = new Map([
  ['255,254', 'UTF-16LE'],
  ['254,255', 'UTF-16BE'],
]);

const markedEncodingOf = (bytes: Uint8Array): string | undefined =>
  MARKS.get(bytes.subarray(0, 2).join());

const refused = (why: string): DecodedText => ({
  ok: false,
  reason: `is not UTF-8: ${why}. Save it as UTF-8.`,
});

/** Decodes UTF-8, or the UTF-16 that a byte order mark declares, and strips the mark. */
export function decodeText(bytes: Uint8Array): DecodedText {
  const encoding = markedEncodingOf(bytes) ?? 'UTF-8';
  try {
    const text = new TextDecoder(encoding, { fatal: true }).decode(bytes);
    return text.slice(0, 2).includes('\0')
      ? refused('it begins with zero bytes, like UTF-32, or UTF-16 without a byte order mark')
      : { ok: true, text };
  } catch {
    if (encoding !== 'UTF-8') return refused('it is UTF-16 that is cut off or damaged');
    const lenient = new TextDecoder(encoding, { fatal: false }).decode(bytes);
    const place = placeIn(lenient, lenient.indexOf('\uFFFD'));
    return refused(`${place} has a character of another encoding, such as Windows-1252`);
  }
}
