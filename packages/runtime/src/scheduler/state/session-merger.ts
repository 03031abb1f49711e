/**
 * Merges an attempt's large sessions over several event-loop turns. Each session is merged on arrival and
 * then dropped, so that the sessions of many sinks do not pile up.
 *
 * Keys are merged independently, so merging a few keys at a time gives the same result as merging them all
 * together.
 */
import {
  addDependency,
  crossedKeyOf,
  emptySession,
  type Key,
  type MergedSessions,
  NO_DEPENDENCIES,
  type ProtocolStrategies,
  reportsAllReads,
  type Session,
  sessionAtEnd,
  type VectorClock,
} from '@stormglass/core';
import { KEYS_PER_TURN_MAX, WRITES_PER_TURN_MAX } from '../../limits.ts';
import type { Pieces } from '../../turns/pieces.ts';

const FIELDS = [
  'reads',
  'readRequirements',
  'writes',
  'causalContext',
  'inheritedContext',
] as const;
type Field = (typeof FIELDS)[number];

type ValueOf<Entries> = Entries extends ReadonlyMap<Key, infer Value> ? Value : never;
type Maps = { readonly [Name in Field]: Map<Key, ValueOf<Session[Name]>> };
type Steps<Result = void> = Generator<undefined, Result>;

/** The fixed overhead of merging one part, as a fraction of an event-loop turn's budget. */
const PART_TURNS = 1 / 200;

const perTurnOf = (field: Field): number =>
  field === 'writes' ? WRITES_PER_TURN_MAX : KEYS_PER_TURN_MAX;

/** The work of merging a session, in event-loop turns. */
export const turnsToMerge = (session: Session): number =>
  FIELDS.reduce((turns, field) => turns + session[field].size / perTurnOf(field), 0);

/** The session without any key, which leaves its lists of caches, nodes and attempts. */
export const withoutKeys = (session: Session): Session => ({
  ...session,
  ...emptySession(session.invocation, session.attempt, session.level),
  participants: session.participants,
});

export class SessionMerger {
  readonly #pieces: Pieces;
  readonly #merge: ProtocolStrategies['mergeSessions'];
  readonly #waiting: Session[] = [];
  readonly #maps: Maps = {
    reads: new Map(),
    readRequirements: new Map(),
    writes: new Map(),
    causalContext: new Map(),
    inheritedContext: new Map(),
  };
  readonly #conflicts = new Set<Key>();
  readonly #mismatches = new Set<Key>();
  readonly #minimumVersions = new Map<Key, VectorClock>();
  /** The merged session without its keys. */
  #rest: Session;
  #status: 'idle' | 'working' | 'ended' = 'idle';
  #spentTurns = 0;
  #onMerged: ((merged: MergedSessions) => void) | undefined;

  /** @param empty the attempt's empty session */
  constructor(empty: Session, merge: ProtocolStrategies['mergeSessions'], pieces: Pieces) {
    this.#rest = empty;
    this.#merge = merge;
    this.#pieces = pieces;
  }

  add(session: Session): void {
    this.#waiting.push(session);
    this.#wake();
  }

  /**
   * Calls `then` in a later event-loop turn, with the merged session compacted for its commit and token. No
   * session may be added afterwards.
   */
  end(then: (merged: MergedSessions) => void): void {
    this.#onMerged = then;
    this.#wake();
  }

  /** Drops the remaining work. The callback of {@link end} is not called. */
  cancel(): void {
    this.#status = 'ended';
  }

  #wake(): void {
    if (this.#status !== 'idle') return;
    this.#status = 'working';
    const steps = this.#work();
    const step = (): void => {
      if (this.#status === 'working' && steps.next().done !== true) this.#pieces.later(step);
    };
    this.#pieces.later(step);
  }

  *#work(): Steps {
    for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift())
      yield* this.#mergeIn(next);
    if (this.#onMerged === undefined) {
      this.#status = 'idle';
      return;
    }
    const session = yield* this.#compacted();
    this.#status = 'ended';
    this.#onMerged({
      session,
      conflicts: [...this.#conflicts].toSorted(),
      mismatches: [...this.#mismatches].toSorted(),
      minimumVersions: this.#minimumVersions,
    });
  }

  *#mergeIn(session: Session): Steps {
    // This is the only rule that relates different keys, so it cannot be checked part by part.
    const crossed = crossedKeyOf({ ...this.#rest, ...this.#maps }, session);
    if (crossed !== undefined) this.#rest = { ...this.#rest, putSideBySide: crossed };
    // Changes are applied at the end, so that this session's reads and requirements are checked only against
    // the other sessions.
    const changes: { readonly apply: () => void; readonly turns: number }[] = [];
    for (const field of FIELDS) {
      for (const part of partsOf<unknown>(session[field], perTurnOf(field))) {
        const turns = part.size / perTurnOf(field);
        changes.push({ apply: this.#mergePart(field, part), turns });
        yield* this.#spend(turns + PART_TURNS);
      }
    }
    for (const { apply, turns } of changes) {
      apply();
      yield* this.#spend(turns);
    }
    this.#rest = this.#merge([this.#rest, withoutKeys(session)]).session;
  }

  /**
   * Yields only when an event-loop turn's budget is used up, so that many small sessions can share a turn.
   */
  *#spend(turns: number): Steps {
    this.#spentTurns += turns;
    if (this.#spentTurns < 1) return;
    this.#spentTurns = 0;
    yield;
  }

  /** Notes the conflicts of some entries of one field. Returns a function that stores their merged values. */
  #mergePart(field: Field, part: ReadonlyMap<Key, unknown>): () => void {
    const own: Map<Key, unknown> = this.#maps[field];
    const known = { ...this.#rest, [field]: entriesAt(own, part.keys()) };
    // The causal cut check compares a key's reads with its requirements, so it needs both fields.
    if (field === 'reads')
      known.readRequirements = entriesAt(this.#maps.readRequirements, part.keys());
    if (field === 'readRequirements') known.reads = entriesAt(this.#maps.reads, part.keys());
    const merged = this.#merge([known, { ...this.#rest, [field]: part }]);
    for (const key of merged.conflicts) this.#conflicts.add(key);
    for (const key of merged.mismatches) this.#mismatches.add(key);
    for (const [key, clock] of merged.minimumVersions)
      addDependency(this.#minimumVersions, key, clock, true);
    const changed = merged.session[field] === known[field] ? [] : merged.session[field];
    return () => {
      for (const [key, value] of changed) own.set(key, value);
    };
  }

  *#compacted(): Steps<Session> {
    const session = { ...this.#rest, ...this.#maps };
    if (reportsAllReads(session)) {
      // The scheduler does not know which versions are stable, so the token names all that were read.
      for (const part of partsOf(session.reads, KEYS_PER_TURN_MAX)) {
        for (const [key, { version }] of part)
          addDependency(session.causalContext, key, version, true);
        yield;
      }
    }
    return sessionAtEnd(session, NO_DEPENDENCIES);
  }
}

/** Splits the entries, in order, into maps of at most `size` entries. The maps are built lazily. */
function* partsOf<Value>(
  entries: ReadonlyMap<Key, Value>,
  size: number,
): Generator<Map<Key, Value>> {
  let part = new Map<Key, Value>();
  for (const [key, value] of entries) {
    if (part.set(key, value).size < size) continue;
    yield part;
    part = new Map();
  }
  if (part.size > 0) yield part;
}

function entriesAt<Value>(entries: ReadonlyMap<Key, Value>, keys: Iterable<Key>): Map<Key, Value> {
  const found = new Map<Key, Value>();
  for (const key of keys) {
    const value = entries.get(key);
    if (value !== undefined) found.set(key, value);
  }
  return found;
}
