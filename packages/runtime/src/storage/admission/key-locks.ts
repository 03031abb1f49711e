/**
 * Queues the runs that compete for a key, so that each of them eventually commits
 * (docs/internals/commits.md#validation).
 *
 * Updates are optimistic: a run reads a key, and its commit is refused if the key has changed since. That
 * validation prevents lost updates, but on a busy key it lets a run starve:
 *
 *   1. Runs A and B both read `stock` at version 1.
 *   2. A commits version 2. B fails validation and restarts.
 *   3. B reads version 2, but a new run C commits version 3 first. B fails again, and so on.
 *
 * So a run that has lost a validation queues here for its keys before it restarts, and validated writes of
 * other runs are refused while it holds them. A run also locks its keys before it sends an unsafe request,
 * and when the scheduler predicts a conflict.
 *
 * Validation alone decides whether a commit is correct; a lock only decides whose turn it is. Locks can
 * therefore live in memory, and lapse after `LOCK_TTL_MS` unless they are renewed.
 *
 * Runs that will not write a key share its lock.
 *
 * Invariant: a holder is first in the queue of each of its keys, or shares the key with all that are before
 * it. A request enters the queues of all its keys in one step,
 * so two requests are in the same order in every queue that they share, and cannot wait
 * for each other on this node. Runs ask the nodes in one fixed order, which extends this to the cluster. (A
 * run that cannot restart takes its locks one by one. Others give way to it, and the scheduler detects the
 * deadlocks that remain.) The tries of one request share a place, since only one of them can commit.
 *
 * Tests: the simulator's serializable.sim.test.ts and hot-queues.sim.test.ts make runs compete for keys,
 * and stalled-holders.sim.long.test.ts covers holders that make no progress.
 */
import { assert, isRangeName, type Key } from '@stormglass/core';
import { LOCK_TTL_MS } from '../../limits.ts';
import { RecentSet } from '../../messaging/recent-set.ts';
import type { Cancel, Timers } from '../../ports/timers.ts';
import { isWriteHolder, type LockWaiters } from '../../protocol/values/lock-waiters.ts';

/** Large enough to remember an ended request for as long as a duplicate of it can be in transit. */
const ENDED_MAX = 1_000;

export interface LockRequest {
  /** Identifies the request. Renewals use the same id. */
  readonly id: string;
  /** Identifies the lock holder. All tries of one request use the same holder. */
  readonly holder: string;
  readonly keys: readonly Key[];
  /** The keys whose locks the run may hold together with other runs that only read them. */
  readonly shared?: ReadonlySet<Key> | undefined;
  /** The run keeps these locks while it waits for further ones, in any order. */
  readonly cannotYield?: boolean | undefined;
  /** The unsafe request that the holder is waiting for, to name in the errors of the runs behind it. */
  readonly activity?: string | undefined;
  /** Set while the run waits for a lock, here or at another node. */
  readonly waiters?: LockWaiters | undefined;
  /** Called when the locks are granted, and again on each renewal, because a reply may be lost. */
  readonly onHeld: () => void;
}

interface Claim extends Pick<LockRequest, 'id' | 'onHeld'> {
  readonly place: Place;
  cancelLapse: Cancel | undefined;
}

/** A position in the queues of some keys. It is removed when its last claim ends. */
interface Place extends Pick<LockRequest, 'holder' | 'keys' | 'shared' | 'cannotYield'> {
  readonly claims: Set<Claim>;
  isHeld: boolean;
  waiters?: LockWaiters | undefined;
  activity?: string | undefined;
}

interface Blocker extends Pick<LockRequest, 'activity'> {
  readonly key: Key;
  readonly behind: LockWaiters;
}

export class KeyLocks {
  /** The names of the ranges that have a queue. */
  readonly ranges = new Set<Key>();
  readonly #timers: Timers;
  readonly #claims = new Map<string, Claim>();
  /** The latest place of each holder. */
  readonly #places = new Map<string, Place>();
  /** Oldest first. */
  readonly #queues = new Map<Key, Set<Place>>();
  readonly #ended = new RecentSet(ENDED_MAX);

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /**
   * Whether another holder has the lock, so that `holder` must not write. The writes of the keys API do not
   * exclude each other, since they read nothing.
   */
  isHeldAgainst(key: Key, holder: string): boolean {
    if (!this.#queues.has(key)) return false;
    return this.#headOf(key).some(
      (place) =>
        place.isHeld &&
        place.holder !== holder &&
        !(isWriteHolder(holder) && isWriteHolder(place.holder)),
    );
  }

  lock(request: LockRequest): void {
    if (this.#ended.has(request.id)) return;
    const claim = this.#claims.get(request.id) ?? this.#claim(request);
    claim.place.waiters = request.waiters;
    claim.place.activity = request.activity ?? claim.place.activity;
    claim.cancelLapse?.();
    claim.cancelLapse = this.#timers.after(LOCK_TTL_MS, () => this.#leave(claim));
    if (claim.place.isHeld) claim.onHeld();
    else this.#grant(claim.place);
  }

  /**
   * Like {@link lock}, but never waits. If the request would have to wait, it is ended, and this returns one
   * of the keys that are locked.
   */
  lockIfFree(request: LockRequest): Key | undefined {
    this.lock(request);
    const place = this.#claims.get(request.id)?.place;
    if (place?.isHeld === true) return undefined;
    const taken = request.keys.find((key) => place === undefined || !this.#isAtHead(place, key));
    this.unlock(request.id);
    return taken ?? request.keys[0];
  }

  /**
   * Ends a new request that would wait behind one that cannot yield, and returns the key at which it would.
   * The other run may ask for another key of this request next, and the two would wait for each other.
   */
  refuseBehindUnyielding({ id, holder, keys, shared }: LockRequest): Key | undefined {
    if (this.#claims.has(id)) return undefined;
    // The reply to the first copy of the request may be lost.
    if (this.#ended.has(id)) return keys[0];
    const blocked = keys.find((key) => {
      const ahead = [...(this.#queues.get(key) ?? [])].filter((place) => place.holder !== holder);
      const isSharedByAll =
        shared?.has(key) === true && ahead.every((place) => place.shared?.has(key) === true);
      return !isSharedByAll && ahead.some(({ cannotYield }) => cannotYield === true);
    });
    if (blocked !== undefined) this.unlock(id);
    return blocked;
  }

  /**
   * Returns a key that the request is waiting for, and the chain of waiting runs that begins with a run at
   * the head of that key's queue. Returns `undefined` if the request is not waiting.
   */
  blockerOf(id: string): Blocker | undefined {
    const place = this.#claims.get(id)?.place;
    const blockers = (place?.keys ?? [])
      .filter((key) => place !== undefined && !this.#isAtHead(place, key))
      .flatMap((key) =>
        this.#headOf(key)
          .map((head) => ({ key, head }))
          .toArray(),
      );
    const leadsBack = ({ head }: (typeof blockers)[number]): boolean =>
      head.waiters?.some(({ holder }) => holder === place?.holder) === true;
    const blocker =
      blockers.find(leadsBack) ?? blockers.find(({ head }) => head.waiters) ?? blockers[0];
    if (blocker === undefined) return undefined;
    const { waiters = [], activity } = blocker.head;
    return { key: blocker.key, behind: waiters, ...(activity !== undefined && { activity }) };
  }

  /** Returns a key that the request holds and that another run is waiting for. */
  awaitedKeyOf(id: string): Key | undefined {
    const place = this.#claims.get(id)?.place;
    const isAwaited = (key: Key): boolean =>
      this.#queues
        .get(key)
        ?.values()
        .some(({ isHeld }) => !isHeld) === true;
    return place?.isHeld === true ? place.keys.find(isAwaited) : undefined;
  }

  unlock(id: string): void {
    this.#ended.add(id);
    const claim = this.#claims.get(id);
    if (claim !== undefined) this.#leave(claim);
  }

  /**
   * Releases the holder's lock on the key, and on all keys that it requested together with that key. A place
   * that two tries share is not released, because the other try would not learn that it had lost the locks.
   */
  releaseEarly(holder: string, key: Key): void {
    if (!this.#queues.has(key)) return;
    const place = this.#headOf(key).find((one) => one.holder === holder);
    if (place?.isHeld !== true || place.claims.size > 1) return;
    for (const { id } of [...place.claims]) this.unlock(id);
  }

  close(): void {
    for (const { cancelLapse } of this.#claims.values()) cancelLapse?.();
  }

  #claim(request: LockRequest): Claim {
    const shared = this.#places.get(request.holder);
    const fits = request.keys.every((key) => shared && this.#queues.get(key)?.has(shared));
    const place = shared !== undefined && fits ? shared : this.#enter(request);
    const claim = { id: request.id, onHeld: request.onHeld, place, cancelLapse: undefined };
    place.claims.add(claim);
    this.#claims.set(claim.id, claim);
    return claim;
  }

  #enter({ holder, keys, shared, cannotYield }: LockRequest): Place {
    const place = { holder, keys, shared, cannotYield, claims: new Set<Claim>(), isHeld: false };
    this.#places.set(holder, place);
    for (const key of keys) {
      this.#queues.set(key, (this.#queues.get(key) ?? new Set<Place>()).add(place));
      if (isRangeName(key)) this.ranges.add(key);
    }
    return place;
  }

  #leave(claim: Claim): void {
    const { place } = claim;
    claim.cancelLapse?.();
    this.#claims.delete(claim.id);
    place.claims.delete(claim);
    if (place.claims.size > 0) return;
    assert(
      !place.isHeld || place.keys.every((key) => this.#isAtHead(place, key)),
      'a holder is at the head of the queue of each of its keys',
    );
    if (this.#places.get(place.holder) === place) this.#places.delete(place.holder);
    const next = new Set<Place>();
    for (const key of place.keys) {
      this.#queues.get(key)?.delete(place);
      if (this.#queues.get(key)?.size === 0) {
        this.#queues.delete(key);
        this.ranges.delete(key);
      }
      for (const waiter of this.#headOf(key)) if (!waiter.isHeld) next.add(waiter);
    }
    for (const waiter of next) this.#grant(waiter);
  }

  #grant(place: Place): void {
    if (place.isHeld || !place.keys.every((key) => this.#isAtHead(place, key))) return;
    place.isHeld = true;
    place.waiters = undefined;
    for (const { onHeld } of [...place.claims]) onHeld();
  }

  #isAtHead(place: Place, key: Key): boolean {
    return this.#headOf(key).some((one) => one === place);
  }

  /** The first place in the key's queue, and the places behind it that share the key with it. */
  *#headOf(key: Key): Generator<Place, void> {
    let isFirst = true;
    for (const place of this.#queues.get(key) ?? []) {
      const isShared = place.shared?.has(key) === true;
      if (isFirst || isShared) yield place;
      if (!isShared) return;
      isFirst = false;
    }
  }
}
