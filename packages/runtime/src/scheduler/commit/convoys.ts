/**
 * Finds the runs that may begin ahead of their locks, right behind the attempt that has them first
 * (docs/internals/commits.md#convoys). Their executor passes the values on, which saves each turn at the keys
 * its way to the worker and back.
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
  /** Whether it may be in a convoy. */
  readonly isFit: boolean;
  next?: Place;
}

interface ConvoysOptions {
  readonly functionQueueOf: (invocation: Invocation) => FunctionQueue;
  /** With other machines, a scheduler does not know which runs are neighbours in a lock's queue. */
  readonly hasOtherMachines: boolean;
}

export class Convoys {
  readonly #options: ConvoysOptions;
  readonly #places = new Map<Attempt, Place>();
  /** By key, the attempt that has asked for its lock last. */
  readonly #last = new InFlightMap<Key, Place>();

  constructor(options: ConvoysOptions) {
    this.#options = options;
  }

  /**
   * Notes that the attempt asks for these locks. Returns the run that it may follow, if there is one.
   * @param readsEarly whether it may read values that are not durable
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
    // A place in a convoy may cost an attempt, and one that has lost already must need no third.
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

  /** The keys whose values the attempt passes on. `undefined` if no run will follow it. */
  keysOf({ attempt }: Invocation): Key[] | undefined {
    const place = this.#places.size === 0 ? undefined : this.#places.get(attempt);
    return place?.isFit === true ? [...place.keys] : undefined;
  }

  /** The run that waits for the locks right behind this one, and may follow it. */
  nextOf({ attempt }: Invocation): Invocation | undefined {
    const next = this.#places.size === 0 ? undefined : this.#places.get(attempt)?.next;
    return next?.attempt.state.status === 'locking' ? next.invocation : undefined;
  }
}
