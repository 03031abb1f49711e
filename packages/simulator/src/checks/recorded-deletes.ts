/**
 * Deletes of what was merged, for the checkers. Such a delete is no write that stands in a capsule, as the
 * tombstone of a register is: it begins an epoch, takes all that was merged in earlier ones, seen or not,
 * and what is left of it stays beside whatever the key becomes.
 */
import type { FunctionSession, Operation, Version, WriteOperation } from '@stormglass/checker';
import {
  type Capsule,
  type CapsuleOrAbsent,
  countOf,
  growClock,
  joinAllClocks,
  type Key,
  partsOf,
  type RegisterCapsule,
  type RegisterWrite,
  versionOf,
} from '@stormglass/core';

interface Noted {
  readonly attempt: string;
  readonly write: WriteOperation;
  /** Of the write, and grows with what turns out to be replaced. */
  readonly context: Map<string, number>;
  /** Of what was merged; a register has none. */
  readonly epoch: number | undefined;
}

interface Written {
  /** Whose writes become visible together. */
  readonly attempt: string;
  readonly capsule: Capsule;
  readonly part: Capsule;
}

interface OfKey {
  readonly writes: Noted[];
  /** The version that is there in the end. */
  readonly rest: Map<string, number>;
}

export class RecordedDeletes {
  readonly #keys = new Map<Key, OfKey>();

  /**
   * @param part of the capsule, which has the write
   * @returns the write with what it replaces as its context
   */
  note(key: Key, { attempt, capsule, part }: Written, write: WriteOperation): WriteOperation {
    const context = new Map(write.context);
    // Only a causal put says itself what it has seen. All others come with what was deleted before them.
    if (part.kind !== 'register' || write.stamp !== undefined) {
      const others = partsOf(capsule).filter(({ kind }) => kind !== part.kind);
      growClock(context, joinAllClocks(others.map(versionOf)));
    }
    const epoch = part.kind === 'register' ? undefined : part.epoch;
    const noted = { attempt, write: { ...write, context }, context, epoch };
    const { writes } = this.#at(key);
    const deletes = writes.filter(isMergedDelete);
    for (const one of writes) {
      if (isMergedDelete(noted) && isLater(one, noted)) add(one, noted);
      if (!replaces(noted, one)) continue;
      if (isMergedDelete(one)) add(noted, one);
      for (const gone of deletes) if (isIn(one.context, gone)) add(noted, gone);
    }
    writes.push(noted);
    return noted.write;
  }

  /**
   * The names of the writes that stand in a register: its values, and all deletes of the key that nobody
   * there has replaced, whatever they deleted.
   * @param reader the attempt that reads, if one does
   */
  standing(
    key: Key,
    capsule: RegisterCapsule,
    nameOf: (write: RegisterWrite) => string,
    reader?: string,
  ): string[] {
    const { tombstones, writes } = capsule;
    if (tombstones === undefined) return writes.map(nameOf);
    const names = new Set(writes.map(nameOf));
    const epochs = new Set(tombstones.map((one) => one.kind !== 'register' && one.epoch));
    const all = this.#at(key).writes;
    const there = all.filter(
      (one) =>
        names.has(one.write.value) ||
        (isMergedDelete(one) &&
          epochs.has(one.epoch ?? 0) &&
          // Others see it together with what its attempt wrote afterwards; a branch of that attempt need not.
          (one.attempt === reader ||
            !all.some((other) => other.attempt === one.attempt && replaces(other, one)))),
    );
    const deletes = there.filter(
      (one) => one.write.effect.kind === 'delete' && !there.some((other) => replaces(other, one)),
    );
    return [
      ...writes.filter(({ value }) => value !== null).map(nameOf),
      ...deletes.map(({ write }) => write.value),
    ];
  }

  noteRest(key: Key, capsule: CapsuleOrAbsent): void {
    if (capsule !== 'absent') growClock(this.#at(key).rest, versionOf(capsule));
  }

  /**
   * The names of merges, and of earlier deletes, that a delete has taken along without having seen them:
   * they count as if they had never been.
   */
  absorbed(): ReadonlySet<string> {
    const names = new Set<string>();
    for (const { writes, rest } of this.#keys.values()) {
      const deletes = writes.filter(isMergedDelete);
      for (const one of writes) {
        const isAbsorbed = deletes.some(
          (later) =>
            (later.attempt === one.attempt || isIn(rest, later)) &&
            isOlder(one, later) &&
            !isIn(later.context, one),
        );
        if (isAbsorbed) names.add(one.write.value);
      }
    }
    return names;
  }

  #at(key: Key): OfKey {
    const known = this.#keys.get(key) ?? { writes: [], rest: new Map() };
    this.#keys.set(key, known);
    return known;
  }
}

function replaces(later: Noted, earlier: Noted): boolean {
  const { kind } = later.write.effect;
  if (later === earlier || (kind !== 'put' && kind !== 'delete')) return false;
  return isIn(later.context, earlier) || isOlder(earlier, later) || isLater(later, earlier);
}

/** Between an LWW write and a delete the time decides, whatever its author has seen. */
const isLater = ({ write: { stamp } }: Noted, gone: Noted): boolean =>
  stamp !== undefined && isMergedDelete(gone) && stamp.time > (gone.epoch ?? 0);

function add({ context }: Noted, { context: before, write: { dot } }: Noted): void {
  growClock(context, before);
  if (dot !== undefined) growClock(context, new Map([[dot.writer, dot.count]]));
}

const isMergedDelete = ({ write, epoch }: Noted): boolean =>
  epoch !== undefined && write.effect.kind === 'delete';

const isOlder = (earlier: Noted, later: Noted): boolean =>
  later.epoch !== undefined && earlier.epoch !== undefined && earlier.epoch < later.epoch;

const isIn = (version: Version, { write: { dot } }: Noted): boolean =>
  dot !== undefined && countOf(version, dot.writer) >= dot.count;

const placeOf = ({ invocation, attempt }: FunctionSession, { key }: Operation): string =>
  `${invocation}.${attempt} ${key}`;

/**
 * What a session did last to a key decides what its deletes hide there: nothing, where it has merged since,
 * or deleted what was merged, and others have taken that along. Where several functions of an attempt write
 * the key, it is left open what they hide once one has merged.
 */
export function withLastWrites(sessions: readonly FunctionSession[]): readonly FunctionSession[] {
  const writes = new Map<string, OwnWrites>();
  const note = (place: string, author: string, write: WriteOperation): void => {
    const before = writes.get(place) ?? NOTHING_WRITTEN;
    const isMerge = write.effect.kind !== 'put' && write.effect.kind !== 'delete';
    // What was merged has no rank, or one for a field.
    const isRegister = !isMerge && write.rank !== undefined;
    writes.set(place, {
      authors: new Set([...before.authors, author]),
      hasWritten: before.hasWritten || isRegister,
      hasMerged: isMerge ? before.hasWritten : !isRegister && before.hasMerged,
      last: isRegister ? undefined : write.value,
    });
  };
  return sessions.map((session) => ({
    ...session,
    operations: session.operations.map((one): Operation => {
      const place = placeOf(session, one);
      if (one.kind === 'write') {
        note(place, session.id, one);
        return one;
      }
      const own = writes.get(place);
      if (own === undefined || one.values === undefined || one.given === undefined) return one;
      if (own.authors.size > 1) return own.hasMerged ? { ...one, given: undefined } : one;
      const isTakenAlong = own.last !== undefined && !one.values.includes(own.last);
      return isTakenAlong ? { ...one, isBesideOwnDelete: false } : one;
    }),
  }));
}

/** Of one attempt to one key. */
interface OwnWrites {
  /** The functions that wrote it. */
  readonly authors: ReadonlySet<string>;
  /** Something to a register. */
  readonly hasWritten: boolean;
  /** After that. */
  readonly hasMerged: boolean;
  /** The last one, where that is no write to a register. */
  readonly last: string | undefined;
}

const NOTHING_WRITTEN: OwnWrites = {
  authors: new Set(),
  hasWritten: false,
  hasMerged: false,
  last: undefined,
};

/**
 * Without merges and deletes that a later delete has absorbed, and without what their own attempts read of
 * the key with them: nobody else can have seen or can miss them. Until then a delete hides from its own
 * attempt what stands beside it.
 */
export function withoutAbsorbed<Session extends FunctionSession>(
  sessions: readonly Session[],
  absorbed: ReadonlySet<string>,
): readonly Session[] {
  if (absorbed.size === 0) return sessions;
  const merged = new Set<string>();
  const authors = new Map<string, string>();
  for (const session of sessions) {
    for (const one of session.operations) {
      if (one.kind !== 'write' || !absorbed.has(one.value)) continue;
      merged.add(placeOf(session, one));
      authors.set(one.value, placeOf(session, one));
    }
  }
  return sessions.map((session) => ({
    ...session,
    operations: session.operations.flatMap((one): readonly Operation[] => {
      if (one.kind === 'write') return absorbed.has(one.value) ? [] : [one];
      if (one.values === undefined) return merged.has(placeOf(session, one)) ? [] : [one];
      const values = one.values.filter((value) => !absorbed.has(value));
      if (values.length === one.values.length) return [one];
      const place = placeOf(session, one);
      const isBeside = one.values.some((value) => authors.get(value) === place);
      const isBesideOwnDelete = one.isBesideOwnDelete ?? (isBeside ? true : undefined);
      return [{ ...one, values, isBesideOwnDelete }];
    }),
  }));
}
