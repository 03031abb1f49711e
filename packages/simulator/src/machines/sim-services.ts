/**
 * The services of `main` on one simulated machine or single server: the server's own lists, on simulated ports.
 */
import {
  Calls,
  type ControlCluster,
  type ControlPorts,
  type Machines,
  deliverNotes,
  type InSpace,
  makeSpaceControl,
  NO_DISK,
  RECORDS,
  retryIdOf,
  ServiceList,
  type SpaceControl,
  termStore,
} from '@stormglass/control';
import {
  MemoryHistory,
  NO_CIPHER,
  NO_ENDPOINTS,
  NO_SECRETS,
  NO_SIGNATURES,
} from '@stormglass/control/memory';
import { type InvocationId, MAIN_SPACE } from '@stormglass/core';
import {
  CONTROLLER,
  type Gateway,
  type Machine,
  type ReadyMachine,
  type Store,
} from '@stormglass/runtime';
import type { Planted } from '../cluster/planted.ts';
import type { SmallBudgets } from '../schedule/scenario.ts';
import type { SimEventLog } from '../world/sim-event-sink.ts';
import type { SimLifetime } from '../world/sim-lifetime.ts';
import { SimJointLog } from './sim-joint-log.ts';
import type { SimLinksPort } from './sim-machine-links.ts';

export interface SimServicesOptions {
  readonly ports: ControlPorts;
  readonly client: Gateway;
  readonly machines: Machines;
  readonly lifetime: SimLifetime;
  readonly log: Pick<SimEventLog, 'sinkOf' | 'trace'>;
  /** The links of a machine that sends its events to the controller. */
  readonly jointLogLinks?: SimLinksPort | undefined;
  readonly budgets: SmallBudgets | undefined;
  readonly planted: Planted | undefined;
  readonly onLinkRemoved: (run: InvocationId, areRunsForgotten: boolean) => void;
}

interface MemberOptions {
  readonly ports: ControlPorts;
  readonly machine: Machine;
  readonly ready: ReadyMachine;
  readonly links: SimLinksPort;
  readonly onChange: Machines['onChange'];
  readonly isStopping: () => boolean;
}

/** A process that has the services, as their clients see it. */
export interface ServiceHost {
  readonly name: string;
  readonly lifetime: SimLifetime;
  /** Resolves when it dies. */
  readonly lost: Promise<'lost'>;
  readonly services: SimServices | undefined;
  /** The clients' requests in flight. */
  requests: number;
}

export interface Services extends SpaceControl {
  readonly cluster: ControlCluster;
  readonly history: Pick<MemoryHistory, 'isFull'>;
}

/** The runs that wait in the queue, counted again. */
export const waitingIn = ({ invocations }: Services): number =>
  [...invocations.accepted.table.all()].filter(({ state }) =>
    ['on-hold', 'held', 'queued', 'paused'].includes(state.status),
  ).length;

const nothing = (): undefined => undefined;

/** The cluster, as one of its members sees it. */
export function machinesOf(options: MemberOptions): Machines {
  const { ports, machine, ready, links, onChange, isStopping } = options;
  const { view, hasLease, waits, isRunning, isIsolated } = machine;
  return {
    ...{ view, hasLease, waits, isRunning, hasShare: () => true, isIsolated, onChange, isStopping },
    self: ready.id,
    incarnation: ready.incarnation,
    store: ready.ownStore,
    isAlone: false,
    controller: () => view().holders.get(CONTROLLER)?.machine,
    isLinked: links.isLinked,
    isQuiet: () => false,
    backlogBytes: () => 0,
    peers: links,
    calls: new Calls(() => ready.id, links, ports),
    engine: nothing,
    stop: nothing,
    kill: nothing,
  };
}

export class SimServices {
  readonly all: Services;
  readonly history: MemoryHistory;
  readonly jointLog: SimJointLog | undefined;
  /** Whether the controller's services take requests. */
  isLeading = false;
  /** Whether its term is over, or will never begin. */
  isClosed = false;
  readonly #ofController: ServiceList;
  #store: Store | undefined;
  #requests = 0;

  constructor(options: SimServicesOptions) {
    const {
      ports,
      client,
      machines,
      lifetime,
      log,
      jointLogLinks,
      budgets = {},
      planted,
    } = options;
    const store = termStore(() => this.#store);
    const remove: Store['remove'] = (keys) => {
      const { prefix } = RECORDS.retried;
      for (const key of keys.filter((candidate) => candidate.startsWith(prefix))) {
        const run = key.slice(prefix.length);
        const areForgotten = [run, retryIdOf(run)].every((id) => this.history.hadForgotten(id));
        options.onLinkRemoved(run, areForgotten);
      }
      return store.remove(keys);
    };
    const ownStore = { ...store, remove };
    const cluster: ControlCluster = {
      ...{ ports, client, ownStore, machines },
      space: MAIN_SPACE,
      gateway: client,
      signer: NO_SIGNATURES,
      disk: NO_DISK,
      emit: log.sinkOf(lifetime).emit,
    };
    const history = new MemoryHistory({
      store: ownStore,
      timers: ports.timers,
      codec: ports.codecOf(String),
      onRecorded: (ids) => this.all.invocations.release(ids),
    });
    history.runsMax = budgets.historyRuns ?? Infinity;
    this.history = history;
    this.jointLog = jointLogLinks && new SimJointLog(cluster, jointLogLinks);
    const control = makeSpaceControl({
      ...{ cluster, history, budgets: budgets.queue, capacity: budgets.capacity },
      masking: NO_SECRETS,
      cipher: NO_CIPHER,
      endpoints: NO_ENDPOINTS,
      settings: [],
      keepsValues: false,
      whenAble: () => history.open(),
      log,
      epochMs: 0,
      whenLogged: async () => undefined,
    });
    planted?.services?.(control);
    this.all = { ...control, cluster, history };
    // Other spaces have no services here, and their functions start nothing.
    const inMain: InSpace = (_space, work) => work(control.noteRuns).then(() => true);
    this.#ofController = new ServiceList([
      { stop: () => history.close() },
      control.ofController,
      { start: (term) => deliverNotes(cluster, inMain, term) },
      ...(this.jointLog ? [this.jointLog.collector] : []),
    ]);
  }

  /** Call when the machine has become the controller. */
  async lead(store: Store): Promise<void> {
    this.#store = store;
    await this.#ofController.start();
    this.isLeading = !this.isClosed;
  }

  /** Counts a request to these services, or to another space, until it has its answer. */
  count<Answer>(answer: Promise<Answer>): Promise<Answer> {
    this.#requests += 1;
    return answer.finally(() => (this.#requests -= 1));
  }

  /** Whether a request in flight would fail without the controller. Synchronous calls would not. */
  get isTermNeeded(): boolean {
    const { invocations } = this.all;
    return this.#requests > invocations.calls.length || invocations.runsThatNeedTerm().length > 0;
  }

  async endTerm(): Promise<void> {
    this.isClosed = true;
    this.isLeading = false;
    await this.#ofController.stop();
  }

  async close(): Promise<void> {
    await this.endTerm();
    await this.all.ofMachine.stop();
  }
}
