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
import type { CloudRequest } from '../../ports/function-host.ts';
import type { Call } from '../attempt/local-attempt.ts';

/** The repeated reads that the first attempt makes before it asks. */
const FIRST_REREADS = 2;
/** Each attempt asks later than the one before, so a loop of fixed length over a busy key eventually ends. */
const GROWTH = 1.5;

/** A call polls once it has read a key again after this many pauses. One such read may be a helper's. */
export const POLLING_ROUNDS = 2;

/** Whether the call is in a loop that only sleeps and reads, and so has no purpose but to see a change. */
export const isWaiting = ({ idle }: Call): boolean => (idle?.rounds ?? 0) >= POLLING_ROUNDS;

export type PollingKind = 'sleep' | 'read' | 'reread' | 'other';

/** Follows the call's requests, and returns whether it has begun to wait with this one. */
export function beginsToWait(call: Call, kind: PollingKind): boolean {
  const { idle } = call;
  if (kind === 'sleep') call.idle = { rounds: idle?.rounds ?? 0, hasSlept: true };
  else if (kind === 'other' && idle !== undefined) call.idle = undefined;
  if (kind !== 'reread' || idle?.hasSlept !== true) return false;
  call.idle = { rounds: idle.rounds + 1, hasSlept: false };
  return call.idle.rounds === POLLING_ROUNDS;
}

/** Whether a read of the key would return what the session has read before. */
export const isReread = ({ reads, writes }: Session, key: Key): boolean =>
  reads.get(key)?.isAhead !== true && reads.has(key) && !writes.has(key);

export function keysReadBy(request: CloudRequest): readonly Key[] {
  if (request.type === 'siblings') return [request.key];
  return request.type === 'get' ? request.keys : [];
}

export type QueryRequest = Extract<CloudRequest, { type: 'query' | 'count' | 'list' }>;

export const isQuery = (request: CloudRequest): request is QueryRequest =>
  request.type === 'list' || request.type === 'query' || request.type === 'count';

/** The reads and queries of one transaction of a call. */
export type Answered = Pick<Call, 'session' | 'queries'>;

/** Whether the request is a read or a query whose answer the session already has. */
export const isRepeated = ({ session, queries }: Answered, request: CloudRequest): boolean =>
  isQuery(request)
    ? queries?.has(JSON.stringify(request)) === true
    : keysReadBy(request).some((key) => isReread(session, key));

/** The request's part in a loop that polls. */
export function pollingKindOf(call: Call, request: CloudRequest): PollingKind {
  if (request.type === 'sleep') return 'sleep';
  if (isRepeated(call, request)) return 'reread';
  return isQuery(request) || keysReadBy(request).length > 0 ? 'read' : 'other';
}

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
