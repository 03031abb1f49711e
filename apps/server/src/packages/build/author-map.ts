/**
 * Reduces a bundle's source map to the author's files, and measures the rest.
 */
import { decode, encode, type SourceMapSegment } from '@jridgewell/sourcemap-codec';

export interface ReducedMap {
  readonly mappings: string;
  /** The bytes of code that come from each source of the whole map. */
  readonly bytes: readonly number[];
}

/** @param authorIndexes for each source of the map, its index among the author's files, or -1 */
export function reduceMap(
  code: string,
  mappings: string,
  authorIndexes: readonly number[],
): ReducedMap {
  const lines = code.split('\n');
  const bytes = authorIndexes.map(() => 0);
  const reduced = decode(mappings).map((segments, row) => {
    const kept: SourceMapSegment[] = [];
    for (const [index, segment] of segments.entries()) {
      const [column, source = -1, line = 0, ownColumn = 0] = segment;
      const author = authorIndexes[source] ?? -1;
      if (author !== -1) kept.push([column, author, line, ownColumn]);
      // A segment without a source ends the author's code.
      else if ((kept.at(-1)?.length ?? 1) > 1) kept.push([column]);
      const text = lines[row]?.slice(column, segments[index + 1]?.[0]) ?? '';
      if (source !== -1) bytes[source] = (bytes[source] ?? 0) + Buffer.byteLength(text);
    }
    return kept;
  });
  return { mappings: encode(reduced).replace(/;+$/u, ''), bytes };
}
