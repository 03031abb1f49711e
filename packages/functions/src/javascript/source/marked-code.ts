/**
 * A function's code with a marker in each call that may be one of `cloud` or `fetch` (bridge/lines.ts).
 * The stored definition never has them.
 */
import type { Artifact, FunctionDefinition } from '@stormglass/core';
import { codeOf } from '../calls/form-settings.ts';
import { type CallSite, callSitesOf } from './call-sites.ts';

export const MARKER = '$line$';
/** A worker parses a source at its first call, so a longer one has no lines. */
const PARSED_LENGTH_MAX = 200_000;
const LINE_BREAK = /\r\n?|[\n\u2028\u2029]/gu;

export interface MarkedCode {
  readonly code: string;
  /** JSON: the line, the column and the length of each insertion. Absent if there is none. */
  readonly insertions?: string;
}

const isCallSite = (site: unknown): site is CallSite =>
  Array.isArray(site) && site.map((field) => typeof field).join() === 'number,number,number,string';

/** The build has found them, but a stored artifact may lack them. An imported map may be anything. */
function sitesOfArtifact({ map }: Artifact): readonly CallSite[] {
  try {
    const { x_stormglass_calls: sites }: Readonly<Record<string, unknown>> = JSON.parse(map);
    return Array.isArray(sites) ? sites.filter(isCallSite) : [];
  } catch {
    return [];
  }
}

function sitesOf(definition: FunctionDefinition): readonly CallSite[] {
  const { artifact, javascript, cloudPosition } = definition;
  if (codeOf(definition).includes(MARKER)) return [];
  if (cloudPosition === undefined && !/\b(?:cloud|fetch)\b/u.test(javascript)) return [];
  if (artifact !== undefined) return sitesOfArtifact(artifact);
  return javascript.length > PARSED_LENGTH_MAX ? [] : callSitesOf(javascript);
}

function insertionsOf([start, end, line, callee]: CallSite): (readonly [number, string])[] {
  const rest = `,${line},${callee})`;
  // Spreading an empty text adds no argument.
  if (start === end) return [[start, `...${MARKER}(""${rest}`]];
  return [
    [start, `${MARKER}(`],
    [end, rest],
  ];
}

function withMarkers(plain: string, sites: readonly CallSite[]): MarkedCode {
  const places: number[] = [];
  let [code, from, line, lineStart] = ['', 0, 1, 0];
  for (const [offset, text] of sites.flatMap(insertionsOf).toSorted(([a], [b]) => a - b)) {
    const before = plain.slice(from, offset);
    for (const { index, 0: lineBreak } of before.matchAll(LINE_BREAK)) {
      line += 1;
      lineStart = code.length + index + lineBreak.length;
    }
    const insertion = `/*${MARKER}*/${text}/**/`;
    code += before;
    places.push(line, code.length - lineStart + 1, insertion.length);
    code += insertion;
    from = offset;
  }
  return { code: code + plain.slice(from), insertions: JSON.stringify(places) };
}

const known = new WeakMap<FunctionDefinition, MarkedCode>();

export function markedCodeOf(definition: FunctionDefinition): MarkedCode {
  const before = known.get(definition);
  if (before !== undefined) return before;
  const [code, sites] = [codeOf(definition), sitesOf(definition)];
  const marked = sites.length === 0 ? { code } : withMarkers(code, sites);
  known.set(definition, marked);
  return marked;
}
