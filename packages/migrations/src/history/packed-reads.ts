/**
 * Reads the packed reads in the history's blocks of formats 12 and 13.
 *
 * Their text is the JSON of the fields that the hits of one get share, without its end, and then after each
 * tab the rest of one read. JSON has no tabs of its own, so every other event is a string of one part.
 */
export const PACKED_READ_SEPARATOR = '\t';

/** The JSON text of each read in the text of a `cache.read`. */
export function unpackReads(text: string): readonly string[] {
  const [shared = '', ...rests] = text.split(PACKED_READ_SEPARATOR);
  return rests.length === 0 ? [text] : rests.map((rest) => shared + rest);
}
