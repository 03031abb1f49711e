/**
 * Reduces a bundle's source map to the author's files, and measures the rest.
 */
import { encode, type SourceMapMappings, type SourceMapSegment } from '@jridgewell/sourcemap-codec';
import type { Artifact } from '@stormglass/core';

export interface ReducedMap {
  readonly mappings: string;
  /** The bytes of code that come from each source of the whole map. */
  readonly bytes: readonly number[];
}

const sourceOf = (segment: SourceMapSegment): number => segment[1] ?? -1;

/** The segments at which the source changes. A package has thousands of others. */
const startsOfSources = (segments: readonly SourceMapSegment[]): SourceMapSegment[] =>
  segments.filter((segment, index) => index === 0 || segment[1] !== segments[index - 1]?.[1]);

/** @param authorIndexes for each source of the map, its index among the author's files, or -1 */
export function reduceMap(
  code: string,
  mappings: SourceMapMappings,
  authorIndexes: readonly number[],
): ReducedMap {
  const lines = code.split('\n');
  const bytes = authorIndexes.map(() => 0);
  const reduced = mappings.map((segments, row) => {
    const kept: SourceMapSegment[] = [];
    for (const segment of segments) {
      const author = authorIndexes[sourceOf(segment)] ?? -1;
      if (author !== -1) kept.push([segment[0], author, segment[2] ?? 0, segment[3] ?? 0]);
      // A segment without a source ends the author's code.
      else if ((kept.at(-1)?.length ?? 1) > 1) kept.push([segment[0]]);
    }
    const starts = startsOfSources(segments);
    for (const [index, [column, source]] of starts.entries()) {
      const text = lines[row]?.slice(column, starts[index + 1]?.[0]) ?? '';
      if (source !== undefined) bytes[source] = (bytes[source] ?? 0) + Buffer.byteLength(text);
    }
    return kept;
  });
  return { mappings: encode(reduced).replace(/;+$/u, ''), bytes };
}

/** The index of one of the author's files, and a line and column there, from 0. */
export type AuthorPlace = readonly [file: number, line: number, column: number];

/**
 * Mappings that lead from the code of each package to the author's import of it.
 * @param importPlaces for each source of the map, where its package is imported
 */
export function mapToImports(
  mappings: SourceMapMappings,
  importPlaces: readonly (readonly [...AuthorPlace, name: number] | undefined)[],
): string {
  const reduced = mappings.map((segments) => {
    const kept: SourceMapSegment[] = [];
    for (const [column, source = -1] of startsOfSources(segments)) {
      const place = importPlaces[source] ?? [];
      if (String(kept.at(-1)?.slice(1) ?? '') !== String(place)) kept.push([column, ...place]);
    }
    return kept;
  });
  return encode(reduced).replace(/;+$/u, '');
}

/** The artifact with those mappings in place of its own; `undefined` if it has none. */
export function withMapOfImports(artifact: Artifact | undefined): Artifact | undefined {
  const { x_stormglass_imports: mappings, ...map } = JSON.parse(artifact?.map ?? '{}');
  return artifact && mappings !== undefined
    ? { ...artifact, map: JSON.stringify({ ...map, mappings }) }
    : undefined;
}
