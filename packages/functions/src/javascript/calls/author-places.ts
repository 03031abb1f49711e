/**
 * Translates the places in stack traces from an artifact to the author's files.
 */
import { decode, type SourceMapMappings } from '@jridgewell/sourcemap-codec';
import type { Artifact } from '@stormglass/core';

/** The file name under which every artifact is compiled. */
export const ARTIFACT_FILE = 'stormglass.artifact.js';

const FRAME =
  /\n {4}at (?<before>[^\n]*?)stormglass\.artifact\.js:(?<line>\d+):(?<column>\d+)(?<after>\)?)/gu;

interface Places {
  /** Keys of `files`; the source itself is the empty name. */
  readonly sources: readonly string[];
  readonly lines: SourceMapMappings;
}

const decoded = new WeakMap<Artifact, Places>();

/** An experiment brings its artifact along, so the map may be anything. */
function decodeMap(map: string): Places {
  try {
    const { sources, mappings }: { sources: unknown[]; mappings: string } = JSON.parse(map);
    return { sources: sources.map(String), lines: decode(mappings) };
  } catch {
    return { sources: [], lines: [] };
  }
}

function placesOf(artifact: Artifact): Places {
  const places = decoded.get(artifact) ?? decodeMap(artifact.map);
  decoded.set(artifact, places);
  return places;
}

export const filesOf = (artifact: Artifact): readonly string[] =>
  placesOf(artifact).sources.slice(1);

/** The last segment that begins at the column or before it. */
function segmentAt(segments: SourceMapMappings[number], column: number) {
  let [low, high] = [0, segments.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((segments[middle]?.[0] ?? 0) <= column) low = middle + 1;
    else high = middle;
  }
  return segments[low - 1];
}

/** For a place in an artifact's code, the line of the source itself; `undefined` for other files. */
export function ownLineAt(lines: SourceMapMappings, line: number, column: number) {
  const [, source, ownLine = 0] = segmentAt(lines[line - 1] ?? [], column) ?? [];
  return source === 0 ? ownLine + 1 : undefined;
}

/** The imported package in whose code a stack begins; `undefined` in the author's own code. */
export function packageAtTopOf(stack: string, artifact: Artifact): string | undefined {
  try {
    const map: { x_stormglass_imports: string; x_stormglass_packages: unknown[] } = JSON.parse(
      artifact.map,
    );
    const [own, imported] = [placesOf(artifact).lines, decode(map.x_stormglass_imports)];
    for (const { groups: { line, column } = {} } of stack.matchAll(FRAME)) {
      const [ofAuthor, ofPackage] = [own, imported].map((lines) =>
        segmentAt(lines[Number(line) - 1] ?? [], Number(column) - 1),
      );
      if (ofAuthor !== undefined && ofAuthor.length > 1) return undefined;
      if (ofPackage?.length === 5) return String(map.x_stormglass_packages[ofPackage[4]]);
    }
    return undefined;
  } catch {
    // The artifact has no package, or an experiment has brought any map along.
    return undefined;
  }
}

/**
 * Leaves out the frames of packages.
 *
 * @param fileName stands for the source itself
 */
export function withAuthorPlaces(text: string, artifact: Artifact, fileName: string): string {
  return text.replaceAll(
    FRAME,
    (_frame, before: string, line: string, column: string, after: string) => {
      const { sources, lines } = placesOf(artifact);
      const segment = segmentAt(lines[Number(line) - 1] ?? [], Number(column) - 1);
      if (segment === undefined || segment.length === 1) return '';
      const [, source, ownLine, ownColumn] = segment;
      const file = source === 0 ? fileName : sources[source];
      return `\n    at ${before}${file}:${ownLine + 1}:${ownColumn + 1}${after}`;
    },
  );
}
