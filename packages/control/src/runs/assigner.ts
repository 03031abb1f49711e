/**
 * The schedulers on which accepted runs execute: this machine's scheduler, or those of a whole cluster.
 *
 * A run stays assigned to a machine whose link is down, because it may be running there. If it still runs
 * twice, its idempotency record lets only one execution take effect.
 */
import { type InvocationId, type MachineId, must } from '@stormglass/core';
import { type InvocationRequest, INVOCATIONS_MAX, type MachinePeer } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { Machines } from '../ports/machines.ts';
import {
  ASSIGN,
  type AssignedAnswer,
  type Assignment,
  CANCEL_ASSIGNED,
  LIST_ASSIGNED,
} from '../protocol/run-topics.ts';
import type { Segment } from './run.ts';

export interface Schedulers {
  readonly count: () => number;
  /** Whether any scheduler would accept another invocation. */
  readonly hasRoom: () => boolean;
  /** The machine of each segment that an earlier controller has left running. */
  readonly findRunning: () => Promise<ReadonlyMap<InvocationId, MachinePeer>>;
  /** Returns `last` if that machine is still alive, and otherwise the least busy ready machine, if any. */
  readonly place: (last: MachinePeer | undefined) => MachinePeer | undefined;
  /** Counts a run for the machine until the returned function is called, so that a burst is spread. */
  readonly reserve: (machine: MachinePeer) => () => void;
  /** Resolves with `null` if the machine has no room, and with `undefined` if the link breaks. */
  readonly send: (
    machine: MachinePeer,
    request: InvocationRequest,
    segment: Pick<Segment, 'isRepeated' | 'isCancelled'> & Pick<Assignment, 'mustNotStart'>,
  ) => Promise<AssignedAnswer | null | undefined>;
  readonly cancel: (machine: MachinePeer, segment: InvocationId) => void;
}

/** The placement of a run that stays on this machine's gateway, even in a cluster. */
export const HERE: MachinePeer = { id: '', incarnation: 0, address: '' };

/**
 * Uses only this machine's scheduler.
 * @param capacity how many invocations it takes at a time
 */
export const localSchedulers = (
  { client, gateway, machines }: Pick<ControlCluster, 'client' | 'gateway' | 'machines'>,
  hasResponses: (id: InvocationId) => boolean,
  capacity = INVOCATIONS_MAX,
): Schedulers => ({
  count: () => 1,
  // A single server that is stopping leaves its queued runs for its next startup.
  hasRoom: () =>
    client.unansweredInvocations < capacity && !(machines.isAlone && machines.isStopping()),
  findRunning: () => Promise.resolve(new Map()),
  place: () => HERE,
  reserve: () => () => undefined,
  send: (_machine, request) =>
    gateway.invokeUnlocked({ ...request, hasResponses: hasResponses(request.invocation) }),
  cancel: (_machine, segment) => gateway.cancel(segment),
});

export class Assigner implements Schedulers {
  readonly #cluster: Pick<ControlCluster, 'machines' | 'gateway'>;
  readonly #machines: Machines;
  /**
   * The invocations that this controller has sent to each machine. A machine's own count is only as fresh as
   * its last heartbeat.
   */
  readonly #counts = new Map<MachineId, number>();
  readonly #hasResponses: (id: InvocationId) => boolean;

  constructor(
    cluster: Pick<ControlCluster, 'machines' | 'gateway'>,
    hasResponses: (id: InvocationId) => boolean,
  ) {
    this.#cluster = cluster;
    this.#machines = cluster.machines;
    this.#hasResponses = hasResponses;
  }

  count(): number {
    return Math.max(1, this.#ready().length);
  }

  hasRoom(): boolean {
    return this.#ready().some(({ running }) => running < INVOCATIONS_MAX);
  }

  async findRunning(): Promise<ReadonlyMap<InvocationId, MachinePeer>> {
    const { calls, view } = this.#machines;
    const serving = view().machines.filter(({ state }) => state !== 'joining');
    const found = serving.map(async (machine) => {
      const ids = await calls.call(machine.id, LIST_ASSIGNED, null);
      return (ids ?? []).map((id) => [id, machine] as const);
    });
    return new Map((await Promise.all(found)).flat());
  }

  place(last: MachinePeer | undefined): MachinePeer | undefined {
    const isLast = ({ id, incarnation }: MachinePeer): boolean =>
      id === last?.id && incarnation === last.incarnation;
    if (this.#machines.view().machines.some(isLast)) return last;
    let least: { readonly machine: MachinePeer; readonly load: number } | undefined;
    for (const machine of this.#ready()) {
      // The share of busy time is at most 1, so it only decides ties.
      const load = machine.running + this.#countOf(machine.id) + machine.busy;
      if (least === undefined || load < least.load) least = { machine, load };
    }
    return least?.machine;
  }

  reserve({ id }: Pick<MachinePeer, 'id'>): () => void {
    this.#counts.set(id, this.#countOf(id) + 1);
    return () => void this.#counts.set(id, this.#countOf(id) - 1);
  }

  readonly send: Schedulers['send'] = async ({ id: machine }, sent, segment) => {
    const { recordsOnlyWrites: _onlyForCallers, ...request } = sent;
    const assignment = {
      ...request,
      identity: must(request.identity, 'an accepted invocation has an identity'),
      isRepeated: segment.isRepeated || request.earlier !== undefined,
      isCancelled: segment.isCancelled,
      ...(segment.mustNotStart === true && { mustNotStart: true }),
      hasResponses: this.#hasResponses(request.invocation),
    };
    const release = this.reserve({ id: machine });
    try {
      return await this.#machines.calls.call(machine, ASSIGN, assignment);
    } finally {
      release();
    }
  };

  cancel(machine: MachinePeer, segment: InvocationId): void {
    if (machine === HERE) this.#cluster.gateway.cancel(segment);
    else this.#machines.calls.notify(machine.id, CANCEL_ASSIGNED, segment);
  }

  #countOf(machine: MachineId): number {
    return this.#counts.get(machine) ?? 0;
  }

  #ready() {
    return this.#machines.view().machines.filter(({ state }) => state === 'ready');
  }
}
