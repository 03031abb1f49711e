/**
 * Adds the fields that make storage validate a commit (docs/internals/commits.md#validation).
 */
import {
  commitIdOf,
  type Dependencies,
  type Key,
  levelTraits,
  type Session,
} from '@stormglass/core';
import { OWN_RECORD_PREFIX } from '../../idempotency/request-identity.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { WriteCondition } from '../../protocol/to-storage.ts';
import type { IdempotentResult } from '../../protocol/values/request-identity.ts';

type Commit = MessageOf<'storage.commit'>;

/**
 * Puts a condition on each validated write, and lists the keys that were only read. Below `serializable`,
 * the run's other writes keep the conditions that they have.
 */
export function withValidation(
  commit: Commit,
  { level, writes }: Session,
  seen: Dependencies,
  holder: Pick<WriteCondition, 'validatedBy' | 'isFinal' | 'keepsLocks'>,
): Commit {
  const conditions = new Map<Key, WriteCondition>(commit.conditions);
  const reads = new Map(seen);
  for (const key of writes.keys()) {
    if (reads.delete(key) || levelTraits[level].validatesAll)
      conditions.set(key, { ...holder, ifVersion: seen.get(key) });
  }
  return { ...commit, conditions, ...(reads.size > 0 && { reads }) };
}

/**
 * Creates an idempotency record for a commit whose request has no idempotency key. Without it, a commit that
 * is resent after a failover would fail validation against its own writes, and the run would take effect
 * twice. Only the coordinator reads the record, so it contains no results.
 */
export const ownRecordOf = (commit: Commit, { level }: Session): IdempotentResult => ({
  identity: { key: `${OWN_RECORD_PREFIX}${commitIdOf(commit)}`, digests: new Map() },
  answer: {
    invocation: commit.invocation,
    consistency: level,
    attempts: commit.attempt,
    durationUs: 0,
    results: new Map(),
    sessionToken: '',
  },
});
