/**
 * Gives each accepted invocation of `main` to the least busy machine, and to another when that machine ends.
 *
 * An invocation stays with a machine whose link is down, since it may be running there. If it runs twice all
 * the same, its idempotency record lets only one of the runs take effect.
 */
import { type InvocationId, type MachineId, must } from '@stormglass/core';
import {
  type InvocationAnswer,
  type InvocationRequest,
  INVOCATIONS_MAX,
  type MachinePeer,
} from '@stormglass/runtime';
import type { Machines } from '../ports/machines.ts';
import { ASSIGN, CANCEL_ASSIGNED, LIST_ASSIGNED } from '../protocol/run-topics.ts';
import { repeat, type Scope } from '../service/repeat.ts';
import type { Schedulers } from './durable-queue.ts';

interface Assigned {
  /** `undefined` between two machines. */
  machine: MachinePeer | undefined;
  isCancelled: boolean;
}

export class Assigner implements Schedulers {
  readonly #machines: Machines;
  readonly #assigned = new Map<InvocationId, Assigned>();
  /** The invocations that each machine has from here. Its own count is as old as its last beat. */
  readonly #counts = new Map<MachineId, number>();
  readonly #hasResponses: (id: InvocationId) => boolean;
  readonly #scope: Scope;

  constructor(machines: Machines, scope: Scope, hasResponses: (id: InvocationId) => boolean) {
    this.#machines = machines;
    this.#scope = scope;
    this.#hasResponses = hasResponses;
  }

  count(): number {
    return Math.max(1, this.#ready().length);
  }

  hasRoom(): boolean {
    return this.#ready().some(({ running }) => running < INVOCATIONS_MAX);
  }

  /** Asks which invocations an earlier controller has left running, so that they stay where they are. */
  async findRunning(): Promise<void> {
    const { calls, view } = this.#machines;
    const serving = view().machines.filter(({ state }) => state !== 'joining');
    await Promise.all(
      serving.map(async (machine) => {
        const ids = await calls.call(machine.id, LIST_ASSIGNED, null);
        for (const id of ids ?? []) this.#assigned.set(id, { machine, isCancelled: false });
      }),
    );
  }

  /**
   * Resolves when the invocation has ended.
   * @param requestNow is called for each machine, since the target may have been renamed meanwhile
   */
  async run(id: InvocationId, requestNow: () => InvocationRequest): Promise<InvocationAnswer> {
    const assigned = this.#assigned.get(id) ?? { machine: undefined, isCancelled: false };
    this.#assigned.set(id, assigned);
    let isRepeated = assigned.machine !== undefined;
    let request: InvocationRequest | undefined;
    const attempt = async (): Promise<InvocationAnswer | undefined> => {
      if (assigned.machine === undefined || !this.#isMember(assigned.machine)) {
        assigned.machine = this.#leastBusy();
        request = undefined;
      }
      if (assigned.machine === undefined) return undefined;
      request ??= requestNow();
      isRepeated ||= request.earlier !== undefined;
      const reply = await this.#assign(assigned.machine.id, request, assigned, isRepeated);
      if (reply === null) assigned.machine = undefined;
      else if (reply === undefined) isRepeated = true;
      return reply ?? undefined;
    };
    const answer = await repeat(this.#scope, attempt).finally(() => this.#assigned.delete(id));
    // The next controller finds it in the queue.
    return answer ?? new Promise(() => undefined);
  }

  /** Returns false if no machine has had the invocation. */
  cancel(id: InvocationId): boolean {
    const assigned = this.#assigned.get(id);
    if (assigned === undefined) return false;
    assigned.isCancelled = true;
    if (assigned.machine !== undefined)
      this.#machines.calls.notify(assigned.machine.id, CANCEL_ASSIGNED, id);
    return true;
  }

  /** Resolves with `null` if the machine has no room, and with `undefined` if the link breaks. */
  async #assign(
    machine: MachineId,
    { recordsOnlyWrites: _onlyForCallers, ...request }: InvocationRequest,
    { isCancelled }: Assigned,
    isRepeated: boolean,
  ): Promise<InvocationAnswer | null | undefined> {
    const identity = must(request.identity, 'an accepted invocation has an identity');
    const hasResponses = this.#hasResponses(request.invocation);
    const assignment = { ...request, identity, isRepeated, isCancelled, hasResponses };
    this.#counts.set(machine, this.#countOf(machine) + 1);
    try {
      return await this.#machines.calls.call(machine, ASSIGN, assignment);
    } finally {
      this.#counts.set(machine, this.#countOf(machine) - 1);
    }
  }

  #countOf(machine: MachineId): number {
    return this.#counts.get(machine) ?? 0;
  }

  #ready() {
    return this.#machines.view().machines.filter(({ state }) => state === 'ready');
  }

  #isMember({ id, incarnation }: MachinePeer): boolean {
    const { machines } = this.#machines.view();
    return machines.some((one) => one.id === id && one.incarnation === incarnation);
  }

  #leastBusy(): MachinePeer | undefined {
    let least: { readonly machine: MachinePeer; readonly load: number } | undefined;
    for (const machine of this.#ready()) {
      // The share of busy time is at most 1, so it only decides ties.
      const load = machine.running + this.#countOf(machine.id) + machine.busy;
      if (least === undefined || load < least.load) least = { machine, load };
    }
    return least?.machine;
  }
}
