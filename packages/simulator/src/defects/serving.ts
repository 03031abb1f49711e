/**
 * Words of the read decisions that defects make.
 */
import {
  type CapsuleOrAbsent,
  covers,
  isMismatch,
  joinCapsules,
  type ReadDecision,
  type ReadInput,
  type ReadRule,
  type ReadSource,
  type VectorClock,
  versionOf,
} from '@stormglass/core';

/** Whether a version lacks something of `need` and has nothing beyond it. */
export const isOlder = (held: CapsuleOrAbsent, need: VectorClock): boolean =>
  covers(need, versionOf(held)) && !covers(versionOf(held), need);

export const serve = (
  capsule: CapsuleOrAbsent,
  source: ReadSource,
  rule: ReadRule,
): ReadDecision => ({
  kind: 'serve',
  capsule,
  source,
  rule,
});

/** Reads of attempts at the causal levels, where the session has not written the key itself. */
export const isCausalRead = ({ session, key }: ReadInput): boolean =>
  (session.level === 'causal' || session.level === 'causal-cut') && !session.writes.has(key);

export function joined(a: CapsuleOrAbsent, b: CapsuleOrAbsent | undefined): CapsuleOrAbsent {
  if (a === 'absent' || b === undefined || b === 'absent') return a === 'absent' ? (b ?? a) : a;
  const join = joinCapsules(a, b);
  return isMismatch(join) ? a : join;
}
