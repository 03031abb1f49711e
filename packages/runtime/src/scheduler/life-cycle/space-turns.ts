/**
 * Lets each limited space run one invocation at a time, in order of arrival. Consecutive invocations that all
 * set `sharesTurn` run together.
 */
import { MAIN_SPACE, SPACE_LIMITS, type SpaceId } from '@stormglass/core';
import { INVOCATIONS_MAX } from '../../limits.ts';
import type { Invocation } from '../state/invocation.ts';

/**
 * The queues of all spaces together may use half of the scheduler's capacity. The rest is left for running
 * invocations.
 */
const QUEUED_MAX = INVOCATIONS_MAX / 2;

const NOBODY: readonly Invocation[] = [];

interface Queue {
  readonly invocations: Invocation[];
  readonly onEmpty: (() => void)[];
}

/** The invocations at the front of a queue, which are allowed to run now. */
function holdersOf(invocations: readonly Invocation[]): readonly Invocation[] {
  const end = invocations.findIndex(({ request }) => request.sharesTurn !== true);
  return end === -1 ? [...invocations] : invocations.slice(0, Math.max(end, 1));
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

  /** Whether the invocation is waiting behind another invocation of its space. */
  isQueued(invocation: Invocation): boolean {
    const invocations = this.invocationsOf(invocation.plan.space ?? MAIN_SPACE);
    return invocations.indexOf(invocation) >= holdersOf(invocations).length;
  }

  /** @returns whether the invocation may run immediately */
  enter(invocation: Invocation): boolean {
    const { space = MAIN_SPACE, limits } = invocation.plan;
    if (!limits.isSerial) return true;
    const queue = this.#queues.get(space) ?? { invocations: [], onEmpty: [] };
    this.#queues.set(space, queue);
    this.#size += 1;
    queue.invocations.push(invocation);
    return !this.isQueued(invocation);
  }

  /** @returns the invocations that may start now */
  leave(invocation: Invocation): readonly Invocation[] {
    const { space = MAIN_SPACE } = invocation.plan;
    const queue = this.#queues.get(space);
    const index = queue?.invocations.indexOf(invocation) ?? -1;
    if (queue === undefined || index === -1) return NOBODY;
    const before = holdersOf(queue.invocations);
    queue.invocations.splice(index, 1);
    this.#size -= 1;
    if (queue.invocations.length > 0)
      return holdersOf(queue.invocations).filter((holder) => !before.includes(holder));
    this.#queues.delete(space);
    for (const then of queue.onEmpty) then();
    return NOBODY;
  }

  whenEmpty(space: SpaceId, then: () => void): void {
    const queue = this.#queues.get(space);
    if (queue === undefined) then();
    else queue.onEmpty.push(then);
  }
}
