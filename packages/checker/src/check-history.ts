/**
 * Checks every guarantee of a recorded history, by the level of each invocation. It uses only the
 * record and the definitions, never the code under test.
 */
import { checkCacheCut } from './check-cache-cut.ts';
import { checkConvergence, checkLeftovers } from './check-convergence.ts';
import { checkDependencies } from './check-dependencies.ts';
import { checkAnswers, checkCommits, checkCounters } from './check-effects.ts';
import { checkOwnWrites } from './check-own-writes.ts';
import { checkReadCut } from './check-read-cut.ts';
import { checkRepeatableRead } from './check-repeatable-read.ts';
import { checkReturnedValues } from './check-returned-values.ts';
import { checkSerializable } from './check-serializable.ts';
import { checkSessionCausality } from './check-session-causality.ts';
import { checkSiblings } from './check-siblings.ts';
import { checkStamps } from './check-stamps.ts';
import { checkWellFormed, cycleViolation } from './check-well-formed.ts';
import { evidenceOf } from './evidence.ts';
import type { Level, RecordedHistory } from './history.ts';
import { type ShowVersion, versionText } from './requirement.ts';
import type { Violation } from './violation.ts';

export interface CheckOptions {
  /** Judge every session as if it had been promised this level. */
  readonly as?: Level | undefined;
  /**
   * For stores that pin reads: causal-cut must also return one version per key, and a cut along every
   * path of attempts that do not commit.
   */
  readonly isCutPinned?: boolean | undefined;
  /** Writes a version in a sentence, for a system that has a notation of its own. */
  readonly showVersion?: ShowVersion | undefined;
}

/** Returns all violations. A history with a cycle is only checked for well-formedness. */
export function checkHistory(
  history: RecordedHistory,
  { as, isCutPinned = false, showVersion = versionText }: CheckOptions = {},
): readonly Violation[] {
  const evidence = evidenceOf(history, as);
  const { indexed } = evidence;
  const found: Violation[] = [...checkWellFormed(indexed)];
  if ('cycle' in evidence) return [...found, cycleViolation(evidence.cycle)];
  for (const attempt of indexed.attempts) {
    found.push(...checkOwnWrites(indexed, evidence.replacement, attempt));
    found.push(...checkStamps(indexed, attempt));
    const isCut = attempt.level === 'causal-cut' || attempt.level === 'serializable';
    if (attempt.level === 'repeatable-read' || (isCut && isCutPinned)) {
      found.push(...checkRepeatableRead(indexed, attempt));
    }
    if (isCut && (attempt.status === 'committed' || isCutPinned)) {
      found.push(...checkReadCut(evidence, attempt, showVersion));
    }
  }
  found.push(
    ...checkReturnedValues(indexed),
    ...checkSiblings(evidence),
    ...checkSerializable(evidence),
  );
  found.push(...checkSessionCausality(evidence), ...checkDependencies(evidence, showVersion));
  for (const invocation of history.invocations) {
    found.push(...checkAnswers(invocation, history.isComplete), ...checkCommits(invocation));
  }
  found.push(...checkCounters(indexed), ...checkConvergence(evidence, showVersion));
  for (const snapshot of history.caches) found.push(...checkCacheCut(snapshot, showVersion));
  for (const leftovers of history.leftovers) found.push(...checkLeftovers(leftovers));
  return found;
}
