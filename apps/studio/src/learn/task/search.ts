import type { Grade, SearchProgress } from '@stormglass/lessons';

/** The search over the ways of one solution. */
export type Search =
  | { readonly status: 'running'; readonly progress?: SearchProgress }
  | { readonly status: 'failed'; readonly reason: string }
  | { readonly status: 'done'; readonly grade: Grade };
