import { type Grade, type SearchProgress, INTERLEAVINGS_MAX } from '@stormglass/lessons';

/** The search over the interleavings of one solution. */
export type Search =
  | { readonly status: 'running'; readonly progress?: SearchProgress }
  | { readonly status: 'failed'; readonly reason: string }
  | { readonly status: 'done'; readonly grade: Grade };

/** The limit with which a search continues; `undefined` unless it has stopped at its limit. */
export const nextLimitOf = (search: Search | undefined): number | undefined =>
  search?.status === 'done' && 'stoppedAt' in search.grade
    ? search.grade.stoppedAt.ways + INTERLEAVINGS_MAX
    : undefined;
