/**
 * The membership as one machine last saw it.
 */
import type { Labels, MachineId, StorageId } from '@stormglass/core';
import type { StoreName } from '../ports/engine.ts';
import type { MachinePeer } from '../ports/machine-network.ts';
import { type ClusterState, memberIdOf, type Reports } from './cluster-state.ts';

export interface MachineView extends MachinePeer {
  readonly state: 'joining' | 'ready' | 'draining';
  /** Its host has not built its app yet. */
  readonly isStarting?: boolean | undefined;
  readonly release: string;
  /** The invocations in progress at its scheduler, by its last beat. */
  readonly running: number;
  /** The share of its workers' time that went into calls, 0 to 1, by its last beat. */
  readonly busy: number;
  readonly labels?: Labels | undefined;
  /** The version of its Python, if it can run Python functions. */
  readonly python?: string | undefined;
  readonly leaseMs: number;
  /** The storage nodes whose take-over has lasted for a second, by its last beat. */
  readonly takingOver?: readonly StorageId[] | undefined;
  /** A fault in its last report that can cost it its membership. */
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
  /** By the engine's clock, in milliseconds since 1970; `at` of events counts from here on every machine. */
  readonly originMs: number;
  /** The version of the roles' messages that every machine speaks. Nothing newer may pass between them. */
  readonly protocol: number;
  /** When `protocol` rises, by the engine's clock. Absent while an older machine is a member. */
  readonly upgradeAtMs?: number | undefined;
  readonly isCompacting?: boolean | undefined;
  /** In the order of their numbers. */
  readonly machines: readonly MachineView[];
  /** The storage nodes and the controller. One that nobody holds is absent. */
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
