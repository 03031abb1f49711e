/**
 * One machine of a cluster, as its host sees it: the server, or the simulator.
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

/** The values that the bootstrapping machine of a generation gives to all machines that join it. */
export interface Bootstrap {
  /** Part of every writer id of the generation. */
  readonly era: string;
  /** The host's own text; the server has the secret of session tokens in it. */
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
  /** Its transport delivers to this machine's roles and workers, and gives the rest to `Machine.sendOut`. */
  readonly ports: Ports;
  /** Connects a role to `ports.transport`, and disconnects it. */
  readonly roles: { readonly add: (role: Role) => void; readonly remove: (at: Address) => void };
  readonly loans?: LoanControl | undefined;
  /** The version of this machine's Python. Without one, Python functions run on lent workers. */
  readonly python?: string | undefined;
  readonly engine: Engine;
  readonly meter?: EngineMeter | undefined;
  readonly network: MachineNetwork;
  /** For the simulator, whose few keys must reach the code for many. */
  readonly tuning?:
    | Pick<StorageNodeOptions, 'pace' | 'writesPerPartMax' | 'deltaSizes' | 'answerBudgets'>
    | undefined;
  readonly address: string;
  readonly release: string;
  readonly settings: ClusterSettings;
  /** The silence after which the others end this machine. */
  readonly leaseMs: number;
  /** The clock of the lease. Unlike `ports.clock`, it is never adjusted. */
  readonly monotonicMs: () => number;
  /**
   * The sum of this thread's delays, however short each was. By default only the pauses of its process count.
   */
  readonly delayedMs?: (() => number) | undefined;
  /** The machine gets no storage nodes from others until {@link Machine.takeNodes}. */
  readonly takesNodesLater?: boolean | undefined;
  /** The pre-shared key for links, as hex; used only if the engine has none yet. */
  readonly newLinkKey: string;
  /** Gets the engine's time with each beat, and the members'. */
  readonly timekeeper: Timekeeper;
  /**
   * Called if this machine starts a generation: no other is ready, and it holds every store. It starts
   * `timekeeper`.
   */
  readonly bootstrapGeneration: (controllerStore: Store, generation: number) => Promise<Bootstrap>;
  /** Called for each epoch that the machine sees in its generation, once it has acted on it. */
  readonly onChange: (view: ClusterView, before: ClusterView | undefined) => void;
  /** This machine has become the controller. It stays so until it ends, or releases the controller. */
  readonly onController: (store: Store, term: number) => void;
  /** Sets a condition, or clears it with `undefined`. */
  readonly onCondition: (
    condition: 'engine-unreachable' | 'machine-unreachable',
    detail: string | undefined,
  ) => void;
  /** The lease has lapsed because this process was paused. `detail` names the cause and the remedy. */
  readonly onProcessPause?: ((detail: string) => void) | undefined;
  /** The machine has closed its roles and must not be used again. Called at most once, after `start`. */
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
  /** Belongs to whichever machine has this id; it holds the incarnations of its workers. */
  readonly ownStore: Store;
}

/** How long this machine's work has been held up, in milliseconds. Each is 0 while all goes well. */
export interface MachineWaits {
  /** Without a lease, the time since the last acknowledged beat; otherwise that of a stalled save or read. */
  readonly engineMs: number;
  /** The age of the oldest write or request of the gateway that a storage node has not answered. */
  readonly storageMs: number;
}

export interface Machine {
  /** Resolves when the machine is ready and `client` has the registry, or with the reason why not. */
  readonly start: () => Promise<ReadyMachine | MachineEnd>;
  /** Resolves when {@link hasShare} is true, or after a short while. */
  readonly takeNodes: () => Promise<void>;
  /** Turns true once, when the share that {@link takeNodes} asks for has come, and all of it serves. */
  readonly hasShare: () => boolean;
  /** Passes on a message for a role of another machine. Returns false if it is dropped. */
  readonly sendOut: (to: Address, message: RoleMessage) => boolean;
  readonly backlogBytes: (to: Address) => number;
  /** Tells the others its time. The host calls it when a worker that it has lent may have written. */
  readonly shareTime: () => void;
  /** Available once `start` has resolved. */
  readonly view: () => ClusterView;
  readonly hasLease: () => boolean;
  readonly waits: () => MachineWaits;
  /** Whether the functions of this machine's invocation are at work, and it neither waits nor commits. */
  readonly isRunning: (id: InvocationId) => boolean;
  /** Whether it reaches none of the other machines, which continue without it. */
  readonly isIsolated: () => boolean;
  /** Resolves when this machine's storage nodes have moved to others. The last machine keeps them. */
  readonly drain: () => Promise<void>;
  /** Passes the controller on. Call while the machine drains, when the controller's services have stopped. */
  readonly releaseController: () => void;
  /** Gives up the membership, and with it the controller, without making the others wait for the lease. */
  readonly leave: () => Promise<void>;
  /** Cancels all timers and closes all roles, and tells nobody. */
  readonly close: () => void;
}
