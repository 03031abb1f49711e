/**
 * Starts the cluster of `npm start`: storage nodes, scheduler and gateway in this process, and each worker
 * in a process of its own.
 */
import { EventEmitter } from 'node:events';
import { join } from 'node:path';
import { EventRouter, soleMachine } from '@stormglass/control';
import { MAIN_SPACE, PYTHON_LABEL, type StorageId } from '@stormglass/core';
import {
  Blobs,
  machineMonotonicMs,
  monotonicNs,
  type ServerHub,
  startMemoryTrimmer,
  type Supervisor,
  systemClock,
} from '@stormglass/node';
import {
  CLOCK_OFF_MS_MIN,
  createServerRoles,
  readLastStart,
  ServerClock,
  type ServerRoles,
  type Store,
  type StoreGroup,
} from '@stormglass/runtime';
import type { Logger } from 'pino';
import type { Config } from '../../config/config.ts';
import { Conditions } from '../../data/conditions.ts';
import { DataFolder } from '../../data/data-folder.ts';
import { BLOBS_FOLDER } from '../../data/folder-layout.ts';
import { createLogWithImages } from './cluster-image.ts';
import { announceIn, blobOptionsOf, type Cluster, type ValueChanges } from './cluster.ts';
import { Eras } from './eras.ts';
import { Incarnations, SERVER_NAME } from './incarnations.ts';
import { nodePorts } from './node-ports.ts';
import { releaseOf } from './release.ts';
import { addWorkers, RoleHost } from './role-host.ts';
import { SECRET_REPLACED, SessionTokenSigner } from './session-token-signer.ts';
import { soleController } from './sole-controller.ts';
import { RefusedRequests } from './refused-requests.ts';
import { installedPackagesOf, type LoadPython, pythonLoaderOf } from './load-python.ts';
import { watchClock } from './watch-clock.ts';
import { recordCipherOf } from './record-cipher.ts';

function startClock(folder: DataFolder, machineMs: () => number, logger: Logger) {
  const startedAtNs = monotonicNs();
  const startedAtMs = machineMs();
  const clock = new ServerClock({
    nowUs: systemClock(startedAtNs).nowUs,
    monotonicMs: machineMonotonicMs(),
    machineMs,
    startedAtMs,
    saved: folder.savedTime,
  });
  clock.onJump((byMs) => {
    if (Math.abs(byMs) <= CLOCK_OFF_MS_MIN) return;
    const seconds = Math.round(Math.abs(byMs) / 1_000).toLocaleString('en');
    logger.warn(
      byMs > 0
        ? `This machine slept for ${seconds} s, or its clock was set ahead.`
        : `This machine's clock was set back by ${seconds} s.`,
    );
  });
  return { clock, startedAtNs, startedAtMs };
}

interface PartDependencies {
  readonly startedAtNs: bigint;
  readonly clock: ServerClock;
  readonly stores: ReadonlyMap<StorageId, Store>;
  readonly storeGroup: StoreGroup;
  readonly incarnations: Incarnations;
  /** The number of this start. */
  readonly boot: number;
  /** The era in the writer ids of this start. */
  readonly era: string | undefined;
  readonly placeholderKey: string;
  readonly conditions: Conditions;
  readonly loadPython: LoadPython;
  readonly blobs: Blobs;
  readonly router: EventRouter;
  readonly valueChanges: ValueChanges | undefined;
}

interface ClusterParts extends Pick<Cluster, 'merges'> {
  readonly hub: ServerHub;
  readonly roles: ServerRoles;
  readonly supervisor: Supervisor;
}

async function startParts(
  config: Config,
  logger: Logger,
  deps: PartDependencies,
): Promise<ClusterParts> {
  const { startedAtNs, stores, incarnations, boot, era } = deps;
  const host = new RoleHost(config, logger, {
    ...deps,
    onEvent: deps.router.append,
    onReplaced: announceIn(deps.valueChanges),
  });
  const { hub } = host;
  const supervisor = await host.openSupervisor({
    storageNodes: [...stores.keys()],
    startedAtNs,
    timekeeper: deps.clock.keeper,
    serverClock: deps.clock,
    era,
    placeholderKey: deps.placeholderKey,
    nextIncarnation: (worker) => incarnations.next(worker),
    takeFamily: (worker) => roles.client.takeFamily(worker),
  });
  const cipher = recordCipherOf(deps.placeholderKey, config.secretsKey);
  const roles: ServerRoles = createServerRoles({
    ...host.roleOptions,
    cipherOf: () => cipher,
    // No other machine could take a call, so the first one that needs Python finds out whether there is any.
    labels: [...config.labels, PYTHON_LABEL],
    stores,
    storeGroup: deps.storeGroup,
    incarnation: boot,
    era,
  });
  for (const role of roles.all) hub.transport.add(role);
  await roles.start();
  return { hub, roles, supervisor, merges: host.merges };
}

/** Resolves when storage has recovered. The workers are still starting then. */
export async function startEmbeddedCluster(config: Config, logger: Logger): Promise<Cluster> {
  const conditions = new Conditions(logger);
  const folder = await DataFolder.open(config, conditions, logger);
  const ports = nodePorts(logger);
  const { clock, startedAtNs, startedAtMs } = startClock(folder, ports.nowMs, logger);
  const { own: ownStore, nodes: stores, group: storeGroup } = folder.stores(clock);
  const incarnations = new Incarnations(ownStore);
  const boot = await incarnations.next(SERVER_NAME, await readLastStart(stores.values()));
  const eras = await Eras.load(ownStore, boot, clock.wallMs());
  const era = await eras.begin(startedAtMs);
  const signer = await SessionTokenSigner.open(ownStore, eras, () => logger.error(SECRET_REPLACED));
  const { log, images } = createLogWithImages();
  const deps: PartDependencies = {
    valueChanges: config.hasPreviews ? new EventEmitter() : undefined,
    router: new EventRouter(log),
    startedAtNs,
    clock,
    stores,
    storeGroup,
    incarnations,
    boot,
    // No backup is older than the first start, so its writer ids cannot come again.
    era: boot === 1 ? undefined : era,
    placeholderKey: signer.placeholderKey,
    conditions,
    loadPython: pythonLoaderOf(config),
    blobs: await Blobs.open(join(config.dataDir, BLOBS_FOLDER), blobOptionsOf(clock, conditions)),
  };
  // Start watching before recovery, so that a commit blocked by a full disk is reported.
  folder.watch();
  const { hub, roles, supervisor, merges } = await startParts(config, logger, deps);
  const joined = addWorkers(supervisor, config.workers);
  const stopTrimming = startMemoryTrimmer(logger);
  const { keeper } = clock;
  const { onBug } = ports;
  const stopWatching = watchClock({
    clock,
    keeper,
    hasEngine: false,
    conditions,
    store: () => ownStore,
    onBug,
  });
  return {
    client: roles.client,
    ring: roles.ring,
    compactor: roles.compactor,
    ports,
    space: MAIN_SPACE,
    gateway: roles.client,
    startedAtMs,
    driftMs: clock.driftMs,
    wallClock: clock,
    supervisor,
    labels: config.labels,
    loadPython: deps.loadPython,
    blobs: deps.blobs,
    packages: installedPackagesOf(config),
    signer,
    eras,
    ownStore,
    folder,
    disk: folder,
    machines: soleMachine(roles.ring.nodes, startedAtMs, ports, releaseOf()),
    conditions,
    merges,
    refusedRequests: new RefusedRequests(),
    log,
    images,
    valueChanges: deps.valueChanges,
    emit: hub.events.emit,
    ...soleController({ router: deps.router, whenLogged: () => hub.whenLogged() }),
    whenWorkersJoined: () => joined,
    close: async () => {
      stopTrimming();
      stopWatching();
      await supervisor.close();
      for (const role of roles.all) role.close();
      await folder.close();
    },
  };
}
