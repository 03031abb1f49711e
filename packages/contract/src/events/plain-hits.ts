/**
 * The plain hits of one get, as a cache emits them. Each has its version and preview with it: looked up
 * later, they might be forgotten, or not yet durable.
 */
import type * as z from 'zod';
import type { SpaceId } from '@stormglass/core';
import type { cacheRead } from './cache-events.ts';

type Read = z.infer<typeof cacheRead>;

/** The fields of a read that follow from the state that it returns. */
export type ReadSummary = Pick<
  Read,
  'version' | 'siblings' | 'lattice' | 'bytes' | 'etag' | 'preview' | 'values' | 'expiresAt'
>;

/** A read that was served the cache's live copy, without a fetch. */
export interface PlainHit extends Pick<Read, 'key' | 'rule' | 'required'> {
  /** Pass the same object for the same state: its text is made once. */
  readonly summary: ReadSummary;
}

export interface PlainHits {
  readonly shared: Omit<Read, keyof PlainHit | keyof ReadSummary | 'found' | 'because' | 'held'> & {
    readonly space?: SpaceId | undefined;
  };
  /** Not empty. */
  readonly hits: readonly PlainHit[];
}

/** The events that the hits stand for. */
export const readsOfHits = ({ shared, hits }: PlainHits) =>
  hits.map(({ key, rule, required, summary }) => ({
    ...shared,
    key,
    rule,
    required,
    ...summary,
    found: summary.version,
  }));
