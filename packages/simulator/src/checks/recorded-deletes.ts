/**
 * Translates deletes of merged values for the checkers. Unlike a register's tombstone, such a delete is
 * not a write in the capsule. It starts a new epoch, removes all merges of earlier epochs, seen or not,
 * and leaves a tombstone beside the key's later value.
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
  /** The write's context. It grows as more writes turn out to be replaced. */
  readonly context: Map<string, number>;
  /** The epoch of a merged value; `undefined` for a register. */
  readonly epoch: number | undefined;
}

interface Written {
  /** The attempt, whose writes become visible together. */
  readonly attempt: string;
  readonly capsule: Capsule;
  readonly part: Capsule;
}

interface OfKey {
  readonly writes: Noted[];
  /** The key's version at rest. */
  readonly rest: Map<string, number>;
  /** The key's largest epoch at rest. */
  restEpoch: number;
}

export class RecordedDeletes {
  readonly #keys = new Map<Key, OfKey>();
  readonly #refused: ReadonlySet<string>;

  /** @param refused the attempts of which nothing has taken effect */
  constructor(refused: ReadonlySet<string>) {
    this.#refused = refused;
  }

  /**
   * Records a write, which is in `part` of `capsule`. Returns it with a context that covers all it
   * replaces.
   */
  note(key: Key, { attempt, capsule, part }: Written, write: WriteOperation): WriteOperation {
    const context = new Map(write.context);
    // Only a causal put has a complete context. Other writes also cover the capsule's tombstones.
    if (part.kind !== 'register' || write.stamp !== undefined) {
      const others = partsOf(capsule).filter(({ kind }) => kind !== part.kind);
      growClock(context, joinAllClocks(others.map(versionOf)));
    }
    const epoch = part.kind === 'register' ? undefined : part.epoch;
    const noted = { attempt, write: { ...write, context }, context, epoch };
    const { writes } = this.#at(key);
    const deletes = writes.filter(isMergedDelete);
    for (const other of writes) {
      if (isMergedDelete(noted) && isLater(other, noted) && this.#canMeet(other, noted))
        add(other, noted);
      if (!replaces(noted, other) || !this.#canMeet(noted, other)) continue;
      if (isMergedDelete(other)) add(noted, other);
      for (const gone of deletes) if (isIn(other.context, gone)) add(noted, gone);
    }
    writes.push(noted);
    return noted.write;
  }

  /**
   * The names of the writes visible in a register: its values, and the key's deletes that none of them
   * has replaced.
   * @param reader the reading attempt, if any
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
    // Two deletes can start the same epoch, so the tombstone's clock must have the delete's dot too.
    const hasTombstone = (gone: Noted): boolean =>
      tombstones.some(
        (tombstone) =>
          tombstone.kind !== 'register' &&
          tombstone.epoch === gone.epoch &&
          isIn(tombstone.clock, gone),
      );
    const all = this.#at(key).writes;
    const there = all.filter(
      (candidate) =>
        names.has(candidate.write.value) ||
        (isMergedDelete(candidate) &&
          hasTombstone(candidate) &&
          // Other attempts see the delete together with its attempt's later writes; its own branches
          // may not.
          (candidate.attempt === reader ||
            !all.some(
              (other) => other.attempt === candidate.attempt && replaces(other, candidate),
            ))),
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
    if (capsule === 'absent') return;
    const known = this.#at(key);
    growClock(known.rest, versionOf(capsule));
    for (const part of partsOf(capsule))
      if (part.kind !== 'register') known.restEpoch = Math.max(known.restEpoch, part.epoch);
  }

  /**
   * The names of merges and deletes that a later delete removed unseen. They are left out of the record.
   * @param discarded the names of the writes that are known not to have committed
   */
  absorbed(discarded: ReadonlySet<string>): ReadonlySet<string> {
    const names = new Set<string>();
    for (const { writes, rest, restEpoch } of this.#keys.values()) {
      // The state at rest can cover a refused delete: its dot by a later one of its writer, and its epoch
      // by another delete's. So the outcome of its attempt counts too.
      const tookEffect = (gone: Noted): boolean =>
        !discarded.has(gone.write.value) && isIn(rest, gone) && (gone.epoch ?? 0) <= restEpoch;
      const deletes = writes.filter(isMergedDelete);
      for (const write of writes) {
        const isAbsorbed = deletes.some(
          (later) =>
            (later.attempt === write.attempt || tookEffect(later)) &&
            isOlder(write, later) &&
            !isIn(later.context, write),
        );
        if (isAbsorbed) names.add(write.write.value);
      }
    }
    return names;
  }

  /** No other attempt's write replaces a refused delete, nor through it what that had seen. */
  #canMeet(later: Noted, earlier: Noted): boolean {
    const isRefused = isMergedDelete(earlier) && this.#refused.has(earlier.attempt);
    return !isRefused || later.attempt === earlier.attempt;
  }

  #at(key: Key): OfKey {
    const known = this.#keys.get(key) ?? { writes: [], rest: new Map(), restEpoch: 0 };
    this.#keys.set(key, known);
    return known;
  }
}

function replaces(later: Noted, earlier: Noted): boolean {
  const { kind } = later.write.effect;
  if (later === earlier || (kind !== 'put' && kind !== 'delete')) return false;
  return isIn(later.context, earlier) || isOlder(earlier, later) || isLater(later, earlier);
}

/** Timestamps alone order an LWW write and a delete of a merged value. */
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

const isIn = (version: Version, { write: { dot } }: Pick<Noted, 'write'>): boolean =>
  dot !== undefined && countOf(version, dot.writer) >= dot.count;

const placeOf = ({ invocation, attempt }: FunctionSession, { key }: Operation): string =>
  `${invocation}.${attempt} ${key}`;

/**
 * Removes absorbed merges and deletes, and their own attempts' reads of the merged state: no other
 * attempt can see or miss them. An absorbed delete still hides siblings from its own attempt. A read whose
 * version has such a write's dot is left with its values alone, since the record no longer explains the dot.
 */
export function withoutAbsorbed<Session extends FunctionSession>(
  sessions: readonly Session[],
  absorbed: ReadonlySet<string>,
): readonly Session[] {
  if (absorbed.size === 0) return sessions;
  const merged = new Map<string, WriteOperation[]>();
  const authors = new Map<string, string>();
  for (const session of sessions) {
    for (const operation of session.operations) {
      if (operation.kind !== 'write' || !absorbed.has(operation.value)) continue;
      const place = placeOf(session, operation);
      merged.set(place, [...(merged.get(place) ?? []), operation]);
      authors.set(operation.value, place);
    }
  }
  return sessions.map((session) => ({
    ...session,
    operations: session.operations.flatMap((operation): readonly Operation[] => {
      if (operation.kind === 'write') return absorbed.has(operation.value) ? [] : [operation];
      const place = placeOf(session, operation);
      if (operation.values === undefined) return merged.has(place) ? [] : [operation];
      const values = operation.values.filter((value) => !absorbed.has(value));
      const read = hasDotOfAny(operation.version, merged.get(place))
        ? { ...operation, version: undefined }
        : operation;
      if (values.length === operation.values.length) return [read];
      const isBeside = operation.values.some((value) => authors.get(value) === place);
      const isBesideOwnDelete = operation.isBesideOwnDelete ?? (isBeside ? true : undefined);
      return [{ ...read, values, isBesideOwnDelete }];
    }),
  }));
}

const hasDotOfAny = (
  version: Version | undefined,
  writes: readonly WriteOperation[] = [],
): boolean => version !== undefined && writes.some((write) => isIn(version, { write }));
