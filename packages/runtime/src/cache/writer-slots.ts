/**
 * Chooses the writer id and the counter of each write that a version vector tracks
 * (docs/internals/protocol.md#writes). That pair is called the write's *dot*.
 *
 * A clock entry {w1: 8} claims every write that w1 has made to the key, up to number 8. The simplest scheme
 * gives each cache one id, but a cache serves many runs concurrently:
 *
 *   1. Run A writes `doc` as (w1, 7). Run B, on the same cache, writes `doc` as (w1, 8).
 *   2. Neither has seen the other's write, so both values should survive as siblings.
 *   3. B's clock {w1: 8} covers A's write, so storage drops A's value as overwritten. An update is lost.
 *
 * A new id for every run would be correct, but a key's clock keeps an entry for every id that ever wrote
 * it, and would grow without bound. So a cache has numbered ids, or *slots*: w1, w1-2, w1-3 and so on. A
 * write takes the first slot whose earlier writes to the key it accounts for: a put must have seen them,
 * and a merge needs them in the cached version. In step 1, B takes w1-2. An uncontended key needs one slot.
 *
 * Invariant: two concurrent uncommitted writes of one key never share an id, and a new counter exceeds that
 * id's entry in the cached clock and in the session's clock. Otherwise the new write would look like one
 * that has already been overwritten. A slot whose write may be durable, but is not cached, stays occupied
 * until the cache sees that write.
 *
 * Tests: writer-slots.test.ts covers the choice of slots. In the simulator, the checker compares every
 * version with the writes that it should contain.
 */
import {
  assert,
  type Capsule,
  COUNTS_PER_INCARNATION,
  InFlightMap,
  type Key,
  type NodeId,
  type VectorClock,
  versionOf,
  withoutEra,
  type WriterId,
} from '@stormglass/core';

/** The node of an attempt that holds a slot. */
export interface WriteOwner {
  readonly attempt: object;
  readonly node: NodeId;
  /** When the slot was taken, in microseconds since the cluster started. */
  readonly sinceUs: number;
}

/** The clocks of a key: `known` to the writing session, and `cached`. */
export interface KeyView {
  readonly known: VectorClock;
  readonly cached: VectorClock;
  /** The cached dots in other kinds of lattice, if a merge does not carry those kinds along. */
  readonly otherKinds?: VectorClock | undefined;
}

/** A reusable writer id on one key. Tracked while the cached version may lack some of its writes. */
export interface WriterSlot {
  readonly key: Key;
  readonly writer: WriterId;
  /** The author of the slot's last dot. */
  owner: WriteOwner;
  /** Counter of the last dot while it is uncommitted; 0 once it is committed or abandoned. */
  pending: number;
  /** Counter of a dot that may be durable although the cached version lacks it; otherwise 0. */
  uncertain: number;
  /** The writer's highest counter in the cached and session clocks when the slot was last taken. */
  seen: number;
  /**
   * For each earlier attempt, the counter of its uncommitted dot, if a later attempt read that dot early and
   * took over the slot. The earlier dot may commit even if the later one does not.
   */
  earlier?: Map<object, number>;
}

export interface Dot {
  readonly writer: WriterId;
  readonly counter: number;
}

export class WriterSlots {
  readonly #writerIds: WriterId[];
  readonly #hasEra: boolean;
  #lastCounter: number;
  /** The slot that a write tries first. */
  #firstIndex = 0;
  /** Slots by key, indexed like `#writerIds`. */
  readonly #slots = new InFlightMap<Key, (WriterSlot | undefined)[]>();

  /** @param writer the first id, which an earlier process may have used */
  constructor(writer: WriterId, incarnation: number) {
    this.#writerIds = [writer];
    this.#hasEra = withoutEra(writer) !== writer;
    this.#lastCounter = incarnation * COUNTS_PER_INCARNATION;
  }

  /** Whether no slot is in use, on any key. */
  get isEmpty(): boolean {
    return this.#slots.size === 0;
  }

  /** Counts the uncommitted writes of the key that calls of `node` made after `afterUs`. */
  pendingCount(key: Key, node: NodeId, afterUs: number): number {
    let count = 0;
    for (const slot of this.#slots.get(key) ?? []) {
      if (slot === undefined || slot.pending === 0) continue;
      if (slot.owner.node === node && slot.owner.sinceUs > afterUs) count += 1;
    }
    return count;
  }

  /** Makes the next write use this dot if that is safe. Skipping ids and counters is always safe. */
  skipTo(dot: Dot | undefined): void {
    this.#firstIndex = 0;
    if (dot === undefined) return;
    if (!this.#writerIds.includes(dot.writer)) this.#writerIds.push(dot.writer);
    this.#firstIndex = this.#writerIds.indexOf(dot.writer);
    this.#lastCounter = Math.max(this.#lastCounter, dot.counter - 1);
  }

  /** Takes a slot for a put. The put overwrites the slot's earlier writes, so it must know them all. */
  forPut(key: Key, owner: WriteOwner, view: KeyView): WriterSlot {
    const { known, cached } = view;
    const unseen = this.#hasEra ? slotsWithUnseenWrites(view) : undefined;
    return this.#take(key, owner, view, (id, slot) => {
      if (unseen?.has(withoutEra(id)) === true) return false;
      const seen = known.get(id) ?? 0;
      return lastOf(id, slot, cached) <= seen && isFree(slot, owner, seen);
    });
  }

  /**
   * Takes a slot for a merge. The merge builds on the slot's earlier merges, so they must all be cached.
   * Its dot also implies the slot's writes of other kinds, so the merge or its session must have those.
   * @param read the version that the attempt must keep reading. Other attempts' merges in the slot must be
   * part of it.
   */
  forMerge(key: Key, owner: WriteOwner, view: KeyView, read = view.cached): WriterSlot {
    const { known, cached, otherKinds } = view;
    return this.#take(
      key,
      owner,
      view,
      (id, slot) =>
        lastOf(id, slot, cached) <= (cached.get(id) ?? 0) &&
        (otherKinds?.get(id) ?? 0) <= (known.get(id) ?? 0) &&
        ((cached.get(id) ?? 0) <= (read.get(id) ?? 0) || slot?.owner.attempt === owner.attempt) &&
        isFree(slot, owner, known.get(id) ?? 0),
    );
  }

  /** Issues the counter of the next dot for a slot that was just taken. */
  count(slot: WriterSlot): number {
    this.#lastCounter += 1;
    assert(
      this.#lastCounter > Math.max(slot.seen, slot.pending, slot.uncertain),
      'a new counter exceeds every earlier one of its writer',
    );
    slot.pending = this.#lastCounter;
    return this.#lastCounter;
  }

  /**
   * Undoes the dots of an attempt's dropped write, so that the next call can use its slots.
   * @param kept the version of the session's write to the key after the dropped write is removed
   */
  drop(attempt: object, key: Key, dropped: VectorClock, kept: VectorClock): void {
    for (const slot of this.#slots.get(key) ?? []) {
      if (slot?.owner.attempt === attempt && slot.pending === dropped.get(slot.writer))
        slot.pending = kept.get(slot.writer) ?? 0;
    }
  }

  /**
   * Records that the attempt's write of the key is durable.
   * @param isLeftOut the write was not merged into the cached version
   */
  publish(attempt: object, key: Key, capsule: Capsule, isLeftOut: boolean): void {
    for (const slot of this.#slots.get(key) ?? []) {
      const earlier = slot?.earlier?.get(attempt);
      if (slot === undefined || (slot.owner.attempt !== attempt && earlier === undefined)) continue;
      const count = versionOf(capsule).get(slot.writer) ?? 0;
      if (count === 0) continue;
      if (isLeftOut) slot.uncertain = Math.max(slot.uncertain, count);
      if (earlier !== undefined && count >= earlier) slot.earlier?.delete(attempt);
      if (count >= slot.pending) slot.pending = 0;
    }
  }

  /**
   * Frees the slots that an ended attempt holds on the key.
   * @param isUncertain its unpublished writes may be durable
   */
  leave(attempt: object, key: Key, isUncertain: boolean): void {
    const slots = this.#slots.get(key);
    if (slots === undefined) return;
    let isOver = true;
    for (const slot of slots) {
      if (slot === undefined) continue;
      if (isUncertain) slot.uncertain = Math.max(slot.uncertain, slot.earlier?.get(attempt) ?? 0);
      slot.earlier?.delete(attempt);
      if (slot.owner.attempt === attempt) {
        if (isUncertain && slot.pending > 0) slot.uncertain = slot.pending;
        // The slot may outlive the attempt by a long time, so it must not keep the attempt's pins in memory.
        if (slot.uncertain > 0) slot.owner = { ...slot.owner, attempt: {} };
        slot.pending = 0;
      }
      if (slot.pending + slot.uncertain + (slot.earlier?.size ?? 0) > 0) isOver = false;
    }
    if (isOver) this.#slots.delete(key);
  }

  #take(
    key: Key,
    owner: WriteOwner,
    view: KeyView,
    fits: (id: WriterId, slot: WriterSlot | undefined) => boolean,
  ): WriterSlot {
    const slots = this.#slots.get(key) ?? [];
    let index = this.#firstIndex;
    while (!fits(this.#writerIdAt(index), slots[index])) index += 1;
    const writer = this.#writerIdAt(index);
    // An earlier process with this id may have counted past this process's first counter.
    const seen = Math.max(view.cached.get(writer) ?? 0, view.known.get(writer) ?? 0);
    this.#lastCounter = Math.max(this.#lastCounter, seen);
    const known = slots[index];
    if (known !== undefined) {
      if (known.uncertain <= (view.cached.get(writer) ?? 0)) known.uncertain = 0;
      if (known.pending > 0 && known.owner.attempt !== owner.attempt)
        (known.earlier ??= new Map()).set(known.owner.attempt, known.pending);
      known.owner = owner;
      known.seen = seen;
      return known;
    }
    const taken: WriterSlot = { key, writer, owner, pending: 0, uncertain: 0, seen };
    slots[index] = taken;
    this.#slots.set(key, slots);
    return taken;
  }

  #writerIdAt(index: number): WriterId {
    const known = this.#writerIds[index];
    if (known !== undefined) return known;
    let number = index + 1;
    while (this.#writerIds.includes(`${this.#writerIds[0]}-${number}`)) number += 1;
    const id = `${this.#writerIds[0]}-${number}`;
    this.#writerIds.push(id);
    return id;
  }
}

/**
 * Returns the slots that have cached writes which the session has not seen, in any era. Users are shown only
 * a slot's latest count (`version-text.ts`), so that count must also imply the slot's writes from earlier
 * eras.
 */
function slotsWithUnseenWrites({ known, cached }: KeyView): ReadonlySet<WriterId> {
  const slots = new Set<WriterId>();
  for (const [id, count] of cached) if (count > (known.get(id) ?? 0)) slots.add(withoutEra(id));
  return slots;
}

/** The counter of the writer's last dot that may be visible anywhere. */
const lastOf = (id: WriterId, slot: WriterSlot | undefined, cached: VectorClock): number =>
  Math.max(slot?.uncertain ?? 0, cached.get(id) ?? 0, ...(slot?.earlier?.values() ?? []));

/** Whether the slot has no uncommitted write that is unknown to `owner`. */
const isFree = (slot: WriterSlot | undefined, owner: WriteOwner, seen: number): boolean => {
  if (slot === undefined || slot.pending === 0 || slot.pending <= seen) return true;
  return slot.owner.attempt === owner.attempt && slot.owner.node === owner.node;
};
