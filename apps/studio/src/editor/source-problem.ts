/**
 * Errors that point at a position in a function's source.
 */
import type { ApiProblem } from '../api/request.ts';

export interface SourceProblem {
  readonly message: string;
  /** Counted from 1. */
  readonly line: number;
  readonly column: number;
}

export function sourceProblemOf(problem: ApiProblem | undefined): SourceProblem | undefined {
  if (problem === undefined) return undefined;
  const { line, column, detail } = problem;
  if (typeof line !== 'number') return undefined;
  return { message: detail, line, column: typeof column === 'number' ? column : 1 };
}
