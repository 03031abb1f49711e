/**
 * The progress and result of a search over the ways of a program, as plain data.
 */

export interface SearchProgress {
  /** The ways played so far. In a `broken` result, the number of the way that broke the rule. */
  readonly ways: number;
  readonly waysTotal: number;
}

export type SearchResult = SearchProgress &
  (
    | { readonly verdict: 'holds' }
    /** `schedule` is a story, with its `clock` lines. */
    | { readonly verdict: 'broken'; readonly rule: string; readonly schedule: readonly string[] }
    | { readonly verdict: 'never-happens'; readonly rule: string }
    /** The budget ran out before any way broke a rule. `waysTotal` may then be a lower bound. */
    | { readonly verdict: 'over-budget'; readonly reason: string }
  );
