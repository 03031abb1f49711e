/**
 * The queues of runs that have lost a validation (docs/protocol.md#validation). Locks give progress and never
 * safety, so they live in memory and lapse unless they are renewed.
 *
 * A request enters the queues of all its keys at once and holds when it is first in each. Runs ask the nodes
 * in one order, so no two wait for each other.
 */
import type { InvocationId, Key } from '@stormglass/core';
import { LOCK_LIFE_MS } from '../../limits.ts';
import { RecentSet } from '../../messaging/recent-set.ts';
import type { Cancel, Timers } from '../../ports/timers.ts';

/** Enough to remember a request for as long as a copy of it can be in transit. */
const ENDED_MAX = 1_000;

export interface LockRequest {
  /** The same in every renewal. */
  readonly id: string;
  readonly invocation: InvocationId;
  readonly keys: readonly Key[];
  /** Runs when the request begins to hold, and at each later renewal, since an answer may be lost. */
  readonly onHeld: () => void;
}

interface Place extends LockRequest {
  isHeld: boolean;
  cancelLapse: Cancel | undefined;
}

export class KeyLocks {
  readonly #timers: Timers;
  readonly #places = new Map<string, Place>();
  /** Oldest first. */
  readonly #queues = new Map<Key, Set<Place>>();
  readonly #ended = new RecentSet(ENDED_MAX);

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  holderOf(key: Key): InvocationId | undefined {
    const first = this.#firstOf(key);
    return first?.isHeld === true ? first.invocation : undefined;
  }

  lock(request: LockRequest): void {
    if (this.#ended.has(request.id)) return;
    const place = this.#places.get(request.id) ?? this.#enter(request);
    place.cancelLapse?.();
    place.cancelLapse = this.#timers.after(LOCK_LIFE_MS, () => this.#leave(place));
    if (place.isHeld) place.onHeld();
    else this.#grant(place);
  }

  unlock(id: string): void {
    this.#ended.add(id);
    const place = this.#places.get(id);
    if (place !== undefined) this.#leave(place);
  }

  close(): void {
    for (const { cancelLapse } of this.#places.values()) cancelLapse?.();
  }

  #enter(request: LockRequest): Place {
    const place = { ...request, isHeld: false, cancelLapse: undefined };
    this.#places.set(place.id, place);
    for (const key of place.keys)
      this.#queues.set(key, (this.#queues.get(key) ?? new Set<Place>()).add(place));
    return place;
  }

  #leave(place: Place): void {
    place.cancelLapse?.();
    this.#places.delete(place.id);
    const next = new Set<Place>();
    for (const key of place.keys) {
      this.#queues.get(key)?.delete(place);
      const first = this.#firstOf(key);
      if (first === undefined) this.#queues.delete(key);
      else next.add(first);
    }
    for (const one of next) this.#grant(one);
  }

  #grant(place: Place): void {
    if (place.isHeld || !place.keys.every((key) => this.#firstOf(key) === place)) return;
    place.isHeld = true;
    place.onHeld();
  }

  #firstOf(key: Key): Place | undefined {
    return this.#queues.get(key)?.values().next().value;
  }
}
