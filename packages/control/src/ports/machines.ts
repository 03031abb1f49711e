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
  /** This is a single server: it has no engine, so no machine can join it. */
  readonly isAlone: boolean;
  readonly view: () => ClusterView;
  /** Listens until the returned function is called. */
  readonly onChange: (listener: (view: ClusterView, before: ClusterView) => void) => () => void;
  /** `undefined` while nobody holds the controller. */
  readonly controller: () => MachineId | undefined;
  readonly hasLease: () => boolean;
  readonly waits: () => MachineWaits;
  /** This machine's store in the engine. A single server has none. */
  readonly store?: Pick<Store, 'load'>;
  /** Whether the functions of this machine's invocation are at work, and it neither waits nor commits. */
  readonly isRunning: (id: InvocationId) => boolean;
  /** Whether this machine reaches none of the others. */
  readonly isIsolated: () => boolean;
  readonly isLinked: (machine: MachineId) => boolean;
  /** Whether nothing has come from another machine for half of a lease. */
  readonly isQuiet: (machine: MachineId) => boolean;
  /** The bytes that wait on this machine's links to all others. */
  readonly backlogBytes: () => number;
  readonly peers: Peers;
  readonly calls: Calls;
  readonly engine: () => EngineStatus | undefined;
  /** False until this machine has been given its share of the storage nodes, and they all serve. */
  readonly hasShare: () => boolean;
  readonly isStopping: () => boolean;
  /** Makes this machine stop in order, as SIGTERM does. */
  readonly stop: () => void;
  /** Ends this process with SIGKILL, once the answer to the request has had time to leave. */
  readonly kill: () => void;
}

/** The machine was ended while it joined. Its process has to end, and a new one may well succeed. */
export class MachineEnded extends Error {
  override readonly name = 'MachineEnded';
}
