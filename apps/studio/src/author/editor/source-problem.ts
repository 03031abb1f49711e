/**
 * Errors that point at a position in a function's source.
 */
import type { Text } from '@codemirror/state';
import type { Problem } from '@stormglass/contract';

export interface SourceProblem {
  readonly message: string;
  /** Counted from 1. */
  readonly line: number;
  readonly column: number;
}

/** For a problem that the editor cannot mark, since it is in one of the function's files. */
export const detailWithFile = ({ file, line, detail }: Problem): string =>
  typeof file === 'string' && typeof line === 'number'
    ? `${file}, line ${line}: ${detail}`
    : detail;

export function sourceProblemOf(problem: Problem | undefined): SourceProblem | undefined {
  if (problem === undefined) return undefined;
  const { file, line, column, detail } = problem;
  if (typeof line !== 'number' || file !== undefined) return undefined;
  return { message: detail, line, column: typeof column === 'number' ? column : 1 };
}

/**
 * From a position that people count (line and column from 1) to an offset in a text; positions outside
 * are clamped.
 */
export function offsetOf(text: Text, lineNumber: number, column: number): number {
  const line = text.line(Math.min(Math.max(1, lineNumber), text.lines));
  return Math.min(line.from + Math.max(0, column - 1), line.to);
}
