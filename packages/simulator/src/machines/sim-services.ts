/**
 * The services of `packages/control` on one simulated machine.
 */
import {
  AssignedRuns,
  Assigner,
  BatchWriter,
  Calls,
  Catalog,
  type ControlCluster,
  type ControlPorts,
  DurableQueue,
  InvocationService,
  type Machines,
  RemoteRuns,
  RunDirectory,
  RunReporter,
  Schedules,
  Triggers,
} from '@stormglass/control';
import { MAIN_SPACE } from '@stormglass/core';
import {
  CONTROLLER,
  INVOCATIONS_MAX,
  type Machine,
  type ReadyMachine,
  type Store,
} from '@stormglass/runtime';
import { NO_ENDPOINTS, NO_SECRETS, NO_SIGNATURES } from './sim-control-ports.ts';
import { SimRunHistory } from './sim-history.ts';
import type { SimLinksPort } from './sim-machine-links.ts';

export interface SimServicesOptions {
  readonly ports: ControlPorts;
  readonly machine: Machine;
  readonly ready: ReadyMachine;
  readonly links: SimLinksPort;
  readonly isStopping: () => boolean;
}

function make(
  cluster: ControlCluster,
  machines: Machines,
  signal: AbortSignal,
  onOwn?: (record: any) => void,
) {
  const { ports } = cluster;
  const { onBug, nowMs } = ports;
  const scope = { timers: ports.timers, signal };
  const catalog = new Catalog(cluster);
  const history = new SimRunHistory({
    store: cluster.ownStore,
    timers: ports.timers,
    codec: ports.codecOf(String),
    onRecorded: (ids) => invocations.release(ids),
  });
  const assigner = onOwn ? undefined : new Assigner(machines, scope, () => false);
  const queue = new DurableQueue(cluster, scope, INVOCATIONS_MAX, assigner);
  const remote = onOwn
    ? undefined
    : new RemoteRuns({
        machines,
        history,
        queue,
        onEnded: (id) => runs.onAdded(id),
        adopt: (...run) => invocations.adopt(...run),
      });
  const invocations: InvocationService = new InvocationService({
    masking: NO_SECRETS,
    cluster,
    queue,
    assigner,
    machine: onOwn && machines.self,
    catalog,
    history,
    nowMs,
    onBug,
    onSettled: (record, isAccepted) => (onOwn ? onOwn(record) : runs.onSettled(record, isAccepted)),
  });
  const runs: RunDirectory = new RunDirectory({
    invocations,
    remote,
    history,
    log: { trace: () => [] },
    store: cluster.ownStore,
    turns: ports.turns,
    pinsMax: undefined,
    epochMs: 0,
    whenLogged: async () => undefined,
    onBug,
  });
  const triggers = new Triggers({ cluster, catalog, endpoints: NO_ENDPOINTS });
  return {
    cluster,
    catalog,
    history,
    remote,
    invocations,
    runs,
    triggers,
    batches: new BatchWriter({ cluster, catalog, triggers }),
  };
}

export type Services = ReturnType<typeof make>;

export class SimServices {
  /** Whether the controller's services take requests. */
  isLeading = false;
  all: Services;
  readonly own: Services;
  readonly #life = new AbortController();
  readonly #machines: Machines;
  readonly #reporter: RunReporter;
  #schedules: Schedules | undefined;

  constructor({ ports, machine, ready, links, isStopping }: SimServicesOptions) {
    const { id, incarnation, client, ownStore } = ready;
    const nothing = (): undefined => undefined;
    const machines: Machines = {
      ...machine,
      self: id,
      incarnation,
      onChange: () => nothing,
      controller: () => machine.view().holders.get(CONTROLLER)?.machine,
      isLinked: links.isLinked,
      isQuiet: () => false,
      backlogBytes: () => 0,
      peers: links,
      calls: new Calls(() => id, links, ports),
      engine: () => ({ kind: 'postgres', version: '', standbys: 0, saveMs: 0 }),
      isStopping,
      stop: nothing,
      kill: nothing,
    };
    this.#machines = machines;
    const { signal } = this.#life;
    const cluster = {
      ports,
      space: MAIN_SPACE,
      gateway: client,
      client,
      signer: NO_SIGNATURES,
      emit: nothing,
      ownStore,
      machines,
    };
    this.own = make(cluster, machines, signal, (record) => {
      this.#reporter.add(record);
      this.own.invocations.release([record.id]);
    });
    this.all = this.own;
    this.#reporter = new RunReporter(
      machines,
      this.own.invocations,
      { timers: ports.timers, signal },
      ports.onBug,
    );
    void new AssignedRuns(machines, client, signal, () => true);
    this.own.triggers.follow(signal);
  }

  async lead(ownStore: Store): Promise<void> {
    const { signal } = this.#life;
    const all = make({ ...this.own.cluster, ownStore }, this.#machines, signal);
    this.#schedules = new Schedules(all);
    await all.cluster.client.whenRegistryIsCurrent();
    await Promise.all([all.catalog.load(), all.history.open()]);
    await all.triggers.lead(signal);
    await all.batches.undoInterrupted(signal);
    await all.invocations.resume();
    all.remote?.start(signal);
    await this.#schedules.start(signal);
    this.all = all;
    this.isLeading = !signal.aborted;
  }

  async close(): Promise<void> {
    await this.#reporter.drain();
    this.#life.abort();
    await this.#schedules?.whenStopped();
    await this.all.history.close();
  }
}
