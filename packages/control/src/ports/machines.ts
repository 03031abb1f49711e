/**
 * The machines of the cluster, as one of them sees them. A single server has `soleMachine`.
 */
import type { InvocationId, MachineId } from '@stormglass/core';
import type { ClusterView, MachineWaits, Store } from '@stormglass/runtime';
import type { Calls } from './calls.ts';
import type { Peers } from './peers.ts';

export interface EngineStatus {
  readonly kind: 'postgres';
  readonly version: string;
  /** The standbys that a commit may wait for. */
  readonly standbys: number;
  /** The median duration of this machine's recent saves. */
  readonly saveMs: number;
}

export interface Machines {
  readonly self: MachineId;
  readonly incarnation: number;
  /** Whether this is a single server, which has no shared database, so that no machine can join it. */
  readonly isAlone: boolean;
  readonly view: () => ClusterView;
  /** Listens until the returned function is called. */
  readonly onChange: (listener: (view: ClusterView, before: ClusterView) => void) => () => void;
  /** `undefined` while no machine is the controller. */
  readonly controller: () => MachineId | undefined;
  readonly hasLease: () => boolean;
  readonly waits: () => MachineWaits;
  /** This machine's store in the database. A single server has none. */
  readonly store?: Pick<Store, 'load'>;
  /**
   * Whether an invocation on this machine is executing its functions, as opposed to waiting or committing.
   */
  readonly isRunning: (id: InvocationId) => boolean;
  /** Whether this machine reaches none of the others. */
  readonly isIsolated: () => boolean;
  readonly isLinked: (machine: MachineId) => boolean;
  /** Whether nothing has been received from the machine for half a lease. */
  readonly isQuiet: (machine: MachineId) => boolean;
  /** The bytes queued on this machine's links to all other machines. */
  readonly backlogBytes: () => number;
  readonly peers: Peers;
  readonly calls: Calls;
  readonly engine: () => EngineStatus | undefined;
  /** False until this machine has been given its share of the storage nodes, and they all serve. */
  readonly hasShare: () => boolean;
  readonly isStopping: () => boolean;
  /** Stops this machine gracefully, as SIGTERM does. */
  readonly stop: () => void;
  /** Kills this process with SIGKILL, after allowing time for the response to be sent. */
  readonly kill: () => void;
}

/** The machine was ended while it was joining. Its process must exit, but a new process may succeed. */
export class MachineEnded extends Error {
  override readonly name = 'MachineEnded';
}
