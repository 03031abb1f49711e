/**
 * Finding functions by typing: names that begin with the text, then names that contain it, then parameters.
 */
import type { FunctionSummary } from '@stormglass/contract';
import { foldText } from '@stormglass/core';

function rankOf(summary: FunctionSummary, text: string): number | undefined {
  const name = foldText(summary.name);
  if (name.startsWith(text)) return 0;
  if (name.includes(text)) return 1;
  return summary.parameters.some((parameter) => foldText(parameter).includes(text)) ? 2 : undefined;
}

/** A function or a DAG with exactly the typed name comes before the blocks that match. */
export const isNamed = (name: string, text: string): boolean =>
  foldText(name) === foldText(text.trim());

/** Best first, then by name. */
export function matchFunctions(
  functions: readonly FunctionSummary[],
  text: string,
): readonly FunctionSummary[] {
  const needle = foldText(text.trim());
  return functions
    .flatMap((summary) => {
      const rank = rankOf(summary, needle);
      return rank === undefined ? [] : [{ summary, rank }];
    })
    .toSorted((a, b) => a.rank - b.rank || a.summary.name.localeCompare(b.summary.name))
    .map(({ summary }) => summary);
}

/** The library lists at most so many rows of functions before it is unfolded. */
const ROWS_MAX = 6;

/**
 * Keeps the list short. The `wanted` functions come first for its rows, and the examples' others get none.
 * The row that unfolds the rest counts as one.
 */
export function foldFunctions(
  functions: readonly FunctionSummary[],
  wanted: readonly (string | undefined)[],
) {
  const byName = new Map(functions.map((fn) => [fn.name, fn]));
  const ranked = new Set([
    ...wanted.flatMap((name) => byName.get(name ?? '') ?? []),
    ...functions.filter(({ example }) => example === undefined),
  ]);
  const fitsWhole = ranked.size === functions.length && ranked.size <= ROWS_MAX;
  const kept = new Set(fitsWhole ? ranked : [...ranked].slice(0, ROWS_MAX - 1));
  const folded = functions.filter((fn) => !kept.has(fn));
  return {
    shown: functions.filter((fn) => kept.has(fn)),
    folded: folded.toSorted((a, b) => Number(!ranked.has(a)) - Number(!ranked.has(b))),
  };
}
