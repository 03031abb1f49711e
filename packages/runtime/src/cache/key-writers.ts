/**
 * Under which name a version is written. A clock has an entry for each name that ever wrote the key, so a
 * write takes the first name whose earlier dots on this key it may cover: who writes a key alone needs one
 * name, whatever else the cache writes meanwhile.
 *
 * Whoever knows a dot of a name has to know every earlier one on the key (a_latest, protocols.md 2.4). So
 * two writes of one key that are not committed yet, and do not know of each other, never share a name.
 */
import {
  type Capsule,
  type CapsuleOrAbsent,
  type CounterShare,
  COUNTS_PER_INCARNATION,
  encodedBytes,
  type HybridTimestamp,
  InFlightMap,
  joinCopies,
  type Key,
  type NodeId,
  type VectorClock,
  versionOf,
  type WriterId,
} from '@stormglass/core';
import { PUBLISHED_BYTES_MAX } from '../limits.ts';

/** Who writes: a node of an attempt. */
export interface WriteOwner {
  readonly attempt: object;
  readonly node: NodeId;
  /** Microseconds since the cluster started. */
  readonly sinceUs: number;
}

/** What a write has seen of its key, and what the cache has of it. */
export interface KeyView {
  readonly known: VectorClock;
  readonly here: VectorClock;
}

/** A name on one key, while the version that the cache has need not say all of it. */
export interface KeyWriter {
  readonly key: Key;
  readonly writer: WriterId;
  /** Who has made its last dot, */
  owner: WriteOwner;
  /** which is not committed yet; 0 when it is, or never will be. */
  pending: number;
  /** A dot that may have been committed, and nobody was told. */
  uncertain: number;
  /** What the name has added to a counter with its last dot. */
  counter: { readonly epoch: HybridTimestamp; readonly share: CounterShare } | undefined;
}

const NOTHING: CounterShare = { up: 0, down: 0 };

export class KeyWriters {
  readonly #names: WriterId[];
  #lastCounter: number;
  /** By key, in the order of the names. */
  readonly #inUse = new InFlightMap<Key, (KeyWriter | undefined)[]>();
  /** By key and name, the join of all that was merged into a set, a map or a maximum. */
  readonly #published = new Map<Key, Map<WriterId, Capsule>>();
  #publishedBytes = 0;

  /** @param writer the first name, which an earlier process may have used */
  constructor(writer: WriterId, incarnation: number) {
    this.#names = [writer];
    this.#lastCounter = incarnation * COUNTS_PER_INCARNATION;
  }

  /** Writes of the key by calls of one node that began after a moment and are not committed yet. */
  underWay(key: Key, node: NodeId, afterUs: number): number {
    let count = 0;
    for (const use of this.#inUse.get(key) ?? []) {
      if (use === undefined || use.pending === 0) continue;
      if (use.owner.node === node && use.owner.sinceUs > afterUs) count += 1;
    }
    return count;
  }

  /** For a write that replaces what it knows. */
  forPut(key: Key, owner: WriteOwner, view: KeyView): KeyWriter {
    const { known, here } = view;
    return this.#take(key, owner, view, (name, use) => {
      const seen = known.get(name) ?? 0;
      return lastOf(name, use, here) <= seen && isFree(use, owner, seen);
    });
  }

  /** For a merge, which includes all that its name has merged before: so that has to be here. */
  forMerge(key: Key, owner: WriteOwner, view: KeyView): KeyWriter {
    const { known, here } = view;
    return this.#take(
      key,
      owner,
      view,
      (name, use) =>
        lastOf(name, use, here) <= (here.get(name) ?? 0) &&
        isFree(use, owner, known.get(name) ?? 0),
    );
  }

  /** The next dot of a name that was just taken. */
  count(use: KeyWriter): number {
    this.#lastCounter += 1;
    use.pending = this.#lastCounter;
    return this.#lastCounter;
  }

  /** What a name has added to a counter since its last delete, which starts a new epoch. */
  totalOf(
    { counter, writer }: KeyWriter,
    epoch: HybridTimestamp,
    held: CapsuleOrAbsent | undefined,
  ): CounterShare {
    if (counter !== undefined) return counter.epoch === epoch ? counter.share : NOTHING;
    if (held === undefined || held === 'absent' || held.kind !== 'counter') return NOTHING;
    return (held.epoch === epoch ? held.shares.get(writer) : undefined) ?? NOTHING;
  }

  /** What a name has merged into a set, a map or a maximum before. */
  published({ key, writer }: KeyWriter, held: CapsuleOrAbsent | undefined): Capsule | undefined {
    const published = this.#published.get(key)?.get(writer);
    if (published !== undefined) return published;
    // An earlier process had this name, or it was forgotten: it is somewhere in what is here.
    if (held === undefined || held === 'absent') return undefined;
    return versionOf(held).has(writer) ? held : undefined;
  }

  /** A commit made this durable, and the cache knows it. */
  publish(attempt: object, key: Key, capsule: Capsule): void {
    for (const use of this.#inUse.get(key) ?? []) {
      if (use === undefined || use.owner.attempt !== attempt) continue;
      const count = versionOf(capsule).get(use.writer) ?? 0;
      if (count === 0) continue;
      if (capsule.kind !== 'register' && capsule.kind !== 'counter') this.#remember(use, capsule);
      if (count >= use.pending) use.pending = 0;
    }
  }

  /**
   * The attempt is over.
   * @param isUncertain what was not published may be durable
   */
  leave(attempt: object, key: Key, isUncertain: boolean): void {
    const uses = this.#inUse.get(key);
    if (uses === undefined) return;
    let isOver = true;
    for (const use of uses) {
      if (use?.owner.attempt === attempt && use.pending > 0) {
        if (isUncertain) {
          use.uncertain = use.pending;
          this.#published.get(key)?.delete(use.writer);
        }
        use.pending = 0;
      }
      if (use !== undefined && use.pending + use.uncertain > 0) isOver = false;
    }
    if (isOver) this.#inUse.delete(key);
  }

  #take(
    key: Key,
    owner: WriteOwner,
    view: KeyView,
    fits: (name: WriterId, use: KeyWriter | undefined) => boolean,
  ): KeyWriter {
    const uses = this.#inUse.get(key) ?? [];
    let index = 0;
    while (!fits(this.#nameOf(index), uses[index])) index += 1;
    const writer = this.#nameOf(index);
    // An earlier process of this name may have counted past where this one began.
    this.#lastCounter = Math.max(
      this.#lastCounter,
      view.here.get(writer) ?? 0,
      view.known.get(writer) ?? 0,
    );
    const known = uses[index];
    if (known !== undefined) {
      // What its last owner has added is in the version that the cache has.
      if (known.pending === 0) known.counter = undefined;
      known.owner = owner;
      return known;
    }
    const taken: KeyWriter = { key, writer, owner, pending: 0, uncertain: 0, counter: undefined };
    uses[index] = taken;
    this.#inUse.set(key, uses);
    return taken;
  }

  #nameOf(index: number): WriterId {
    const known = this.#names[index];
    if (known !== undefined) return known;
    const name = `${this.#names[0]}-${index + 1}`;
    this.#names.push(name);
    return name;
  }

  #remember({ key, writer }: KeyWriter, capsule: Capsule): void {
    const byWriter = this.#published.get(key) ?? new Map<WriterId, Capsule>();
    this.#published.set(key, byWriter);
    const before = byWriter.get(writer);
    const after = joinCopies(before, capsule);
    byWriter.set(writer, after);
    this.#publishedBytes += encodedBytes(after) - (before === undefined ? 0 : encodedBytes(before));
    if (this.#publishedBytes <= PUBLISHED_BYTES_MAX) return;
    this.#published.clear();
    this.#publishedBytes = 0;
  }
}

/** The last dot of a name that somebody may know. */
const lastOf = (name: WriterId, use: KeyWriter | undefined, here: VectorClock): number =>
  Math.max(use?.uncertain ?? 0, here.get(name) ?? 0);

/** Whether nobody has a write under this name that is not committed and that `owner` does not know. */
const isFree = (use: KeyWriter | undefined, owner: WriteOwner, seen: number): boolean => {
  if (use === undefined || use.pending === 0 || use.pending <= seen) return true;
  return use.owner.attempt === owner.attempt && use.owner.node === owner.node;
};
