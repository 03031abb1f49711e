/**
 * Tracks which writes affect a range of index positions: durable writes since a given change number, and
 * pending or prepared writes (docs/internals/protocol.md#phantoms). It keeps no history for an index that is
 * never validated.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  hasValue,
  isDeleted,
  isInRange,
  isMismatch,
  joinCapsules,
  type Key,
  localName,
  mayChangeRange,
  type Position,
  positionOf,
  positionOfValue,
  rangeWriterOf,
  type ReadRange,
  spaceOf,
  type StorageId,
  type VectorClock,
  versionOf,
} from '@stormglass/core';
import type { WriteAdmission } from '../admission/write-admission.ts';
import { isUserStoreKey, parseStoreKey, storeKeyOf } from '../records/store-key.ts';
import type { NodeValues, ValueChange } from '../values/node-values.ts';
import type { NodeIndexes } from './node-indexes.ts';
import { NEVER, type Period } from '../values/version-periods.ts';
import type { Clock } from '../../ports/clock.ts';

interface RangeChangesOptions {
  readonly id: StorageId;
  readonly term: number;
  readonly clock: Clock;
  readonly values: NodeValues;
  readonly admission: WriteAdmission;
  readonly indexes: NodeIndexes;
}

/** A durable change of a key's position. */
export interface Move {
  readonly key: Key;
  readonly from: Position | undefined;
  readonly to: Position | undefined;
}

type Source = Pick<ReadRange, 'space' | 'index'>;

interface Follower {
  readonly source: Source;
  readonly onMove: (move: Move) => void;
}

interface LoggedMove extends Move {
  readonly sourceId: string;
  /** The earliest time at which the move can have taken effect, and when it became durable. */
  readonly endedUs: number;
  readonly durableUs: number;
  /** The batch had several writes of the key, which may have had other positions in between. */
  readonly isHidden: boolean;
}

const MOVES_KEPT = 10_000;

/** All ranges over a space's keys share one source, because they share one sort order. */
const sourceIdOf = ({ space, index }: Source): string => `${space}/${index.id ?? ''}`;

const touches = (range: ReadRange, { from, to }: Move): boolean =>
  from !== to && (isInRange(range, from) || isInRange(range, to));

function moveOf(
  { index }: Source,
  key: Key,
  before: CapsuleOrAbsent | undefined,
  after: Capsule,
): Move {
  const name = localName(key);
  return { key, from: positionOf(index, name, before), to: positionOf(index, name, after) };
}

const mayChangeSource = ({ index }: Source, key: Key): boolean =>
  localName(key).startsWith(index.prefix);

/** Whether some of these writes, in some order, may change the key's place in the range. */
export function mayTouch(
  range: ReadRange,
  key: Key,
  held: CapsuleOrAbsent | undefined,
  writes: readonly Capsule[],
): boolean {
  if (writes.length === 0 || !mayChangeRange(range, key)) return false;
  if (range.index.fields.length === 0) return !hasValue(held) || writes.some(isDeleted);
  if (held === undefined) return true;
  const [only] = writes;
  if (only !== undefined && writes.length === 1) {
    const after = held === 'absent' ? only : joinCapsules(held, only);
    return isMismatch(after) || touches(range, moveOf(range, key, held, after));
  }
  const from = positionOf(range.index, localName(key), held);
  const mayWin = (value: string | null): boolean =>
    touches(range, {
      key,
      from,
      to: positionOfValue(range.index, localName(key), value ?? undefined),
    });
  return [...writes, ...(held === 'absent' ? [] : [held])].some(
    (one) => one.kind !== 'register' || one.writes.some(({ value }) => mayWin(value)),
  );
}

/**
 * Whether a prepared part belongs to the commit. In a large commit, or a commit with replicas, a part's id is
 * the commit id plus a suffix.
 */
const isPartOf = (promise: string, commit: string | undefined): boolean =>
  commit !== undefined &&
  promise.startsWith(commit) &&
  /^(?:$|[/@])/u.test(promise.slice(commit.length));

export class RangeChanges {
  readonly #options: RangeChangesOptions;
  readonly #followers = new Set<Follower>();
  /** The validated sources, each with the time since which its moves are logged. */
  readonly #logged = new Map<string, { readonly source: Source; readonly sinceUs: number }>();
  /** A ring buffer of the most recent moves, indexed by move number. */
  readonly #moves: LoggedMove[] = [];
  /** The number of the next move. It starts at 1, because a version cannot have an entry of 0. */
  #next = 1;

  constructor(options: RangeChangesOptions) {
    this.#options = options;
  }

  onDurable({ key, before, after }: ValueChange): void {
    for (const { source, onMove } of this.#followers) {
      if (spaceOf(key) !== source.space) continue;
      const move = moveOf(source, key, before, after);
      if (move.from !== move.to) onMove(move);
    }
    for (const [sourceId, { source }] of this.#logged) {
      if (spaceOf(key) !== source.space) continue;
      const move = moveOf(source, key, before, after);
      // A batch can move a key away and back. Such a move affects no scan, but the periods must know of it.
      const { endedUs, changes } = this.#options.values.periods.since(
        key,
        versionOf(before),
        versionOf(after),
      );
      const isHidden = changes > 1 && mayChangeSource(source, key);
      if (move.from === move.to && !isHidden) continue;
      const durableUs = this.#options.clock.nowUs();
      this.#moves[this.#next % MOVES_KEPT] = { ...move, sourceId, endedUs, durableUs, isHidden };
      this.#next += 1;
    }
  }

  /** Reports each durable move, until the returned function is called. */
  follow(source: Source, onMove: Follower['onMove']): () => void {
    const follower = { source, onMove };
    this.#followers.add(follower);
    return () => void this.#followers.delete(follower);
  }

  /** This node's current entry in the version of a range. */
  versionOf({ space, index }: ReadRange): VectorClock {
    const source = { space, index: index.id === undefined ? { prefix: '', fields: [] } : index };
    const sourceId = sourceIdOf(source);
    if (!this.#logged.has(sourceId)) {
      this.#forgetDeleted();
      this.#logged.set(sourceId, { source, sinceUs: this.#options.clock.nowUs() });
    }
    return new Map([[this.#writer, this.#next]]);
  }

  /**
   * Returns a key that has moved into, out of or within the range since `version`, or `unknown` if this node
   * cannot determine that.
   */
  movedSince(
    range: ReadRange,
    version: VectorClock,
  ): { readonly key: Key } | 'unknown' | undefined {
    const since = version.size === 1 ? version.get(this.#writer) : undefined;
    const sourceId = sourceIdOf(range);
    const isKept = this.#logged.has(sourceId) && this.#exists(range);
    if (since === undefined || since < this.#next - MOVES_KEPT || !isKept) return 'unknown';
    for (let number = since; number < this.#next; number += 1) {
      const move = this.#moves[number % MOVES_KEPT];
      if (move?.sourceId === sourceId && touches(range, move)) return move;
    }
    return undefined;
  }

  /** The period in which the range had the keys that it had at `version`. */
  periodOf(range: ReadRange, version: VectorClock): Period {
    const { values, admission, clock } = this.#options;
    const since = version.size === 1 ? version.get(this.#writer) : undefined;
    const sourceId = sourceIdOf(range);
    const logged = this.#logged.get(sourceId);
    const first = Math.max(1, this.#next - MOVES_KEPT);
    if (since === undefined || since < first || logged === undefined || !this.#exists(range))
      return NEVER;
    const oldestUs = first > 1 ? this.#moves[first % MOVES_KEPT]?.durableUs : undefined;
    let fromUs = Math.max(logged.sinceUs, oldestUs ?? -Infinity);
    let untilUs = clock.nowUs();
    for (let number = this.#next - 1; number >= first; number -= 1) {
      const move = this.#moves[number % MOVES_KEPT];
      if (move?.sourceId !== sourceId) continue;
      if (!touches(range, move) && !(move.isHidden && mayChangeRange(range, move.key))) continue;
      if (number >= since) untilUs = Math.min(untilUs, move.endedUs);
      else {
        fromUs = Math.max(fromUs, move.durableUs);
        break;
      }
    }
    for (const [storeKey, capsule] of values.groupCommit.unsaved()) {
      const key = isUserStoreKey(storeKey) ? parseStoreKey(storeKey).key : undefined;
      if (key === undefined || !mayChangeRange(range, key)) continue;
      const durable = values.durable.get(storeKey);
      const { endedUs, changes } = values.periods.since(
        key,
        versionOf(durable),
        versionOf(capsule),
      );
      if (changes > 1 || touches(range, moveOf(range, key, durable, capsule)))
        untilUs = Math.min(untilUs, endedUs);
    }
    for (const key of this.preparedIn(range))
      untilUs = Math.min(untilUs, admission.firstPreparedUs(key));
    return { fromUs, untilUs };
  }

  /**
   * The moves of pending writes that affect the range. Each key stays at `from` until its write is durable.
   */
  pendingIn(range: ReadRange): Move[] {
    const { groupCommit, durable } = this.#options.values;
    return groupCommit.unsaved().flatMap(([storeKey, capsule]) => {
      const key = isUserStoreKey(storeKey) ? parseStoreKey(storeKey).key : undefined;
      if (key === undefined || !mayChangeRange(range, key)) return [];
      const move = moveOf(range, key, durable.get(storeKey), capsule);
      return touches(range, move) ? [move] : [];
    });
  }

  /** The keys whose prepared writes may affect the range, ignoring the writes of `commit`. */
  preparedIn(range: ReadRange, commit?: string): Key[] {
    return this.#options.admission.prepared().flatMap(([key, promises]) => {
      const writes = [...promises].flatMap(([id, capsule]) =>
        isPartOf(id, commit) ? [] : [capsule],
      );
      return mayTouch(range, key, this.heldOf(key), writes) ? [key] : [];
    });
  }

  /** The key's value including pending writes; `undefined` if it is not in memory. */
  heldOf(key: Key): CapsuleOrAbsent | undefined {
    const { groupCommit, durable } = this.#options.values;
    const storeKey = storeKeyOf('user', key);
    return groupCommit.pending(storeKey) ?? durable.get(storeKey);
  }

  get #writer(): string {
    return rangeWriterOf(this.#options.id, this.#options.term);
  }

  #exists({ space, index: { id } }: Source): boolean {
    return (
      id === undefined || this.#options.indexes.of(space).indexes.some((index) => index.id === id)
    );
  }

  #forgetDeleted(): void {
    for (const [sourceId, { source }] of this.#logged)
      if (!this.#exists(source)) this.#logged.delete(sourceId);
  }
}
