/** The kinds of an edge's condition, and its short text. Pure. */
import { type DagEdge, isErrorEdge, isTimeoutEdge } from '@stormglass/core';

/** In the order in which a node shows them. */
export const OUTPUT_KINDS = ['always', 'when', 'else', 'timeout', 'error'] as const;
export type OutputKind = (typeof OUTPUT_KINDS)[number];

export function outputKindOf(output: Pick<DagEdge, 'when'>): OutputKind {
  if (output.when === undefined) return 'always';
  if (output.when.trim() === 'else') return 'else';
  if (isTimeoutEdge(output)) return 'timeout';
  return isErrorEdge(output) ? 'error' : 'when';
}

/** An expression without the `result.` with which nearly all begin. Quoted texts stay whole. */
export const shortExpression = (text: string): string =>
  text.replaceAll(/('(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*")|(?<![\w$.])result\./gu, '$1');

const OWN_WORDS = new Set([
  'result',
  'error',
  'else',
  'timeout',
  'true',
  'false',
  'null',
  'undefined',
]);
const OPERATOR_SYMBOLS = new Map([
  ['≤', '<='],
  ['≥', '>='],
  ['≠', '!='],
]);

/**
 * The expression that the canvas would show as this text: `total ≤ 500` is `result.total <= 500`. A word
 * after `==` stays as it is, since it may be a text that lacks its quotes.
 */
export const longExpression = (text: string): string =>
  text.replaceAll(
    /('(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*")|(?<![\w$.]|(?:[=!]=|≠)\s*)[A-Za-z_$][\w$]*(?![\w$]*\s*\()|[≤≥≠]/gu,
    (found, quoted?: string) =>
      OPERATOR_SYMBOLS.get(found) ??
      (quoted !== undefined || OWN_WORDS.has(found) ? found : `result.${found}`),
  );
