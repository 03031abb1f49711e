/**
 * After a handover, transfers the places that synchronous calls hold under run limits to the next controller
 * (docs/internals/runs.md#run-limits).
 */
import type { InvocationId, MachineId } from '@stormglass/core';
import type { MachinePeer } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { AWAIT_PLACED, FREE_PLACED, LIST_PLACED } from '../protocol/run-topics.ts';
import type { Topic } from '../protocol/topic.ts';
import { repeat, type Scope } from '../service/repeat.ts';
import type { RunLimits } from './run-limits.ts';

/** The side of the former controller, whose calls later controllers count. */
export class HandedPlaces {
  /** By call, the machines that count it. */
  readonly #countedBy = new Map<InvocationId, Set<MachineId>>();
  readonly #cluster: ControlCluster;

  constructor(cluster: ControlCluster) {
    this.#cluster = cluster;
  }

  /**
   * Answers for as long as the machine's links are open, because a starting controller waits for the answer.
   */
  serve(limits: RunLimits, whenSettled: (id: InvocationId) => Promise<unknown> | undefined): void {
    const { calls } = this.#cluster.machines;
    calls.serve(LIST_PLACED, (_request, from) => {
      const placed = limits.placedCalls();
      for (const { id } of placed)
        this.#countedBy.set(id, (this.#countedBy.get(id) ?? new Set<MachineId>()).add(from));
      return placed;
    });
    calls.serve(AWAIT_PLACED, async (id) => {
      await whenSettled(id);
      return true as const;
    });
  }

  /**
   * Await this before answering the caller, whose next request would otherwise find its own finished call in
   * the way. A controller that does not answer in time frees the place when its `AWAIT_PLACED` is answered.
   * @returns `undefined` if no other controller counts the call
   */
  free(id: InvocationId): Promise<unknown> | undefined {
    const machines = this.#countedBy.get(id);
    if (machines === undefined) return undefined;
    this.#countedBy.delete(id);
    const { calls } = this.#cluster.machines;
    return Promise.all(Array.from(machines, (machine) => calls.call(machine, FREE_PLACED, id)));
  }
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
  const places = new Map<InvocationId, (hasRun: boolean) => void>();
  /** The end of a call may be reported before the list that names it has been read. */
  const ended = new Set<InvocationId>();
  const free = (id: InvocationId): true => {
    ended.add(id);
    places.get(id)?.(true);
    places.delete(id);
    return true;
  };
  machines.calls.serve(FREE_PLACED, free, scope.signal);
  const carry = async (machine: MachinePeer): Promise<void> => {
    for (const call of (await ask(machine, LIST_PLACED, null)) ?? []) {
      if (ended.has(call.id)) continue;
      places.set(call.id, limits.takePlace(call.of, call));
      ask(machine, AWAIT_PLACED, call.id)
        .then(() => free(call.id))
        .catch(ports.onBug);
    }
  };
  const draining = machines.view().machines.filter(({ state }) => state === 'draining');
  await Promise.all(draining.map(carry));
}
