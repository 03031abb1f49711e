/**
 * Finds runs that may start before they receive their locks, directly behind the attempt that is ahead of
 * them in the lock queue (docs/internals/commits.md#convoys). The executor passes the locked values from one
 * run to the next, which saves a round trip to the worker for each lock handover.
 */
import { InFlightMap, type Key } from '@stormglass/core';
import type { FunctionQueue } from '../queue/function-queue.ts';
import type { Attempt } from '../state/attempt.ts';
import type { Invocation } from '../state/invocation.ts';

/** An attempt that has asked for locks. */
interface Place {
  readonly invocation: Invocation;
  readonly attempt: Attempt;
  readonly keys: ReadonlySet<Key>;
  /** Whether the attempt is eligible for a convoy. */
  readonly isFit: boolean;
  next?: Place;
}

interface ConvoysOptions {
  readonly functionQueueOf: (invocation: Invocation) => FunctionQueue;
  /**
   * In a cluster, a scheduler cannot know which runs are adjacent in a lock's queue, so it forms no convoys.
   */
  readonly hasOtherMachines: boolean;
}

export class Convoys {
  readonly #options: ConvoysOptions;
  readonly #places = new Map<Attempt, Place>();
  /** For each key, the attempt that most recently requested its lock. */
  readonly #last = new InFlightMap<Key, Place>();

  constructor(options: ConvoysOptions) {
    this.#options = options;
  }

  /**
   * Records that the attempt is requesting these locks. Returns the run that it may follow in a convoy, if
   * any.
   * @param readsEarly whether the attempt may read values that are not yet durable
   */
  enter(
    invocation: Invocation,
    keys: ReadonlySet<Key>,
    readsEarly: boolean,
  ): Invocation | undefined {
    const { functionQueueOf, hasOtherMachines } = this.#options;
    if (hasOtherMachines) return undefined;
    const { attempt, plan, contention } = invocation;
    const functionQueue = functionQueueOf(invocation);
    const isOneCall = plan.order.length === 1 && plan.lists.length === 0 && plan.python === 'none';
    const isFit = readsEarly && isOneCall && functionQueue.isBrief;
    const place = { invocation, attempt, keys, isFit };
    const lasts = Array.from(keys, (key) => this.#last.get(key));
    for (const key of keys) this.#last.set(key, place);
    this.#places.set(attempt, place);
    const [before] = lasts;
    // Joining a convoy can cost an attempt. A run that has already lost a validation must not need a third
    // attempt, so only runs with predicted locks may join.
    const follows =
      isFit &&
      contention.lost?.isPredicted === true &&
      before?.isFit === true &&
      before.keys.size === keys.size &&
      lasts.every((last) => last === before) &&
      functionQueueOf(before.invocation) === functionQueue;
    if (!follows) return undefined;
    before.next = place;
    return before.invocation;
  }

  /** Call when the attempt has ended, or has given up its locks. */
  leave({ attempt }: Invocation): void {
    const place = this.#places.size === 0 ? undefined : this.#places.get(attempt);
    if (place === undefined) return;
    this.#places.delete(attempt);
    for (const key of place.keys) if (this.#last.get(key) === place) this.#last.delete(key);
  }

  /**
   * The keys whose values the attempt passes to its successor. `undefined` if it is not eligible for a
   * convoy.
   */
  keysOf({ attempt }: Invocation): Key[] | undefined {
    const place = this.#places.size === 0 ? undefined : this.#places.get(attempt);
    return place?.isFit === true ? [...place.keys] : undefined;
  }

  /** The run that is directly behind this run in the lock queue and may follow it in a convoy. */
  nextOf({ attempt }: Invocation): Invocation | undefined {
    const next = this.#places.size === 0 ? undefined : this.#places.get(attempt)?.next;
    return next?.attempt.state.status === 'locking' ? next.invocation : undefined;
  }
}
