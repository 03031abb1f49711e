/**
 * A key's copies, its concurrent writes and its lost updates. Step, a key's page, Live, the Lab and the
 * lessons all convert their accesses to this input. Where the server has judged a write, its verdict holds.
 * `app/same-verdicts.long.test.ts` checks that the two agree. Pure.
 */
import type { VersionVector } from '@stormglass/contract';
import { LWW_WRITER } from '@stormglass/core';
import { coversVector, isSameVector, joinOf } from '../clock-glyph/vector-order.ts';
import { isTagged } from '../clock-glyph/version-graph.ts';
import type { MarkKind } from '../ui/mark-shapes.ts';

/** One value of a key, as a row of a card or a comparison. */
export interface Held {
  /** Who wrote or holds it, as in `A is ahead in w1`. */
  readonly name: string;
  readonly version: VersionVector;
  /** `undefined` if the value is not known. */
  readonly preview?: string | undefined;
  readonly label?: string | undefined;
  readonly mark?: MarkKind | undefined;
  /** For a single write: its writer id, or only its worker. */
  readonly writer?: string | undefined;
  /** For a copy: the worker whose cache holds it, or `store`. */
  readonly holder?: string | undefined;
  /** For a copy: the number of its values. */
  readonly siblings?: number | undefined;
  /** For a run that has a letter: the index of its badge. */
  readonly badge?: number | undefined;
  /** It is a committed update from which the key's value does not descend. */
  readonly isLost?: boolean | undefined;
}

/**
 * A read or a write that no restart or failure has discarded. A read's `preview` is the value that it
 * returned. A write's `isLost` is the server's verdict, which replaces the one derived here.
 */
export interface KeyAccess extends Held {
  readonly run: string;
  readonly node?: string | undefined;
  readonly worker?: string | undefined;
  /** `all` is a read that hands every sibling to the program. */
  readonly operation: 'get' | 'all' | 'put' | 'merge' | 'delete';
  /** The siblings of a read, beginning with the one that a get returns. */
  readonly values?: readonly Held[] | undefined;
  /** Orders the commits. `undefined` for a write that is not committed. */
  readonly committedAt?: number | undefined;
}

export interface KeyComparison {
  /** A commit is `refused` for a version that the store has, and `overtaken` by one that it is saving. */
  readonly kind: 'concurrent' | 'stale' | 'refused' | 'overtaken';
  /** Except for `concurrent`, the older version comes first. */
  readonly rows: readonly Held[];
  /** The read that has joined the rows, which are all of its siblings. */
  readonly read?: KeyAccess | undefined;
  /** The reader's put after that read. */
  readonly put?: Held | undefined;
}

export interface KeyState<Access extends KeyAccess = KeyAccess> {
  /** The puts and deletes in groups, newest group first. No write of a group has seen another one of it. */
  readonly groups: readonly (readonly Access[])[];
  /** The newest two writes, if neither has seen the other. */
  readonly race: readonly [Access, Access] | undefined;
  readonly lost: ReadonlySet<Access>;
  /** The siblings that the last read has joined, unless the put after it is in the race. */
  readonly comparison: KeyComparison | undefined;
  /** By worker: the writes that are not committed, newest first, and then the cache's copy. */
  readonly caches: ReadonlyMap<string, readonly Held[]>;
  /** Its `name` is that of its writer if it is a single write, and otherwise empty. */
  readonly stored: Held | undefined;
}

/** A longer name would push the state of its write out of a cache's card. */
const NAME_LENGTH_MAX = 16;

const isRead = ({ operation }: KeyAccess): boolean => operation === 'get' || operation === 'all';
const isWrite = (access: KeyAccess): boolean => !isRead(access);
const isCommitted = ({ committedAt }: KeyAccess): boolean => committedAt !== undefined;
export const timestampOf = ({ version }: Pick<Held, 'version'>): number => version[LWW_WRITER] ?? 0;

/** The order of a key's writes, which follows from their vectors, or with timestamps from what was read. */
class WriteOrder<Access extends KeyAccess> {
  readonly #positions: ReadonlyMap<Access, number>;
  readonly #runs: ReadonlyMap<string, readonly Access[]>;

  constructor(accesses: readonly Access[]) {
    this.#positions = new Map(accesses.map((access, at) => [access, at]));
    this.#runs = Map.groupBy(accesses, ({ run }) => run);
  }

  isBefore = (a: Access, b: Access): boolean =>
    (this.#positions.get(a) ?? 0) < (this.#positions.get(b) ?? 0);

  /** The last read of its run before the write, without the reads of the run's own writes. */
  readBefore(write: Access): Access | undefined {
    const own = this.#runs.get(write.run)?.filter((access) => this.isBefore(access, write)) ?? [];
    const isOwnWrite = ({ version }: Access) =>
      own.some((access) => isWrite(access) && isSameVector(access.version, version));
    return own.findLast((access) => isRead(access) && !isOwnWrite(access));
  }

  hasSeen(write: Access, other: Access): boolean {
    if (!isTagged(write.version) || !isTagged(other.version))
      return (
        coversVector(write.version, other.version) && !coversVector(other.version, write.version)
      );
    if (!this.isBefore(other, write)) return false;
    // Only the parallel branches of a run miss each other, and only their own reads show that.
    const isOwn = write.run === other.run;
    const read = this.#runs
      .get(write.run)
      ?.findLast(
        (access) =>
          isRead(access) && this.isBefore(access, write) && (!isOwn || access.node === write.node),
      );
    if (isOwn && (read === undefined || write.node === other.node)) return true;
    return (
      read !== undefined && this.isBefore(other, read) && coversVector(read.version, other.version)
    );
  }

  /** A write is in the group behind the deepest write that has seen it. */
  groupsOf(writes: readonly Access[]): Access[][] {
    const depths = new Map<Access, number>();
    const depthOf = (write: Access): number => {
      if (!depths.has(write)) {
        const later = writes.filter((other) => this.hasSeen(other, write));
        depths.set(write, Math.max(-1, ...later.map(depthOf)) + 1);
      }
      return depths.get(write) ?? 0;
    };
    for (const write of writes.toReversed()) depthOf(write);
    return [...Map.groupBy(writes, depthOf)]
      .toSorted(([a], [b]) => a - b)
      .map(([, group]) => group);
  }

  /** The committed updates from which the key's value does not descend, as the server's history has it. */
  lostAmong(writes: readonly Access[], value: string | undefined): Access[] {
    const committed = writes.filter(isCommitted);
    const hasTimestamps = committed.every(({ version }) => isTagged(version));
    const ordered = committed.toSorted((a, b) =>
      hasTimestamps ? timestampOf(a) - timestampOf(b) : (a.committedAt ?? 0) - (b.committedAt ?? 0),
    );
    // A get returns the sibling that was put last. Its value settles a tie.
    const returnedOf = (some: readonly Access[], preview?: string) => {
      const heads = committed.filter(
        (write) =>
          some.includes(write) &&
          some.every(
            ({ version }) =>
              !coversVector(version, write.version) || coversVector(write.version, version),
          ),
      );
      return heads.findLast((head) => head.preview === preview) ?? heads.at(-1);
    };
    const isUpdate = (write: Access) =>
      write.operation === 'put' && this.readBefore(write) !== undefined;
    const kept = new Set([returnedOf(ordered, value)]);
    for (const [at, write] of [...ordered.entries()].toReversed()) {
      const read = isUpdate(write) ? this.readBefore(write) : undefined;
      const isKept = kept.has(write) || (read?.operation === 'all' && !hasTimestamps);
      if (!isKept) continue;
      kept.add(write);
      const earlier = ordered.slice(0, at);
      const seen = (version: VersionVector) =>
        earlier.filter((one) => coversVector(version, one.version));
      const parents =
        read === undefined
          ? [returnedOf(earlier)]
          : read.operation === 'all' && !hasTimestamps
            ? this.groupsOf(seen(read.version))[0]
            : [
                seen((read.values?.[0] ?? read).version).findLast(
                  ({ preview }) => preview === read.preview,
                ),
              ];
      for (const parent of [...(parents ?? []), ...earlier.filter(({ run }) => run === write.run)])
        kept.add(parent);
    }
    return committed.filter((write) => write.isLost ?? (isUpdate(write) && !kept.has(write)));
  }
}

/** The last read, if it got siblings and only its own run has written since, and then only with puts. */
function joinIn<Access extends KeyAccess>(accesses: readonly Access[]) {
  const at = accesses.findLastIndex(isRead);
  const [read, ...later] = at === -1 ? [] : accesses.slice(at);
  const values = read?.values ?? [];
  if (read === undefined || values.length < 2) return undefined;
  const isWhole = isSameVector(joinOf(values.map(({ version }) => version)), read.version);
  const isOwn = later.every(({ run, operation }) => run === read.run && operation === 'put');
  return isWhole && isOwn ? { read, values, put: later.at(-1) } : undefined;
}

/**
 * @param accesses in the order in which they happened
 * @param copies the copies that places hold now. The store's `holder` is `store`
 */
export function keyStateOf<Access extends KeyAccess>(
  accesses: readonly Access[],
  copies: readonly Held[] = [],
): KeyState<Access> {
  const order = new WriteOrder(accesses);
  const writes = accesses.filter(isWrite);
  // Merges commute, so they are never concurrent in a way that matters, and never lost.
  const puts = writes.filter(({ operation }) => operation !== 'merge');
  const groups = order.groupsOf(puts);
  const [first, second] = writes.at(-1) === puts.at(-1) ? (groups[0]?.slice(-2) ?? []) : [];
  const race = first && second && ([first, second] as const);
  const stored = copies.find(({ holder }) => holder === 'store');
  const lost = new Set(order.lostAmong(puts, stored?.preview));

  const writeOf = ({ version }: Held) => puts.findLast((put) => isSameVector(put.version, version));
  const stateOf = (write: Access) => (isCommitted(write) ? 'committed' : 'not committed');
  const rowOf = (write: Access): Held => ({
    ...write,
    label: stateOf(write),
    isLost: lost.has(write),
  });
  const ownedBy = (write: Access): Pick<Held, 'label' | 'mark'> => ({
    label: `${write.name.length > NAME_LENGTH_MAX ? '' : `${write.name}’s, `}${stateOf(write)}`,
    mark: isCommitted(write) ? 'write' : 'uncommitted',
  });
  const byBadge = (rows: readonly Held[]) =>
    rows.toSorted((a, b) => (a.badge ?? rows.length + 1) - (b.badge ?? rows.length + 1));

  function comparisonOf(): KeyComparison | undefined {
    const join = joinIn(accesses);
    // A put that has missed another one is about that race, whatever its read has joined.
    if (join === undefined || race?.some((write) => write === join.put))
      return race && { kind: 'concurrent', rows: byBadge(race.map(rowOf)) };
    const known = puts.filter((put) => join.values.some((value) => writeOf(value) === put));
    const others = join.values.filter((value) => writeOf(value) === undefined).toReversed();
    const rows = byBadge([...others, ...known.map(rowOf)]);
    return { kind: 'concurrent', rows, read: join.read, put: join.put && rowOf(join.put) };
  }

  function rowsAt(worker: string): Held[] {
    const own = writes.filter((write) => write.worker === worker && !isCommitted(write));
    const open = [...new Map(own.map((write) => [write.name, write])).values()].toReversed();
    const copy = copies.find(
      ({ holder, version }) =>
        holder === worker && !open.some((write) => isSameVector(write.version, version)),
    );
    const write = copy && writeOf(copy);
    return [
      ...open.map((one) => ({ ...one, ...ownedBy(one) })),
      ...(copy ? [{ label: 'its copy', ...(write && ownedBy(write)), ...copy }] : []),
    ];
  }

  const places = [...accesses.map(({ worker }) => worker), ...copies.map(({ holder }) => holder)];
  const workers = places.flatMap((place) =>
    place === undefined || place === 'store' ? [] : place,
  );
  return {
    groups,
    race,
    lost,
    comparison: comparisonOf(),
    caches: new Map(Array.from(new Set(workers), (worker) => [worker, rowsAt(worker)])),
    stored: stored && { ...stored, name: writeOf(stored)?.name ?? '' },
  };
}
