/**
 * Joins the sessions of nested calls that ran in parallel, in the same way as a fan-in joins branches.
 */
import type { CallId, ProtocolStrategies, Session } from '@stormglass/core';
import { reasonOf } from '../../protocol/values/restart-reason.ts';
import { type CallOutcome, STOPPED } from '../attempt/call-end.ts';
import type { CallRunner } from '../call-runner.ts';
import type { LocalAttempt } from '../attempt/local-attempt.ts';

interface Joined {
  readonly session: Session;
  /** Present if the sessions conflict. The attempt then restarts, or the run fails. */
  readonly outcome?: CallOutcome;
}

/** @param sessions at least one */
export type Join = (local: LocalAttempt, id: CallId, sessions: readonly Session[]) => Joined;

export const joinWith =
  (strategies: ProtocolStrategies, calls: CallRunner): Join =>
  (local, { node, path }, sessions) => {
    const merged = strategies.mergeSessions([...new Set(sessions)]);
    const { session } = merged;
    const [conflict] = merged.conflicts;
    const [key] = merged.mismatches;
    if (conflict !== undefined) {
      const cause = `Two calls that meet at ${path} read ${conflict} in incompatible versions.`;
      calls.restart(local, node, session, reasonOf(merged, cause));
      return { session, outcome: STOPPED };
    }
    if (key === undefined) return { session };
    const detail = `Two calls that meet at ${path} wrote ${key} as lattices of different kinds.`;
    const failure = { type: 'lattice-mismatch', key, detail, node: path } as const;
    return { session, outcome: { status: 'failed', failure, isCatchable: false } };
  };
