/**
 * Starts this server as one machine of the cluster in `ENGINE`: it joins, starts its workers, and
 * then gets its share of the storage nodes.
 */
import { hash, randomBytes } from 'node:crypto';
import { EventEmitter } from 'node:events';
import { join as joinPath } from 'node:path';
import {
  Calls,
  EventRouter,
  JointLog,
  MachineEnded,
  type Machines,
  termStore,
} from '@stormglass/control';
import { type MachineId, MAIN_SPACE } from '@stormglass/core';
import { eventPacker } from '@stormglass/history';
import {
  Blobs,
  delayedMs,
  Lending,
  machineMonotonicMs,
  startMemoryTrimmer,
  type Tunnels,
} from '@stormglass/node';
import {
  type ClusterView,
  CONTROLLER,
  createMachine,
  type EngineMeter,
  latestMsOf,
  type Machine,
  type MachineEnd,
  type ReadyMachine,
  type Store,
  Timekeeper,
} from '@stormglass/runtime';
import type { Logger } from 'pino';
import { CannotStart } from '../../config/cannot-start.ts';
import type { Config, EngineConfig } from '../../config/config.ts';
import type { Conditions } from '../../data/conditions.ts';
import { BLOBS_FOLDER } from '../../data/folder-layout.ts';
import { makeScratchFolder, refuseEmbeddedData } from '../../data/scratch-folder.ts';
import { createLogWithImages } from './cluster-image.ts';
import { watchBacklog } from './backlog.ts';
import {
  announceIn,
  blobOptionsOf,
  type Cluster,
  type ValueChanges,
  WITHOUT_FOLDER,
} from './cluster.ts';
import { connectMachine, type MachineConnections } from './connections.ts';
import { bootstrapGeneration, placeholderKeyIn, readBootstrap } from './bootstrap.ts';
import { Incarnations } from './incarnations.ts';
import { loansOf } from './loans.ts';
import { serveMachineCalls, serveWhileStarting } from './machine-calls.ts';
import { emitMachineChanges } from './machine-events.ts';
import { logLosses } from './machine-losses.ts';
import { nodePorts } from './node-ports.ts';
import { releaseOf } from './release.ts';
import { addWorkers, RoleHost } from './role-host.ts';
import { SKEW_MS, WATERMARK_AHEAD_MS, watermarkedEngine } from './watermarked-engine.ts';
import { RefusedRequests } from './refused-requests.ts';
import {
  installedPackagesOf,
  type LoadPython,
  pythonLoaderOf,
  detectPythonVersion,
} from './load-python.ts';
import { watchClock } from './watch-clock.ts';
import { recordCipherOf } from './record-cipher.ts';

const LINK_KEY_BYTES = 32;
/** Time for the answer to a request to kill this machine, which may have to pass two machines. */
const KILL_DELAY_MS = 100;

export interface EngineCluster {
  readonly cluster: Cluster & { readonly machines: Machines & { readonly peers: Tunnels } };
  /** An empty folder that only this machine uses. */
  readonly scratchFolder: string;
  /** Call when the app is built. Until then the other machines keep the storage nodes. */
  readonly takeNodes: () => Promise<void>;
  /** Begins to stop in order. Resolves when the storage nodes have moved, and lent workers are back. */
  readonly drain: () => Promise<void>;
  /** Call after `drain` has begun, when the controller's services have stopped. */
  readonly releaseController: () => void;
}

export interface EngineClusterOptions {
  readonly config: Config;
  readonly settings: EngineConfig;
  readonly logger: Logger;
  /** While the machine starts, they say what it waits for. */
  readonly conditions: Conditions;
  readonly meter: EngineMeter & { readonly saveMs: () => number };
  /** The engine is reached. From now on this machine may be a member, and hold storage nodes. */
  readonly onJoining: () => void;
  readonly onJoined: (id: MachineId) => void;
  /** Somebody has asked this machine to stop in order. */
  readonly onStop: () => void;
  /** This machine is not a member any more, and its process has to end. */
  readonly onEnd: (end: MachineEnd) => void;
}

type MembershipChanges = EventEmitter<{ change: [view: ClusterView, before: ClusterView] }>;

interface Parts {
  readonly connections: MachineConnections;
  readonly clock: Timekeeper;
  readonly conditions: Conditions;
  readonly host: RoleHost;
  readonly python: string | undefined;
  readonly jointLog: JointLog;
  readonly changes: MembershipChanges;
  readonly onController: (store: Store) => void;
}

function makeMachine(options: EngineClusterOptions, parts: Parts): Machine {
  const { config, settings, logger } = options;
  const { connections, clock, conditions, host, changes } = parts;
  const engine = watermarkedEngine(connections.engine, clock);
  const machine: Machine = createMachine({
    ...host.roleOptions,
    cipherFor: (bootstrap) => recordCipherOf(placeholderKeyIn(bootstrap), config.secretsKey),
    python: parts.python,
    roles: host.hub.transport,
    loans: loansOf({
      links: connections.links,
      view: () => machine.view(),
      supervisor: () => host.supervisor,
    }),
    engine,
    meter: options.meter,
    network: connections.links,
    address: connections.address,
    release: releaseOf(),
    settings: {
      storageNodes: settings.storageNodes,
      tokenDigest: config.token === undefined ? '' : hash('sha256', `cluster ${config.token}`),
    },
    leaseMs: settings.leaseMs,
    delayedMs,
    takesNodesLater: true,
    monotonicMs: () => performance.now(),
    newLinkKey: randomBytes(LINK_KEY_BYTES).toString('hex'),
    timekeeper: clock,
    bootstrapGeneration: (store, generation) =>
      engine.withWatermark([...machine.view().holders.keys()], ({ watermarkMs, wasWaiting }) => {
        clock.continueFrom({ watermarkMs: watermarkMs - WATERMARK_AHEAD_MS, wasWaiting });
        return bootstrapGeneration(
          store,
          generation,
          { nowMs: clock.wallMs(), watermarkMs },
          logger,
        );
      }),
    onChange: (view, before) => {
      parts.jointLog.follow(view);
      if (before !== undefined) changes.emit('change', view, before);
    },
    onController: parts.onController,
    onCondition: (condition, detail) => conditions.set(condition, detail),
    onProcessPause: (detail) => logger.warn(detail),
    onEnd: options.onEnd,
  });
  host.hub.relayWith(machine);
  return machine;
}

async function join(machine: Machine): Promise<ReadyMachine> {
  const started = await machine.start();
  if (!('reason' in started)) return started;
  throw started.reason === 'refused'
    ? new CannotStart(started.detail)
    : new MachineEnded(started.detail);
}

/** The parts of the cluster that work once this machine is the controller. */
function controlOf(
  whenHeld: Promise<Store>,
  log: Cluster['log'],
  jointLog: JointLog,
  { hasPreviews }: Config,
) {
  let held: Store | undefined;
  const router = new EventRouter(log);
  const valueChanges: ValueChanges | undefined = hasPreviews ? new EventEmitter() : undefined;
  return {
    ownStore: termStore(() => held),
    whenController: whenHeld.then((store) => (held = store)),
    router,
    valueChanges,
    whenLogged: jointLog.whenLogged,
    logCollector: {
      start: () => {
        jointLog.collect({
          onEvent: router.append,
          onClosed: router.appendClosed,
          onReplaced: announceIn(valueChanges),
        });
        return jointLog.whenLogged();
      },
      stop: () => jointLog.stopCollecting(),
    },
  };
}

/** Each machine reads blobs from the engine itself, so that they do not pass through the controller. */
function openBlobs(
  scratch: string,
  { engine }: MachineConnections,
  whenHeld: Promise<Store>,
  options: ReturnType<typeof blobOptionsOf>,
): Promise<Blobs> {
  let held: Store | undefined;
  void whenHeld.then((store) => (held = store));
  const load = async (key: string) => (await engine.load([{ store: CONTROLLER, key }]))[0]?.bytes;
  return Blobs.open(joinPath(scratch, BLOBS_FOLDER), {
    ...options,
    engine: { reader: { load }, store: termStore(() => held) },
  });
}

async function startOn(
  connections: MachineConnections,
  options: EngineClusterOptions,
  { loadPython, python }: { readonly loadPython: LoadPython; readonly python: string | undefined },
): Promise<EngineCluster> {
  const { config, conditions, logger } = options;
  const scratch = makeScratchFolder(config.dataDir);
  const clock = new Timekeeper(machineMonotonicMs(), Date.now());
  const { log, images } = createLogWithImages();
  const router = new EventRouter();
  const controller = Promise.withResolvers<Store>();
  const blobs = await openBlobs(
    scratch.path,
    connections,
    controller.promise,
    blobOptionsOf(clock, conditions),
  );
  const host = new RoleHost(config, logger, {
    clock,
    conditions,
    loadPython,
    blobs,
    onEvent: (entry) => jointLog.add(router.append(entry), router.isMasking),
    onReplaced: config.hasPreviews ? (key, before) => jointLog.addReplaced(key, before) : undefined,
  });
  const ports = nodePorts(logger, () => Math.floor(latestMsOf(clock)));
  const calls = new Calls(() => connections.links.self.id, connections.links, ports);
  const jointLog: JointLog = new JointLog({
    hub: host.hub,
    links: connections.links,
    calls,
    ports,
    packer: eventPacker,
    nowUs: () => clock.nowUs(),
    onSkipped: (runs) => logger.warn({ runs }, 'the log was too far behind for the traces of runs'),
  });
  const changes: MembershipChanges = new EventEmitter();
  // Each space of the controller listens.
  changes.setMaxListeners(0);
  changes.on(
    'change',
    logLosses(logger, () => performance.now()),
  );
  const onController = controller.resolve;
  const machine = makeMachine(options, {
    connections,
    clock,
    conditions,
    host,
    python,
    jointLog,
    changes,
    onController,
  });
  const endStarting = serveWhileStarting(calls);
  const { id, incarnation, bootstrap, client, ring, compactor, ownStore } = await join(machine);
  options.onJoined(id);
  const { generation, originMs } = machine.view();
  const { eras, signer } = await readBootstrap(bootstrap, generation, clock.wallMs());
  signer.limitTimesTo(() => clock.wallMs() + SKEW_MS);
  const incarnations = new Incarnations(ownStore);
  const supervisor = await host.openSupervisor({
    machine: id,
    timekeeper: clock,
    clusterProtocol: () => machine.view().protocol,
    storageNodes: ring.nodes,
    era: bootstrap.era,
    placeholderKey: signer.placeholderKey,
    nextIncarnation: (worker) => incarnations.next(worker),
    takeFamily: (worker) => client.takeFamily(worker),
  });
  const joined = addWorkers(supervisor, config.workers);
  const lending = new Lending({
    takeProcess: () => supervisor.takeProcess(),
    timekeeper: clock,
    shareTime: machine.shareTime,
    lentMax: config.workersMax,
    log: logger,
  });
  connections.links.onTunnel((tunnel, from) => lending.accept(tunnel, from), 'worker');
  const stopTrimming = startMemoryTrimmer(logger);
  let isStopping = false;
  const machines: EngineCluster['cluster']['machines'] = {
    self: id,
    incarnation,
    isAlone: false,
    view: machine.view,
    onChange: (listener) => {
      changes.on('change', listener);
      return () => changes.off('change', listener);
    },
    controller: () => machine.view().holders.get(CONTROLLER)?.machine,
    hasLease: machine.hasLease,
    waits: machine.waits,
    store: ownStore,
    isRunning: machine.isRunning,
    hasShare: machine.hasShare,
    isIsolated: machine.isIsolated,
    isLinked: connections.links.isLinked,
    isQuiet: connections.links.isQuiet,
    backlogBytes: () =>
      machine
        .view()
        .machines.reduce((sum, peer) => sum + connections.links.backlogBytes(peer.id), 0),
    peers: connections.links,
    calls,
    engine: () => ({ ...connections.engineStatus(), saveMs: options.meter.saveMs() }),
    isStopping: () => isStopping,
    stop: options.onStop,
    kill: () => setTimeout(() => process.kill(process.pid, 'SIGKILL'), KILL_DELAY_MS),
  };
  const stopWatching = watchBacklog(machines, conditions);
  let controllerStore: Store | undefined;
  void controller.promise.then((store) => (controllerStore = store));
  const stopWatchingClock = watchClock({
    clock,
    keeper: clock,
    hasEngine: true,
    conditions,
    store: () => (machines.controller() === id ? controllerStore : undefined),
    onBug: ports.onBug,
  });
  const cluster: EngineCluster['cluster'] = {
    eras,
    signer,
    client,
    ring,
    compactor,
    ports,
    space: MAIN_SPACE,
    gateway: client,
    startedAtMs: originMs,
    supervisor,
    labels: config.labels,
    loadPython,
    blobs,
    packages: installedPackagesOf(config),
    ...controlOf(controller.promise, log, jointLog, config),
    wallClock: clock,
    hasStatistics: () => connections.engine.status().hasStatistics,
    disk: WITHOUT_FOLDER,
    machines,
    conditions,
    merges: host.merges,
    refusedRequests: new RefusedRequests(),
    log,
    images,
    emit: host.hub.events.emit,
    ownEvents: { router, whenLogged: () => host.hub.whenLogged() },
    whenWorkersJoined: () => joined,
    close: async () => {
      stopTrimming();
      stopWatching();
      stopWatchingClock();
      lending.close();
      await supervisor.close();
      await jointLog.close();
      await machine.leave();
      machine.close();
      await connections.close();
      scratch.remove();
    },
  };
  endStarting();
  serveMachineCalls(cluster);
  emitMachineChanges(machines, (change) => host.hub.events.emit(change));
  return {
    cluster,
    scratchFolder: scratch.path,
    takeNodes: machine.takeNodes,
    releaseController: machine.releaseController,
    drain: async () => {
      isStopping = true;
      await Promise.all([machine.drain(), lending.drain()]);
    },
  };
}

/**
 * Resolves when the machine is ready; its workers are still starting then. Throws {@link CannotStart} with
 * the remedy, or {@link MachineEnded}.
 */
export async function startEngineCluster(options: EngineClusterOptions): Promise<EngineCluster> {
  const { config, settings, conditions, logger } = options;
  refuseEmbeddedData(config.dataDir);
  const loadPython = pythonLoaderOf(config);
  // The other machines place calls by this one's first report.
  const [connections, python] = await Promise.all([
    connectMachine(settings, conditions, logger),
    detectPythonVersion(loadPython),
  ]);
  options.onJoining();
  return startOn(connections, options, { loadPython, python });
}
