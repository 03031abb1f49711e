/**
 * The server's limits for every space except `main`. The runtime enforces its own limits, `SPACE_LIMITS`.
 */
import { type Failure, MAIN_SPACE, type SpaceId } from '@stormglass/core';

const KB = 1024;
const MB = 1024 * KB;

export const SPACE_BOUNDS = {
  pins: 20,
  triggers: 10,
  apiKeys: 10,
  everyMsMin: 60_000,
  secrets: 10,
  /** The maximum body size of any request except a write of a key. */
  bodyBytes: 256 * KB,
  // Past the limits below, the oldest entries are dropped and nothing is refused.
  /** For the earlier versions of functions. The earlier versions of DAGs get the same amount again. */
  archiveBytes: 2 * MB,
  formerNames: 100,
  historyBytes: 8 * MB,
  historyCachedLength: 256 * KB,
  /** Ended runs kept in memory when no history is recorded. */
  retainedRuns: 100,
  retainedLength: 2 * MB,
  logEvents: 2_048,
  logLength: 512 * KB,
} as const;

export const boundsOf = ({ space }: { readonly space: SpaceId }): typeof SPACE_BOUNDS | undefined =>
  space === MAIN_SPACE ? undefined : SPACE_BOUNDS;

const DETAILS = {
  pins: `Your space is full: ${SPACE_BOUNDS.pins} pinned runs. Unpin some.`,
  triggers: `Your space is full: ${SPACE_BOUNDS.triggers} triggers. Delete some.`,
  secrets: `Your space is full: ${SPACE_BOUNDS.secrets} secrets. Delete some.`,
  'api-keys': `Your space is full: ${SPACE_BOUNDS.apiKeys} API keys. Delete some.`,
  body:
    `A request in a space may have at most ${SPACE_BOUNDS.bodyBytes / KB} KB. PUT large ` +
    'values into keys, and name those in "references".',
};

export const boundReached = (limit: keyof typeof DETAILS): Failure => ({
  type: 'space-full',
  limit,
  detail: DETAILS[limit],
});
