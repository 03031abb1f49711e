/**
 * Notices a call at `serializable` that polls. Its reads repeat within an attempt, so it would wait forever,
 * and the scheduler has to restart it when the key changes (docs/internals/commits.md#read-only-runs).
 */
import {
  type Dependencies,
  type Key,
  rangeVersionsOf,
  type Session,
  type VectorClock,
} from '@stormglass/core';
import { REREAD_CHECK_MS } from '../../limits.ts';
import type { Call } from '../attempt/local-attempt.ts';

/** The repeated reads that the first attempt makes before it asks. */
const FIRST_REREADS = 2;
/** Each attempt asks later than the one before, so a loop of fixed length over a busy key eventually ends. */
const GROWTH = 1.5;

/** Whether a read of the key would return what the session has read before. */
export const isReread = ({ reads, writes }: Session, key: Key): boolean =>
  reads.get(key)?.isAhead !== true && reads.has(key) && !writes.has(key);

/**
 * Counts a repeated read, and returns the versions to check with storage if it is time to do so.
 * @param keys absent for a query, whose rows and range may both repeat
 */
export function rereadVersions(
  call: Call,
  keys: readonly Key[] | undefined,
  nowUs: number,
): Dependencies | undefined {
  const { session, local } = call;
  const rereads = (call.rereads ??= { count: 0, askedUs: nowUs, keys: new Set() });
  rereads.count += 1;
  for (const key of keys ?? []) rereads.keys.add(key);
  const isDue = rereads.count >= FIRST_REREADS * GROWTH ** (local.attempt - 1);
  if (!isDue || nowUs - rereads.askedUs < REREAD_CHECK_MS * 1_000) return undefined;
  const versions = new Map<Key, VectorClock>(keys === undefined ? rangeVersionsOf(session) : []);
  for (const key of rereads.keys) {
    const read = session.reads.get(key);
    if (read !== undefined && isReread(session, key)) versions.set(key, read.version);
  }
  rereads.askedUs = nowUs;
  rereads.keys.clear();
  return versions;
}
