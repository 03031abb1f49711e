/**
 * The result of grading a solution, as plain data.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { SearchProgress, SearchResult } from '../story/search-result.ts';
import type { RefusedSolution } from './apply-solution.ts';

export type Grade =
  | RefusedSolution
  /** The search reached its limit, and would continue with a higher one. */
  | { readonly verdict: 'unreadable'; readonly reason: string; readonly stoppedAt: SearchProgress }
  | (Exclude<SearchResult, { verdict: 'over-budget' }> & {
      readonly level: ConsistencyLevel;
      /** For a solution that holds: what was searched, what was assumed and what was not tried. */
      readonly scope?: string;
      /** Signs that a solution holds by a trick. */
      readonly remarks?: readonly string[];
    });

/** Whether the task counts as solved: the solution holds, and without a remark. */
export const isSolved = (grade: Grade | undefined): boolean =>
  grade?.verdict === 'holds' && grade.remarks === undefined;
