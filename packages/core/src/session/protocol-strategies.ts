/**
 * Every decision of the consistency protocols as a replaceable pure function. Roles take their decisions
 * from here, so the simulator can plant a published defect by replacing one function. Defect numbers refer
 * to docs/internals/protocol.md#published-defects.
 */
import {
  attemptIdOf,
  type EncodedValue,
  type InvocationId,
  type Key,
  type NodeId,
} from '../base/ids.ts';
import type { Dependencies } from '../clock/dependencies.ts';
import type { VectorClock } from '../clock/vector-clock.ts';
import { dependencySetsOf } from '../lattice/capsule-view.ts';
import type { Capsule, CapsuleOrAbsent, RegisterWrite } from '../lattice/capsule.ts';
import { lacksBase } from '../lattice/delta.ts';
import { joinCapsules, type LatticeMismatch } from '../lattice/join-capsules.ts';
import { registerWrite, type RegisterWriteInput } from '../lattice/write-register.ts';
import { decideRead } from './decide-read.ts';
import { withoutWritesSince } from './drop-writes.ts';
import { type MergedSessions, mergeSessions } from './merge-sessions.ts';
import type { ReadDecision, ReadInput } from './read-decision.ts';
import { type ReadToRecord, recordRead, recordWrite, type WriteToRecord } from './session-steps.ts';
import type { Session } from './session.ts';
import { isSettled } from './settled-hit.ts';
import { valueFor } from './value-for.ts';

export interface ProtocolStrategies {
  /** The next step of a read (defects 1 to 4, 6, 9 and 10). */
  readonly decideRead: (input: ReadInput) => ReadDecision;
  /** Adds a read to the session's reads, requirements and causal context (defects 5, 12 and 15). */
  readonly recordRead: (session: Session, read: ReadToRecord) => Session;
  /**
   * Whether a causal read of this version, given the key's stable clock, puts no constraint on later reads or
   * writes.
   */
  readonly isSettled: (capsule: CapsuleOrAbsent, stable: VectorClock | undefined) => boolean;
  /** Adds a write to the session (defect 10). */
  readonly recordWrite: (session: Session, write: WriteToRecord) => Session;
  /** Joins sessions at a fan-in, at several sinks, and after overlapping requests (defects 7 and 11). */
  readonly mergeSessions: (sessions: readonly Session[], isOneCall?: boolean) => MergedSessions;
  /** The session with which an attempt continues after a failed call. */
  readonly withoutWritesSince: (before: Session, after: Session) => Session;
  /** The session that a trigger carries. Its read requirements must be transitively closed. */
  readonly sessionOfTrigger: (session: Session) => Session;
  /** The id under which a cache keeps an attempt's pins and writer slots (defect 13). */
  readonly attemptId: (attempt: AttemptName) => string;
  /** The version that a cache serves as an attempt's pin, given its pinned and live copies (defect 14). */
  readonly pinnedVersion: <Found>(
    pinned: Found | undefined,
    live: Found | undefined,
  ) => Found | undefined;
  /** The dependencies that a causal cut must cover before it admits this version. */
  readonly requirementsOf: (capsule: Capsule) => readonly Dependencies[];
  /** The dot, context and dependencies of a put or delete. */
  readonly registerWrite: (input: RegisterWriteInput) => RegisterWrite;
  /** Whether a cache must fetch the whole value instead of joining this delta [LAT13]. */
  readonly lacksBase: (held: CapsuleOrAbsent | undefined, incoming: Capsule) => boolean;
  /** The join that roles apply to versions of a key. */
  readonly joinCapsules: (a: Capsule, b: Capsule) => Capsule | LatticeMismatch;
  /** The value that a function receives from the capsule served (T8). */
  readonly valueFor: (
    session: Pick<Session, 'writes'>,
    key: Key,
    found: CapsuleOrAbsent,
  ) => EncodedValue | undefined;
  /** Whether the trigger from this upstream node is a duplicate (X4). */
  readonly isRepeatedTrigger: (arrived: ReadonlyMap<NodeId, unknown>, from: NodeId) => boolean;
}

export interface AttemptName {
  readonly invocation: InvocationId;
  readonly attempt: number;
}

export const correctedProtocol: ProtocolStrategies = {
  decideRead,
  recordRead,
  isSettled,
  recordWrite,
  mergeSessions,
  withoutWritesSince,
  sessionOfTrigger: (session) => session,
  attemptId: attemptIdOf,
  pinnedVersion: (pinned) => pinned,
  requirementsOf: dependencySetsOf,
  registerWrite,
  lacksBase,
  joinCapsules,
  valueFor,
  isRepeatedTrigger: (arrived, from) => arrived.has(from),
};
