/**
 * Packed reads, which blocks of formats 12 and 13 have, and which machines before protocol 25 send.
 *
 * The text is the JSON of the fields that the hits of one get share, without its end, and then after each tab
 * the rest of one read. JSON has no tabs of its own, so every other event is a string of one part.
 */
export const READ_SEPARATOR = '\t';

/** Packs masked reads again, for a history that machines before protocol 25 may still have to read. */
export const packReads = (texts: readonly string[]): string =>
  ['{', ...texts.map((text) => text.slice(1))].join(READ_SEPARATOR);

/** The JSON text of each read. */
export function unpackReads(text: string): readonly string[] {
  const [shared = '', ...rests] = text.split(READ_SEPARATOR);
  return rests.length === 0 ? [text] : rests.map((rest) => shared + rest);
}

export function countReadsIn(text: string): number {
  let count = 0;
  for (let at = text.indexOf(READ_SEPARATOR); at >= 0; at = text.indexOf(READ_SEPARATOR, at + 1))
    count += 1;
  return Math.max(count, 1);
}
