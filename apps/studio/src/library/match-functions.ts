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
