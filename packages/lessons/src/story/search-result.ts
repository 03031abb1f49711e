/**
 * The progress and result of a search over the interleavings of a program, as plain data.
 */

/** The interleavings that a search plays unless it is told to continue. */
export const INTERLEAVINGS_MAX = 2_000;

export interface SearchProgress {
  /** The interleavings played so far. In a `broken` result, the number of the one that broke the rule. */
  readonly ways: number;
  readonly waysTotal: number;
}

interface FailedRule {
  readonly rule: string;
  /** The title of the variant that has this rule. Absent if it is a rule of the task itself. */
  readonly variant?: string;
}

export type SearchResult = SearchProgress &
  (
    | { readonly verdict: 'holds' }
    /** `schedule` is a story, with its `clock` lines. */
    | (FailedRule & { readonly verdict: 'broken'; readonly schedule: readonly string[] })
    | (FailedRule & { readonly verdict: 'never-happens' })
    /** No interleaving so far broke a rule. If `ways` equals `waysTotal`, the others are too many to list. */
    | { readonly verdict: 'over-budget' }
  );
