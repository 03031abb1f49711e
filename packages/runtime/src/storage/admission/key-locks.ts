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
 * Invariant: a holder is first in the queue of each of its keys. A request enters the queues of all its
 * keys in one step, so two requests are in the same order in every queue that they share, and cannot wait
 * for each other on this node. Runs ask the nodes in one fixed order, which extends this to the cluster. (A
 * run that cannot restart takes its locks one by one, and the scheduler detects its deadlocks.) The tries
 * of one request share a place, since only one of them can commit.
 *
 * Tests: the simulator's serializable.sim.test.ts and hot-queues.sim.test.ts make runs compete for keys,
 * and stalled-holders.sim.long.test.ts covers holders that make no progress.
 */
import { assert, isRangeName, type Key } from '@stormglass/core';
import { LOCK_TTL_MS } from '../../limits.ts';
import { RecentSet } from '../../messaging/recent-set.ts';
import type { Cancel, Timers } from '../../ports/timers.ts';
import type { LockWaiters } from '../../protocol/values/lock-waiters.ts';

/** Large enough to remember an ended request for as long as a duplicate of it can be in transit. */
const ENDED_MAX = 1_000;

export interface LockRequest {
  /** Identifies the request. Renewals use the same id. */
  readonly id: string;
  /** Identifies the lock holder. All tries of one request use the same holder. */
  readonly holder: string;
  readonly keys: readonly Key[];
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
interface Place extends Pick<LockRequest, 'holder' | 'keys'> {
  readonly claims: Set<Claim>;
  isHeld: boolean;
  waiters?: LockWaiters | undefined;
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

  holderOf(key: Key): string | undefined {
    const first = this.#firstOf(key);
    return first?.isHeld === true ? first.holder : undefined;
  }

  lock(request: LockRequest): void {
    if (this.#ended.has(request.id)) return;
    const claim = this.#claims.get(request.id) ?? this.#claim(request);
    claim.place.waiters = request.waiters;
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
    const taken = request.keys.find((key) => this.#firstOf(key) !== place);
    this.unlock(request.id);
    return taken ?? request.keys[0];
  }

  /**
   * Returns a key that the request is waiting for, and the chain of waiting runs that begins with the first
   * run in that key's queue. Returns `undefined` if the request is not waiting.
   */
  blockerOf(id: string): { readonly key: Key; readonly behind: LockWaiters } | undefined {
    const place = this.#claims.get(id)?.place;
    const taken = place?.keys.filter((key) => this.#firstOf(key) !== place) ?? [];
    const key = taken.find((one) => this.#firstOf(one)?.waiters !== undefined) ?? taken[0];
    return key === undefined ? undefined : { key, behind: this.#firstOf(key)?.waiters ?? [] };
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
    const place = this.#firstOf(key);
    if (place?.isHeld !== true || place.holder !== holder || place.claims.size > 1) return;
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

  #enter({ holder, keys }: LockRequest): Place {
    const place = { holder, keys, claims: new Set<Claim>(), isHeld: false };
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
      !place.isHeld || place.keys.every((key) => this.#firstOf(key) === place),
      'a holder is first in the queue of each of its keys',
    );
    if (this.#places.get(place.holder) === place) this.#places.delete(place.holder);
    const next = new Set<Place>();
    for (const key of place.keys) {
      this.#queues.get(key)?.delete(place);
      const first = this.#firstOf(key);
      if (first === undefined) {
        this.#queues.delete(key);
        this.ranges.delete(key);
      } else next.add(first);
    }
    for (const waiter of next) this.#grant(waiter);
  }

  #grant(place: Place): void {
    if (place.isHeld || !place.keys.every((key) => this.#firstOf(key) === place)) return;
    place.isHeld = true;
    place.waiters = undefined;
    for (const { onHeld } of [...place.claims]) onHeld();
  }

  #firstOf(key: Key): Place | undefined {
    return this.#queues.get(key)?.values().next().value;
  }
}
