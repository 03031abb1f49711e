/**
 * Lets each limited space run one invocation at a time, in order of arrival.
 */
import { MAIN_SPACE, SPACE_LIMITS, type SpaceId } from '@stormglass/core';
import { INVOCATIONS_MAX } from '../../limits.ts';
import type { Invocation } from '../state/invocation.ts';

/** Queues of all spaces together leave the other half of the scheduler's capacity to those who run. */
const QUEUED_MAX = INVOCATIONS_MAX / 2;

interface Queue {
  /** The first one has the turn. */
  readonly invocations: Invocation[];
  readonly onEmpty: (() => void)[];
}

export class SpaceTurns {
  readonly #queues = new Map<SpaceId, Queue>();
  #size = 0;

  invocationsOf(space: SpaceId): readonly Invocation[] {
    return this.#queues.get(space)?.invocations ?? [];
  }

  isFull(space: SpaceId = MAIN_SPACE): boolean {
    const { length } = this.invocationsOf(space);
    return length > SPACE_LIMITS.waitingRuns || (length > 0 && this.#size >= QUEUED_MAX);
  }

  /** Whether another invocation of its space has the turn. */
  isQueued(invocation: Invocation): boolean {
    return this.invocationsOf(invocation.plan.space ?? MAIN_SPACE).indexOf(invocation) > 0;
  }

  /** @returns whether the invocation has the turn at once */
  enter(invocation: Invocation): boolean {
    const { space = MAIN_SPACE, limits } = invocation.plan;
    if (!limits.isSerial) return true;
    const queue = this.#queues.get(space) ?? { invocations: [], onEmpty: [] };
    this.#queues.set(space, queue);
    this.#size += 1;
    return queue.invocations.push(invocation) === 1;
  }

  /** @returns the invocation to which the turn passes, if it does */
  leave(invocation: Invocation): Invocation | undefined {
    const { space = MAIN_SPACE } = invocation.plan;
    const queue = this.#queues.get(space);
    const index = queue?.invocations.indexOf(invocation) ?? -1;
    if (queue === undefined || index === -1) return undefined;
    queue.invocations.splice(index, 1);
    this.#size -= 1;
    if (queue.invocations.length > 0) return index === 0 ? queue.invocations[0] : undefined;
    this.#queues.delete(space);
    for (const then of queue.onEmpty) then();
    return undefined;
  }

  whenEmpty(space: SpaceId, then: () => void): void {
    const queue = this.#queues.get(space);
    if (queue === undefined) then();
    else queue.onEmpty.push(then);
  }
}
