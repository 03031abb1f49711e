/**
 * One question to a cache while it is answered, and each read of it.
 */
import { toVersionVector } from '@stormglass/contract';
import {
  type CacheId,
  type CapsuleOrAbsent,
  type Dependencies,
  type Key,
  type ReadDecision,
  type Session,
  type StorageId,
  type VectorClock,
  versionOf,
  writableSession,
} from '@stormglass/core';
import type { MessageOf } from '../protocol/role-message.ts';
import { ACCESSES_TRACED_MAX } from '../limits.ts';
import type { Cancel } from '../ports/timers.ts';
import type { SpeculativeVersion } from './speculative-writes.ts';

export type Served = Extract<ReadDecision, { kind: 'serve' }>;
export type Decision<Kind extends ReadDecision['kind']> = Extract<ReadDecision, { kind: Kind }>;

/** One `cache.get` or `cache.pin` in progress. */
export interface ReadRequest {
  readonly message: MessageOf<'cache.get' | 'cache.pin'>;
  readonly found: (CapsuleOrAbsent | undefined)[];
  readonly reads: readonly Read[];
  /** Whether each read waits for the one before it. */
  readonly isInOrder: boolean;
  /** How many reads have begun; counted only when `isInOrder`. */
  begun: number;
  isReading: boolean;
  session: Session;
  /** Whether `session` is a private copy, which reads may change in place. */
  hasOwnSession: boolean;
  waitingFor: number;
  /** Size of the values fetched from storage so far. */
  fetchedBytes: number;
  /** Large dependency sets that this request has already added to its session. */
  recordedSets: Set<Dependencies> | undefined;
  isAnswered: boolean;
}

/** One key of a request. */
export interface Read {
  readonly request: ReadRequest;
  readonly index: number;
  readonly key: Key;
  readonly startedUs: number;
  upstream: CapsuleOrAbsent | 'unreachable' | undefined;
  upstreamFrom: CacheId | undefined;
  /** The versions that upstream caches returned, not joined. */
  readonly older: CapsuleOrAbsent[];
  /** The reply of each upstream cache; `undefined` if it had no copy. */
  upstreamAnswers: Map<CacheId, CapsuleOrAbsent | 'unreachable' | undefined> | undefined;
  storeAsked: boolean;
  /** The storage node that replied; `arrival` is the number that it gave the request. */
  storage: StorageId | undefined;
  arrival: number | undefined;
  /** The live copy before anything was fetched for this read. */
  localBefore: CapsuleOrAbsent | undefined;
  /** The clock that the decision found locally before any fetch. */
  clockBefore: VectorClock | undefined;
  /** The uncommitted version that this read may be served. */
  speculative: SpeculativeVersion | undefined;
  /** Whether storage or another cache was asked at least once. */
  hasFetched: boolean;
  cancel: Cancel | undefined;
}

/** Whether the read emits events. Only the first reads of a very large request do. */
export const isTraced = ({ request, index }: Read): boolean =>
  request.message.trace && index < ACCESSES_TRACED_MAX;

/**
 * Copies the session once per request instead of once per key. Only for the standard `recordRead`: a
 * replacement strategy may rely on its input staying unchanged.
 */
export function ensureOwnSession(request: ReadRequest): void {
  if (request.hasOwnSession || request.reads.length < 2) return;
  request.session = writableSession(request.session);
  request.hasOwnSession = true;
}

export const outcomeOf = (read: Read, decision: Served): 'hit' | 'miss' | 'upstream' => {
  if (decision.source === 'upstream') return 'upstream';
  if (decision.source === 'store') return 'miss';
  return decision.source === 'local' && read.hasFetched ? 'miss' : 'hit';
};

export const versionVectorOf = (capsule: CapsuleOrAbsent): Readonly<Record<string, number>> =>
  capsule === 'absent' ? {} : toVersionVector(versionOf(capsule));
