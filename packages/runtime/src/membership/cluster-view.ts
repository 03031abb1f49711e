/**
 * The membership as one machine last saw it.
 */
import type { Labels, MachineId, StorageId } from '@stormglass/core';
import type { StoreName } from '../ports/engine.ts';
import type { MachinePeer } from '../ports/machine-network.ts';
import { type ClusterState, memberIdOf, type Reports } from './cluster-state.ts';

export interface MachineView extends MachinePeer {
  readonly state: 'joining' | 'ready' | 'draining';
  /** True while the machine's host is still building its app. */
  readonly isStarting?: boolean | undefined;
  readonly release: string;
  /** The number of invocations in progress at the machine's scheduler, as of its last heartbeat. */
  readonly running: number;
  /** The fraction of its workers' time spent in calls, from 0 to 1, as of its last heartbeat. */
  readonly busy: number;
  readonly labels?: Labels | undefined;
  /** The version of its Python, if it can run Python functions. */
  readonly python?: string | undefined;
  readonly leaseMs: number;
  /** The storage nodes whose takeover had lasted for a second, as of its last heartbeat. */
  readonly takingOver?: readonly StorageId[] | undefined;
  /** A fault in the machine's last report that may force it to leave the cluster. */
  readonly trouble?: 'stalled' | 'unlinked' | undefined;
}

export interface Holder {
  readonly machine: MachineId;
  readonly term: number;
}

export interface ClusterView {
  readonly epoch: number;
  /** Counts the starts of the whole cluster, and its compactions. */
  readonly generation: number;
  /**
   * The time origin, in Unix milliseconds by the database's clock. On every machine, the `at` of an event
   * counts from here.
   */
  readonly originMs: number;
  /**
   * The protocol version that all machines use for role messages. They must not send each other anything
   * newer.
   */
  readonly protocol: number;
  /** When `protocol` will be raised, by the database's clock. Absent while an older machine is a member. */
  readonly upgradeAtMs?: number | undefined;
  readonly isCompacting?: boolean | undefined;
  /** The members, sorted by machine number. */
  readonly machines: readonly MachineView[];
  /** The holder of each storage node and of the controller. A store without a holder has no entry. */
  readonly holders: ReadonlyMap<StoreName, Holder>;
}

export function viewOf(state: ClusterState, reports: Reports): ClusterView {
  const machines = state.members.map((member): MachineView => {
    const { id, incarnation, address, release, leaseMs, isStarting } = member;
    const {
      running = 0,
      busy = 0,
      labels,
      python,
      isStalled,
      takingOver,
      unlinked = [],
    } = reports.get(memberIdOf(member)) ?? {};
    const linkTrouble = unlinked.length > 0 ? 'unlinked' : undefined;
    const trouble = isStalled === true ? 'stalled' : linkTrouble;
    return {
      id,
      incarnation,
      address,
      state: member.state,
      release,
      running,
      busy,
      labels,
      python,
      leaseMs,
      trouble,
      ...(isStarting && { isStarting }),
      ...(takingOver && { takingOver }),
    };
  });
  const holders = new Map<StoreName, Holder>();
  for (const [store, { machine, term }] of Object.entries(state.stores)) {
    if (machine !== undefined) holders.set(store, { machine, term });
  }
  const { epoch, generation, originMs, protocol, upgradeAtMs } = state;
  const isCompacting = state.compaction !== undefined;
  return { epoch, generation, originMs, protocol, upgradeAtMs, isCompacting, machines, holders };
}
