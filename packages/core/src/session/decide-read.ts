/**
 * The one decision of a read (protocols.md decision 8): what the cache does next, and by which
 * rule. A cache asks, does what it is told, and asks again with what a fetch brought, until the
 * answer is `serve` or `restart`.
 */
import { assertNever } from '../assert.ts';
import { covers, EMPTY_CLOCK, joinClocks } from '../clock/vector-clock.ts';
import type { Key } from '../ids.ts';
import { versionOf } from '../lattice/capsule-view.ts';
import type { Capsule } from '../lattice/capsule.ts';
import { isMismatch, joinCapsules } from '../lattice/join-capsules.ts';
import { ordersAcrossKeys } from './consistency-level.ts';
import { decideCausalCut } from './decide-causal-cut.ts';
import { decideCausal } from './decide-causal.ts';
import { decideRepeatableRead } from './decide-repeatable-read.ts';
import { decideWithoutSession } from './decide-without-session.ts';
import type { ReadDecision, ReadInput } from './read-decision.ts';
import { requiredVersionOf } from './session-steps.ts';
import type { Session } from './session.ts';

/**
 * A session's own write comes first: what it put or deleted is served without looking further,
 * unless it knows of more than that write has replaced. That is read as the level says, as is the
 * rest of what it merged into: as if it had written nothing, and its own share is joined to what is
 * served.
 */
export function decideRead(question: ReadInput): ReadDecision {
  const { key, session } = question;
  const own = session.writes.get(key);
  if (own === undefined) return decideByLevel(question);
  if (own.kind === 'register' && coversKnown(session, key, own)) return serveOwn(own);
  const decision = decideByLevel(question);
  if (decision.kind !== 'serve') return decision;
  const joined = decision.capsule === 'absent' ? own : joinCapsules(decision.capsule, own);
  // Others have made something else of the key, and the session sees nothing of that. The commit reports
  // the mismatch, unless the session deletes what it wrote.
  if (isMismatch(joined)) return serveOwn(own);
  return { ...decision, capsule: joined, read: decision.capsule };
}

const serveOwn = (own: Capsule): ReadDecision => ({
  kind: 'serve',
  source: 'own-write',
  capsule: own,
  rule: 'session/own-write',
  found: versionOf(own),
});

/** Whether a put replaced all that the level makes the session respect of its key. */
function coversKnown(session: Session, key: Key, own: Capsule): boolean {
  if (!ordersAcrossKeys(session.level)) return true;
  const known = joinClocks(
    requiredVersionOf(session, key),
    session.causalContext.get(key) ?? EMPTY_CLOCK,
  );
  return covers(versionOf(own), known);
}

function decideByLevel(question: ReadInput): ReadDecision {
  const { level } = question.session;
  switch (level) {
    case 'lww':
    case 'single-key-causal':
    case 'multi-key-causal':
      return decideWithoutSession(question, level);
    case 'repeatable-read':
      return decideRepeatableRead(question);
    case 'causal':
      return decideCausal(question);
    case 'causal-cut':
      return decideCausalCut(question);
    default:
      return assertNever(level, 'unknown level');
  }
}
