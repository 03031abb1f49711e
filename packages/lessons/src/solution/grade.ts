/**
 * The result of grading a solution, as plain data.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { SearchResult } from '../story/search-result.ts';
import type { RefusedSolution } from './apply-solution.ts';

export type Grade =
  | RefusedSolution
  | (Exclude<SearchResult, { verdict: 'over-budget' }> & {
      readonly level: ConsistencyLevel;
      /** Reasons for a teacher to read a solution that holds. */
      readonly remarks?: readonly string[];
    });
