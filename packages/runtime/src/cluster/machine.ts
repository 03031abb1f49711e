/**
 * The interface between one machine of a cluster and its host, which is the server or the simulator.
 */
import type { InvocationId, MachineId } from '@stormglass/core';
import type { Gateway } from '../gateway/gateway.ts';
import type { ClusterView } from '../membership/cluster-view.ts';
import type { EngineMeter } from '../membership/engine-stores.ts';
import type { ClusterSettings } from '../membership/join.ts';
import type { MachineEnd } from '../membership/machine-end.ts';
import type { Engine } from '../ports/engine.ts';
import type { MachineNetwork } from '../ports/machine-network.ts';
import type { Ports } from '../ports/ports.ts';
import type { Store } from '../ports/store.ts';
import type { Address, Role } from '../ports/transport.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import type { LoanControl } from '../scheduler/workers/borrowing.ts';
import type { HashRing } from '../storage/hash-ring.ts';
import type { StorageNodeOptions } from '../storage/node-parts.ts';
import type { Compactor } from './compaction.ts';
import type { ServerRolesOptions } from './server-roles.ts';
import type { Timekeeper } from '../time/timekeeper.ts';
import type { RecordCipher } from '../storage/records/encrypted-records.ts';

/** The values that the bootstrapping machine of a generation gives to all machines that join it. */
export interface Bootstrap {
  /** Part of every writer id of the generation. */
  readonly era: string;
  /** An opaque string from the host. The server puts the secret for session tokens in it. */
  readonly shared: string;
}

export interface MachineOptions extends Pick<
  ServerRolesOptions,
  | 'codecOf'
  | 'storageMemoryBytesMax'
  | 'attemptTimeoutMs'
  | 'queueMs'
  | 'hotKeyWrites'
  | 'onMerges'
  | 'onStoreFailure'
  | 'onDrained'
  | 'renewWorkers'
  | 'pool'
  | 'labels'
  | 'onOvertime'
> {
  /**
   * The transport of these ports delivers to this machine's roles and workers, and passes all other messages
   * to `Machine.sendOut`.
   */
  readonly ports: Ports;
  /** Connects a role to `ports.transport`, and disconnects it. */
  readonly roles: { readonly add: (role: Role) => void; readonly remove: (at: Address) => void };
  /** Makes the cipher of the answers and the starts that storage keeps. */
  readonly cipherFor?: ((bootstrap: Bootstrap) => RecordCipher) | undefined;
  readonly loans?: LoanControl | undefined;
  /**
   * This machine's Python version. If it has no Python, its Python functions run on workers borrowed from
   * other machines.
   */
  readonly python?: string | undefined;
  readonly engine: Engine;
  readonly meter?: EngineMeter | undefined;
  readonly network: MachineNetwork;
  /**
   * Lets the simulator lower thresholds, so that its few keys exercise the code paths meant for many keys.
   */
  readonly tuning?:
    | Pick<StorageNodeOptions, 'pace' | 'writesPerPartMax' | 'deltaSizes' | 'answerBudgets'>
    | undefined;
  readonly address: string;
  readonly release: string;
  readonly settings: ClusterSettings;
  /** How long this machine may go without a heartbeat before the others evict it. */
  readonly leaseMs: number;
  /** The clock that measures the lease. Unlike `ports.clock`, it is never adjusted. */
  readonly monotonicMs: () => number;
  /**
   * The total time for which this thread has been delayed, however short each delay was. By default, only
   * process pauses count.
   */
  readonly delayedMs?: (() => number) | undefined;
  /**
   * If true, the machine takes no storage nodes from other machines until {@link Machine.takeNodes} is
   * called.
   */
  readonly takesNodesLater?: boolean | undefined;
  /** The pre-shared key for links, in hex. Used only if the database has no key yet. */
  readonly newLinkKey: string;
  /** Receives the database's time with each heartbeat, and the times that other members share. */
  readonly timekeeper: Timekeeper;
  /**
   * Called if this machine starts a generation, which happens when no other machine is ready and this one
   * holds every store. The callback must start `timekeeper`.
   */
  readonly bootstrapGeneration: (controllerStore: Store, generation: number) => Promise<Bootstrap>;
  /** Called for each epoch that the machine sees in its generation, after the machine has acted on it. */
  readonly onChange: (view: ClusterView, before: ClusterView | undefined) => void;
  /**
   * Called when this machine becomes the controller. It remains the controller until it ends or releases that
   * role.
   */
  readonly onController: (store: Store, term: number) => void;
  /** Sets a condition, or clears it with `undefined`. */
  readonly onCondition: (
    condition: 'engine-unreachable' | 'machine-unreachable',
    detail: string | undefined,
  ) => void;
  /**
   * Called when the lease has lapsed because this process was paused. `detail` gives the cause and the
   * remedy.
   */
  readonly onProcessPause?: ((detail: string) => void) | undefined;
  /**
   * Called when the machine has closed its roles and must not be used again. Called at most once, after
   * `start`.
   */
  readonly onEnd: (end: MachineEnd) => void;
}

/** The identity and the parts of a machine that is ready. */
export interface ReadyMachine {
  readonly id: MachineId;
  readonly incarnation: number;
  readonly bootstrap: Bootstrap;
  readonly client: Gateway;
  readonly ring: HashRing;
  readonly compactor: Compactor;
  /** The store of whichever machine has this id. It holds the incarnations of the machine's workers. */
  readonly ownStore: Store;
}

/** How long this machine's work has been blocked, in milliseconds. Both values are 0 in normal operation. */
export interface MachineWaits {
  /**
   * Without a lease, the time since the last acknowledged heartbeat. Otherwise, how long a stalled save or
   * read has lasted.
   */
  readonly engineMs: number;
  /** The age of the oldest write or gateway request that a storage node has not answered. */
  readonly storageMs: number;
}

export interface Machine {
  /**
   * Resolves when the machine is ready and `client` has the registry, or with the reason why it could not
   * start.
   */
  readonly start: () => Promise<ReadyMachine | MachineEnd>;
  /**
   * Asks for this machine's share of the storage nodes. Resolves when {@link hasShare} is true, or after a
   * short timeout.
   */
  readonly takeNodes: () => Promise<void>;
  /**
   * Becomes true, and stays true, once all the nodes that {@link takeNodes} asked for have arrived and are
   * serving.
   */
  readonly hasShare: () => boolean;
  /** Forwards a message to a role on another machine. Returns false if the message is dropped. */
  readonly sendOut: (to: Address, message: RoleMessage) => boolean;
  readonly backlogBytes: (to: Address) => number;
  /**
   * Sends this machine's time to the other machines. The host calls this when a worker that it has lent out
   * may have written.
   */
  readonly shareTime: () => void;
  /** Available once `start` has resolved. */
  readonly view: () => ClusterView;
  readonly hasLease: () => boolean;
  readonly waits: () => MachineWaits;
  /** Whether an invocation on this machine is executing functions, as opposed to waiting or committing. */
  readonly isRunning: (id: InvocationId) => boolean;
  /** Whether this machine cannot reach any of the other machines, which continue without it. */
  readonly isIsolated: () => boolean;
  /** Resolves when this machine's storage nodes have moved to others. The last machine keeps them. */
  readonly drain: () => Promise<void>;
  /**
   * Hands the controller role to another machine. Call this while the machine drains, after the controller's
   * services have stopped.
   */
  readonly releaseController: () => void;
  /**
   * Leaves the cluster and gives up the controller role, so that the other machines need not wait for the
   * lease to expire.
   */
  readonly leave: () => Promise<void>;
  /** Cancels all timers and closes all roles, without notifying the host or the other machines. */
  readonly close: () => void;
}
