/**
 * Converts a simulation's history into the record that the independent checkers read.
 */
import {
  EMPTY_HISTORY,
  type FunctionSession,
  type Invocation,
  type KeyState,
  type Operation,
  type RecordedHistory,
  type RestingPlace,
  type Session,
  type Status,
  type Successor,
  type WriteOperation as RecordedWrite,
} from '@stormglass/checker';
import {
  type CapsuleOrAbsent,
  type Key,
  type RegisterCapsule,
  valueOf,
  versionOf,
} from '@stormglass/core';
import type {
  CallSite,
  AttemptEntry,
  FlushEntry,
  SimHistory,
  WriteResultEntry,
} from '../history/history.ts';
import { expiryIn } from '../history/expiry-in.ts';
import { type Scenario, dagEdges, nodeAndAncestors } from '../schedule/scenario.ts';
import { ClientWrites } from './client-writes.ts';
import { decidingWrite, OwnWrites } from './own-writes.ts';
import { RecordedDeletes, withoutAbsorbed } from './recorded-deletes.ts';
import { abandonedAttempts, invocationsOf, refusedAttempts } from './recorded-invocations.ts';
import { RecordedWrites } from './recorded-writes.ts';
import { ReturnedValues, sessionName, type OpenRead } from './returned-values.ts';
import { nameIn, startsIn, type StartHistory } from './starts-in-history.ts';

export function recordedHistory(history: SimHistory, scenario: Scenario): RecordedHistory {
  const dots = new Set<string>();
  const invocations = invocationsOf(history, scenario);
  const whole = { history, scenario, invocations, dots, answered: new ClientWrites(history) };
  const starts = startsIn(history).map((start, index, all) =>
    recordStart(start, { ...whole, before: all[index - 1]?.start }),
  );
  const clients = starts.flatMap(({ clientWrites }) => clientWrites);
  return {
    ...EMPTY_HISTORY,
    isComplete: true,
    successors: starts.flatMap(({ successors }) => successors),
    invocations,
    sessions: [
      ...starts.flatMap(({ sessions }) => sessions),
      { kind: 'client', id: 'client', level: 'lww', isContinued: false, operations: clients },
    ],
    atRest: starts.flatMap(({ atRest }) => atRest),
    leftovers: history
      .filter((entry) => entry.kind === 'leftover')
      .map(({ worker: place, pinned: pins, calls }) => ({
        place,
        counts: new Map(Object.entries({ pins, calls })),
      })),
  };
}

interface RecordedStart {
  readonly successors: readonly Successor[];
  readonly sessions: readonly Session[];
  readonly clientWrites: readonly RecordedWrite[];
  readonly atRest: readonly RestingPlace[];
}

interface StartContext {
  readonly history: SimHistory;
  readonly scenario: Scenario;
  readonly invocations: readonly Invocation[];
  /** The dots of all writes so far. */
  readonly dots: Set<string>;
  readonly answered: ClientWrites;
  /** The start before this one. */
  readonly before: number | undefined;
}

function recordStart(
  { start, found, entries }: StartHistory,
  { history, scenario, invocations, dots, answered, before }: StartContext,
): RecordedStart {
  const deletes = new RecordedDeletes(refusedAttempts(entries, invocations));
  const own = new OwnWrites(history, scenario);
  const names = new Map<WriteResultEntry, string>();
  const writes = new RecordedWrites(start, dots, deletes, answered);
  const returned = new ReturnedValues(scenario, writes.nameOf);
  const sessions = new Map<string, OpenSession>();
  const clientWrites = new Map<string, RecordedWrite>();
  const places = new Map<string, KeyState[]>();
  const foundWrites = Array.from(found, ([key, capsule]) => ({
    key,
    found: capsule === 'absent' ? [] : writes.find(key, capsule),
  }));
  const show = (key: Key, capsule: CapsuleOrAbsent, reader?: string): Shown =>
    shown(capsule, (register) =>
      deletes.standing(key, register, (write) => writes.nameOf(write, key), reader),
    );
  for (const entry of entries) {
    switch (entry.kind) {
      case 'get-result': {
        const { id, operations } = sessionAt(sessions, entry);
        const { atUs, key, capsule, isTogether, isValidated } = entry;
        const reader = `${entry.invocation}.${entry.attempt}`;
        const { values, state, version, isPick } = show(key, capsule, reader);
        const read: OpenRead = {
          kind: 'read',
          atUs,
          key,
          isTogether,
          isValidated,
          values,
          state,
          version,
          isPick,
        };
        if (values !== undefined && hidesNothing(own.before(entry, key), values, names))
          read.isBesideOwnDelete = false;
        operations.push(read);
        returned.onAnswer(id, read);
        returned.noteNames(capsule);
        break;
      }
      case 'read-beneath': {
        const { atUs, key, version } = entry;
        sessionAt(sessions, entry).operations.push({
          kind: 'read',
          atUs,
          key,
          version,
          isPick: false,
        });
        break;
      }
      case 'called':
        returned.onCalled(entry);
        break;
      case 'queried':
        returned.onQueried(entry);
        break;
      case 'seen':
        for (const [place, read] of returned.onSeen(entry)) {
          sessionAt(sessions, place).operations.push(read);
        }
        break;
      case 'write-result': {
        const { id, operations } = sessionAt(sessions, entry);
        const write = writes.recordWrite(entry, `${id}[${operations.length}]`);
        const isValidated = entry.write.type === 'put' && entry.write.isValidated === true;
        operations.push(isValidated ? { ...write, isValidated } : write);
        own.note(entry);
        names.set(entry, write.value);
        returned.noteNames(entry.capsule);
        break;
      }
      case 'flush':
        noteFlush(sessions, scenario, history, entry);
        break;
      case 'sent':
        for (const write of writes.sent(entry)) clientWrites.set(write.value, write);
        break;
      case 'held': {
        const capsule = expiryIn(entry.capsule);
        for (const write of capsule ? writes.sent({ key: entry.key, capsule }) : [])
          clientWrites.set(write.value, write);
        deletes.noteRest(entry.key, entry.capsule);
        const held = places.get(entry.place);
        const copy = { key: nameIn(start, entry.key), ...show(entry.key, entry.capsule) };
        if (held === undefined) places.set(entry.place, [copy]);
        else held.push(copy);
        break;
      }
      default:
        break;
    }
  }
  const absorbed = deletes.absorbed(discardedWrites([...sessions.values()], invocations));
  const undelivered = returned.undelivered();
  const named = <One extends Operation>(operation: One): One => inStart(start, operation);
  return {
    successors: foundWrites.map(({ key, found: written }) => ({
      key: nameIn(start, key),
      of: nameIn(before ?? start, key),
      found: written.map(named),
    })),
    sessions: withoutAbsorbed([...sessions.values()], absorbed).map((session) => {
      const whole = withoutReads(session, undelivered);
      return before === undefined ? whole : { ...whole, operations: whole.operations.map(named) };
    }),
    clientWrites: Array.from(clientWrites.values(), named),
    atRest: Array.from(places, ([place, held]) => ({ place, held })),
  };
}

/**
 * Whether the session's deletes hide no value from a read that shows these writes of a register: it has
 * merged into the key since, or its delete of a merged value has given way to a later one.
 */
function hidesNothing(
  own: readonly WriteResultEntry[],
  values: readonly string[],
  names: ReadonlyMap<WriteResultEntry, string>,
): boolean {
  const deciding = decidingWrite(own);
  if (deciding === undefined || deciding.capsule.kind === 'register') return false;
  return !values.includes(names.get(deciding) ?? '');
}

/** The names of the writes of abandoned attempts, except those that were flushed. */
function discardedWrites(
  sessions: readonly FunctionSession[],
  invocations: readonly Invocation[],
): ReadonlySet<string> {
  const abandoned = abandonedAttempts(invocations);
  return new Set(
    sessions
      .filter(({ invocation, attempt }) => abandoned.has(`${invocation}.${attempt}`))
      .flatMap(({ operations }) => operations)
      .flatMap((one) => (one.kind === 'write' && one.status === undefined ? [one.value] : [])),
  );
}

/** Renames the operation's keys for this cluster start. */
function inStart<One extends Operation>(start: number, operation: One): One {
  const key = nameIn(start, operation.key);
  if (key === operation.key) return operation;
  if (operation.kind === 'read' || operation.dependencies === undefined) {
    return { ...operation, key };
  }
  const dependencies = new Map(
    Array.from(operation.dependencies, ([other, version]) => [nameIn(start, other), version]),
  );
  return { ...operation, key, dependencies };
}

interface OpenSession extends FunctionSession {
  readonly operations: Operation[];
}

const withoutReads = (session: FunctionSession, reads: ReadonlySet<Operation>): FunctionSession =>
  session.operations.some((operation) => reads.has(operation))
    ? { ...session, operations: session.operations.filter((operation) => !reads.has(operation)) }
    : session;

function sessionAt(sessions: Map<string, OpenSession>, entry: CallSite): OpenSession {
  const id = sessionName(entry);
  const known = sessions.get(id);
  if (known !== undefined) return known;
  const { invocation, attempt, node } = entry;
  const session: OpenSession = {
    kind: 'function',
    id,
    invocation,
    attempt,
    node,
    operations: [],
  };
  sessions.set(id, session);
  return session;
}

type Shown = Pick<KeyState, 'values' | 'state' | 'version' | 'isPick'>;

/** A register shows its siblings and tombstones; a merged value shows its numeric state, if any. */
function shown(
  capsule: CapsuleOrAbsent,
  standing: (capsule: RegisterCapsule) => readonly string[],
): Shown {
  if (capsule === 'absent') return { values: [], version: new Map(), isPick: false };
  const version = versionOf(capsule);
  if (capsule.kind === 'register') return { values: standing(capsule), version, isPick: false };
  const state = Number(valueOf(capsule) ?? 0);
  return Number.isFinite(state) ? { state, version, isPick: false } : { version, isPick: false };
}

/** Writes before a flush may be visible once it is requested, and must be once it is done. */
function noteFlush(
  sessions: ReadonlyMap<string, OpenSession>,
  scenario: Scenario,
  history: SimHistory,
  { invocation, attempt, node, isDone }: FlushEntry,
): void {
  const start = history.find(
    (entry): entry is AttemptEntry => entry.kind === 'attempt' && entry.invocation === invocation,
  );
  const before = nodeAndAncestors(node, dagEdges(scenario, start?.dag));
  for (const session of sessions.values()) {
    if (session.invocation !== invocation || session.attempt !== attempt) continue;
    if (!before.has(session.node)) continue;
    for (const [index, operation] of session.operations.entries()) {
      if (operation.kind === 'read' || operation.status === 'ok') continue;
      const status: Status = isDone ? 'ok' : 'unknown';
      session.operations[index] = { ...operation, status };
    }
  }
}
