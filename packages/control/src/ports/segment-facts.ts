/**
 * Reads a segment's stored records, for a run that continues or ends while no scheduler has it.
 */
import type { InvocationId } from '@stormglass/core';
import type { CallClocks, ResponseRecord, SegmentRequests, SentKeys } from '@stormglass/runtime';

export interface SegmentFacts {
  readonly sentBy: (segment: InvocationId) => SentKeys | undefined;
  readonly requestsOf: (segment: InvocationId) => SegmentRequests | undefined;
  /** The records of its keyed requests, and the number of its next try if it has any. */
  readonly keyedOf: (
    segment: InvocationId,
  ) =>
    | { readonly all: readonly ResponseRecord[]; readonly nextTry: number | undefined }
    | undefined;
  /** The clock readings that led up to the segment's answered unsafe requests. */
  readonly clocksOf: (segment: InvocationId) => CallClocks | undefined;
  /** The path of a shielded node that the segment has begun. */
  readonly shieldOf: (segment: InvocationId) => string | undefined;
  /** Saves the records of a call that has become this accepted run. Resolves with whether all are durable. */
  readonly adopt: (segment: InvocationId, records: readonly ResponseRecord[]) => Promise<boolean>;
}
