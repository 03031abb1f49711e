/**
 * Defects in what a session records and passes on. Rows are those of
 * docs/internals/protocol.md#published-defects.
 */
import {
  addDependency,
  decideRead,
  mergeSessions,
  type ReadDecision,
  type ReadInput,
  type ReadToRecord,
  recordRead,
  registerWrite,
  type RegisterWrite,
  type RegisterWriteInput,
  type Session,
  versionOf,
} from '@stormglass/core';
import { type Defect, withDecisions } from './defect.ts';

/** Records only which caches must release pins, and forgets the read itself. */
export const recordParticipantsOnly = (session: Session, read: ReadToRecord): Session => ({
  ...session,
  participants: recordRead(session, read).participants,
});

/** Row 7: a first read is checked against requirements, but not against earlier reads. */
const forwardOnly = (input: ReadInput): ReadDecision => {
  const { session, key } = input;
  const isFirst = session.level === 'causal-cut' && !session.reads.has(key);
  const judged: Session = isFirst ? { ...session, level: 'causal' } : session;
  return decideRead({ ...input, session: judged });
};

/** Row 12: being absent is not a version. */
const absentNotRecorded = (session: Session, read: ReadToRecord): Session =>
  read.capsule === 'absent' ? recordParticipantsOnly(session, read) : recordRead(session, read);

/** Row 15: a version's dependencies are passed on without the version itself. */
const withoutItself = (session: Session, read: ReadToRecord): Session => ({
  ...recordRead(session, read),
  reads: session.reads,
});

/** Adds the version read to the causal context, without its dependencies. */
const recordDirectDependency = (session: Session, read: ReadToRecord): Session => ({
  ...recordRead(session, read),
  causalContext: addDependency(session.causalContext, read.key, versionOf(read.capsule)),
});

const withoutInherited = (input: RegisterWriteInput): RegisterWrite => {
  const { context } = registerWrite(input);
  const seenClock = context;
  return registerWrite({ ...input, seen: undefined, seenClock });
};

export const sessionDefects: readonly Defect[] = [
  {
    name: 'no-record',
    source: 'published defects, row 5',
    what: 'a read leaves nothing in the session',
    level: 'repeatable-read',
    plant: withDecisions({ recordRead: recordParticipantsOnly }),
  },
  {
    name: 'forward-checks-only',
    source: 'published defects, row 7',
    what: 'a read is not checked against earlier reads',
    level: 'causal-cut',
    plant: withDecisions({ decideRead: forwardOnly }),
  },
  {
    name: 'no-fan-in-test',
    source: 'published defects, row 11',
    what: 'branches that read a key in two versions are joined',
    level: 'repeatable-read',
    plant: withDecisions({
      mergeSessions: (...given) => ({ ...mergeSessions(...given), conflicts: [] }),
    }),
  },
  {
    name: 'absent-not-recorded',
    source: 'published defects, row 12',
    what: 'reading an absent key leaves nothing in the session',
    level: 'repeatable-read',
    plant: withDecisions({ recordRead: absentNotRecorded }),
  },
  {
    name: 'pins-by-client',
    source: 'published defects, row 13',
    what: 'pins of all invocations of one client are the same',
    level: 'repeatable-read',
    plant: withDecisions({ attemptId: () => 'the client' }),
  },
  {
    name: 'closure-without-itself',
    source: 'published defects, row 15',
    what: 'the dependencies of a version are handed on without the version',
    level: 'causal',
    plant: withDecisions({ recordRead: withoutItself }),
  },
  {
    name: 'dropped-inheritance',
    source: 'T14',
    what: 'a version does not take over the dependencies of the one that it replaces',
    level: 'causal',
    isRare: true,
    plant: withDecisions({ recordRead: recordDirectDependency, registerWrite: withoutInherited }),
  },
  {
    name: 'forgotten-commit-dependency',
    source: 'ADR 14',
    what: 'a reader of a write that is not durable yet commits without waiting for it',
    level: 'causal',
    plant: withDecisions({
      sessionOfTrigger: (session) => ({ ...session, commitsAfter: undefined }),
    }),
  },
  {
    name: 'nearest-only-triggers',
    source: 'T21',
    what: 'a trigger carries direct dependencies and not what those depend on',
    level: 'causal',
    isRare: true,
    plant: withDecisions({ recordRead: recordDirectDependency }),
  },
  {
    name: 'settled-too-early',
    source: 'CACHE46',
    what: 'a version counts as settled before it and its dependencies are stable',
    level: 'causal',
    isRare: true,
    plant: withDecisions({ isSettled: () => true }),
  },
  {
    name: 'repeated-triggers',
    source: 'published code',
    what: 'a trigger that comes twice is never recognised',
    level: 'lww',
    plant: withDecisions({ isRepeatedTrigger: () => false }),
  },
];
