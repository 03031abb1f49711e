/**
 * After a handover, transfers the places that synchronous calls hold under run limits to the next controller
 * (docs/internals/runs.md#run-limits).
 */
import type { InvocationId } from '@stormglass/core';
import type { MachinePeer } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { Machines } from '../ports/machines.ts';
import { AWAIT_PLACED, LIST_PLACED } from '../protocol/run-topics.ts';
import type { Topic } from '../protocol/topic.ts';
import { repeat, type Scope } from '../service/repeat.ts';
import type { RunLimits } from './run-limits.ts';

/**
 * Answers for as long as the machine's links are open, because a starting controller waits for the answer.
 */
export function servePlaces(
  { calls }: Machines,
  limits: RunLimits,
  whenSettled: (id: InvocationId) => Promise<unknown> | undefined,
): void {
  calls.serve(LIST_PLACED, () => limits.placedCalls());
  calls.serve(AWAIT_PLACED, async (id) => {
    await whenSettled(id);
    return true as const;
  });
}

/**
 * Resolves when the limits include the calls that earlier controllers are still running. Call before opening
 * the limits.
 */
export async function carryPlaces(
  { machines, ports }: ControlCluster,
  limits: RunLimits,
  scope: Scope,
): Promise<void> {
  /** Resolves with `null` if the machine has ended. */
  const ask = <Request, Answer>(
    { id, incarnation }: MachinePeer,
    topic: Topic<Request, Answer>,
    request: Request,
  ) =>
    repeat(scope, () =>
      machines
        .view()
        .machines.some((machine) => machine.id === id && machine.incarnation === incarnation)
        ? machines.calls.call(id, topic, request)
        : null,
    );
  const carry = async (machine: MachinePeer): Promise<void> => {
    for (const call of (await ask(machine, LIST_PLACED, null)) ?? []) {
      const leave = limits.takePlace(call.of, call);
      ask(machine, AWAIT_PLACED, call.id)
        .then(() => leave(true))
        .catch(ports.onBug);
    }
  };
  const draining = machines.view().machines.filter(({ state }) => state === 'draining');
  await Promise.all(draining.map(carry));
}
