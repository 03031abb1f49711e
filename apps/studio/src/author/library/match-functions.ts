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

/** Sets the examples' functions apart, except those of the open DAG and those that a search has found. */
export function foldExamples(
  functions: readonly FunctionSummary[],
  text: string,
  nodes: readonly { readonly function?: string | undefined }[],
) {
  const used = new Set(nodes.map((node) => node.function));
  const isFolded = ({ name, example }: FunctionSummary) =>
    example !== undefined && !used.has(name) && text.trim() === '';
  return { shown: functions.filter((one) => !isFolded(one)), folded: functions.filter(isFolded) };
}
