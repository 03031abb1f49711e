/**
 * Distributed session causal consistency, corrected and strict (protocols.md 2.7): the version
 * served covers what this session has read of the key and what anything it has read depends on.
 * Covering is the test, not equality, and one test against both, so neither a newer local copy is
 * refused (T18) nor a newer requirement overlooked (T20).
 */
import { covers, type VectorClock } from '../clock/vector-clock.ts';
import type { CacheId } from '../ids.ts';
import { versionOf } from '../lattice/capsule-view.ts';
import type { CapsuleOrAbsent } from '../lattice/capsule.ts';
import { isMismatch, joinCapsules } from '../lattice/join-capsules.ts';
import type { ReadDecision, ReadInput } from './read-decision.ts';
import { requiredVersionOf } from './session-steps.ts';

type Held = CapsuleOrAbsent | undefined;

export function decideCausal(question: ReadInput): ReadDecision {
  const need = requiredVersionOf(question.session, question.key);
  const decision =
    fromLocal(question, need) ?? fromPin(question, need) ?? fromElsewhere(question, need);
  return withClocks(decision, question, need);
}

/** Completes a decision that was just made, in place: a copy would take longer than deciding did. */
export function withClocks(
  decision: ReadDecision,
  { local }: ReadInput,
  need: VectorClock,
): ReadDecision {
  const clocks: { required?: VectorClock | undefined; found?: VectorClock | undefined } = decision;
  if (need.size > 0) clocks.required = need;
  if (local !== undefined) clocks.found = versionOf(local);
  return decision;
}

/** The live copy. Absent counts only when storage said so, and then only against an empty need. */
function fromLocal(question: ReadInput, need: VectorClock): ReadDecision | undefined {
  const { local, storeAsked } = question;
  if (!isEnough(local, need)) return undefined;
  if (storeAsked) {
    return { kind: 'serve', capsule: local, source: 'store', rule: 'causal/admit' };
  }
  if (need.size === 0) {
    return { kind: 'serve', capsule: local, source: 'local', rule: 'causal/first-local' };
  }
  return { kind: 'serve', capsule: local, source: 'local', rule: 'causal/local-covers' };
}

function fromPin(question: ReadInput, need: VectorClock): ReadDecision | undefined {
  const { pinned, local } = question;
  const capsule = [pinned, joinHeld(pinned, local)].find((held) => isEnough(held, need));
  if (capsule === undefined) return undefined;
  return { kind: 'serve', source: 'pin', capsule, rule: 'causal/pinned' };
}

/** Upstream holders, their answers merged with what is here; then storage; then a new attempt. */
function fromElsewhere(question: ReadInput, need: VectorClock): ReadDecision {
  const { local, pinned, upstream, storeAsked } = question;
  const holders = holdersOf(question);
  if (need.size > 0 && upstream === undefined && holders.length > 0) {
    return { kind: 'fetch-upstream', holders, rule: 'causal/fetch-upstream' };
  }
  const answer = upstream === 'unreachable' ? undefined : upstream;
  const merged = answer === undefined ? undefined : joinHeld(joinHeld(answer, pinned), local);
  if (isEnough(merged, need)) {
    return { kind: 'serve', source: 'upstream', capsule: merged, rule: 'causal/fetch-upstream' };
  }
  if (!storeAsked || local === undefined) {
    return { kind: 'fetch-store', rule: 'causal/admit' };
  }
  return { kind: 'restart', rule: 'causal/unmet' };
}

/** Whether a version is here and covers what this session needs of its key. */
export function isEnough(held: Held, need: VectorClock): held is CapsuleOrAbsent {
  return held !== undefined && covers(versionOf(held), need);
}

function holdersOf({ key, session, self }: ReadInput): readonly CacheId[] {
  const holders = new Set([
    ...(session.reads.get(key)?.holders ?? []),
    ...(session.readRequirements.get(key)?.holders ?? []),
  ]);
  holders.delete(self);
  return [...holders].toSorted();
}

/** The join of what two places hold; the first when the kinds differ. */
export function joinHeld(a: Held, b: Held): Held {
  if (a === undefined || a === 'absent') return b ?? a;
  if (b === undefined || b === 'absent') return a;
  const joined = joinCapsules(a, b);
  return isMismatch(joined) ? a : joined;
}
