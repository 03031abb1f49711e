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
import { ACCESSES_TOLD_MAX } from '../limits.ts';
import type { Cancel } from '../ports/timers.ts';
import type { EarlyVersion } from './early-writes.ts';

export type Served = Extract<ReadDecision, { kind: 'serve' }>;
export type Decision<Act extends ReadDecision['kind']> = Extract<ReadDecision, { kind: Act }>;

/** One `cache.get` or `cache.pin` under way. */
export interface Request {
  readonly message: MessageOf<'cache.get' | 'cache.pin'>;
  readonly found: (CapsuleOrAbsent | undefined)[];
  readonly reads: readonly Read[];
  /** Whether each key is read when those before it have been. */
  readonly isInOrder: boolean;
  /** How many of its reads have begun, where they are in order. */
  begun: number;
  isReading: boolean;
  session: Session;
  /** It is a copy that grows with each read until it is answered. */
  hasOwnSession: boolean;
  waitingFor: number;
  /** Of the values that storage has sent for it so far. */
  fetchedBytes: number;
  /** Large sets of dependencies that its reads have added to its session. */
  recordedSets: Set<Dependencies> | undefined;
  isAnswered: boolean;
}

/** One key of a request. */
export interface Read {
  readonly request: Request;
  readonly index: number;
  readonly key: Key;
  readonly startedUs: number;
  upstream: CapsuleOrAbsent | 'unreachable' | undefined;
  upstreamFrom: CacheId | undefined;
  /** The upstream answers one by one. */
  readonly older: CapsuleOrAbsent[];
  /** By cache that was asked; `undefined` where it had no copy. */
  upstreamAnswers: Map<CacheId, CapsuleOrAbsent | 'unreachable' | undefined> | undefined;
  storeAsked: boolean;
  /** The storage node that answered, and the number of the request there. */
  storage: StorageId | undefined;
  arrival: number | undefined;
  /** The live copy before anything was fetched for this read. */
  localBefore: CapsuleOrAbsent | undefined;
  /** What this cache held before it fetched anything for this read. */
  held: VectorClock | undefined;
  /** What it may be served that is not durable yet, and after whom it commits then. */
  early: EarlyVersion | undefined;
  /** Whether it has asked storage or another cache, however often. */
  hasFetched: boolean;
  cancel: Cancel | undefined;
}

/** Of one request of very many keys only the first reads are told. */
export const isTold = ({ request, index }: Read): boolean =>
  request.message.trace && index < ACCESSES_TOLD_MAX;

/**
 * One copy of the session for all keys of the request, before the first is recorded. Not where
 * another protocol records: it may keep what it was given as it was.
 */
export function growOwnSession(request: Request): void {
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
