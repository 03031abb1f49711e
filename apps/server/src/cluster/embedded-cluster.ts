/**
 * Starts the cluster of `npm start`: storage nodes, scheduler and gateway in this process, and each worker
 * in a process of its own.
 */
import { EventEmitter } from 'node:events';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import type { FailedStarts } from '@stormglass/contract';
import { MAIN_SPACE, type StorageId, unqualify, type WorkerId } from '@stormglass/core';
import {
  monotonicNs,
  nodeTimers,
  ServerHub,
  startMemoryTrimmer,
  storedCodec,
  Supervisor,
  systemClock,
  systemRandom,
} from '@stormglass/node';
import {
  type Clock,
  createServerRoles,
  type Ports,
  readStart,
  SCHEDULER,
  type ServerRoles,
  type Store,
} from '@stormglass/runtime';
import type { Logger } from 'pino';
import type { Config } from '../config/config.ts';
import { Conditions } from '../data/conditions.ts';
import { DataFolder } from '../data/data-folder.ts';
import { StoreFailed } from '../data/store-failed.ts';
import { createLogWithImages } from '../event-log/cluster-image.ts';
import { EventRouter } from '../event-log/event-router.ts';
import type { Cluster, ValueChanges } from './cluster.ts';
import { Eras } from './eras.ts';
import { Incarnations } from './incarnations.ts';
import { SessionTokenSigner } from './session-token-signer.ts';

const WORKER_ENTRY = fileURLToPath(new URL('../worker/worker-main.ts', import.meta.url));
/** The folders of the installation that a jailed worker may read. */
const WORKER_CODE_PATHS = ['apps/server', 'packages', 'node_modules'].map((path) =>
  fileURLToPath(new URL(`../../../../${path}`, import.meta.url)),
);

/** One spare process is enough: its replacement starts as soon as it becomes a worker. */
const SPARES = 1;

/** Smaller clock errors are not logged. */
const CLOCK_ERROR_MS_MIN = 5_000;

interface PartDependencies {
  readonly startedAtNs: bigint;
  readonly startedAtWallMs: number;
  readonly clock: Clock;
  readonly stores: ReadonlyMap<StorageId, Store>;
  readonly incarnations: Incarnations;
  /** The number of this start. */
  readonly boot: number;
  /** The era in the writer ids of this start. */
  readonly era: string | undefined;
  readonly conditions: Conditions;
  readonly router: EventRouter;
  readonly valueChanges: ValueChanges | undefined;
}

const describeFailedStarts = ({ reason }: FailedStarts): string =>
  `No new worker starts: ${reason.replace(/\.$/u, '')}. It is tried again with growing delay. ` +
  'Check the free memory and the limits on open files and processes (ulimit -n, -u).';

interface ClusterParts {
  readonly hub: ServerHub;
  readonly roles: ServerRoles;
  readonly supervisor: Supervisor;
}

async function startParts(
  config: Config,
  logger: Logger,
  deps: PartDependencies,
): Promise<ClusterParts> {
  const { startedAtNs, startedAtWallMs, clock, stores, incarnations, boot, era, conditions } = deps;
  const log = logger.child({ part: 'cluster' });
  const hub = new ServerHub({
    clock,
    log,
    omitsPreviews: !config.hasPreviews,
    onEvent: deps.router.append,
  });
  const ports: Ports = {
    clock,
    timers: nodeTimers,
    random: systemRandom(),
    transport: hub.transport,
    events: {
      ...hub.events,
      onReplaced: (key, before) => {
        const { space, name } = unqualify(key);
        deps.valueChanges?.emit(`replaced in ${space}`, name, before);
      },
    },
  };
  const supervisor = await Supervisor.open({
    hub,
    entry: WORKER_ENTRY,
    jail: { codePaths: WORKER_CODE_PATHS },
    storageNodes: [...stores.keys()],
    startedAtNs,
    startedAtWallMs,
    era,
    onFailedStarts: (failed) =>
      conditions.set('worker-start-failed', failed && describeFailedStarts(failed)),
    nextIncarnation: (worker: WorkerId) => incarnations.next(worker),
    takeFamily: (worker: WorkerId) => roles.client.takeFamily(worker),
    report: (message) => hub.transport.send(SCHEDULER, message),
    log,
    executorsPerWorker: config.executors,
    expected: config.workers,
    spares: SPARES,
  });
  const roles: ServerRoles = createServerRoles({
    ports,
    stores,
    codecOf: storedCodec,
    incarnation: boot,
    era,
    storageMemoryBytesMax: config.storageMemoryMb * 1024 * 1024,
    attemptTimeoutMs: config.attemptTimeoutMs,
    onStoreFailure: (storage, cause) => {
      // A store that fails may have lost bytes; nothing may be acknowledged any more.
      throw new StoreFailed(storage, cause);
    },
    onDrained: (worker) => supervisor.stopWorker(worker),
    onOvertime: (worker, { function: name, invocation }) => {
      const reason = `${name} did not end although ${invocation} was over`;
      supervisor.killWorker(worker, reason);
    },
    pool: {
      workersMax: config.workersMax,
      cores: availableParallelism(),
      add: (over) => {
        supervisor.addWorker({ isExtra: true }).then(over, over);
      },
      drain: (worker) => supervisor.drainWorker(worker),
      missing: () => supervisor.missing(),
    },
  });
  for (const role of roles.all) hub.transport.add(role);
  await roles.start();
  return { hub, roles, supervisor };
}

/** Resolves when storage has recovered. The workers are still starting then. */
export async function startEmbeddedCluster(config: Config, logger: Logger): Promise<Cluster> {
  const conditions = new Conditions(logger);
  const folder = await DataFolder.open(config, conditions, logger);
  const startedAtNs = monotonicNs();
  const startedAtMs = Date.now();
  const startedAtWallMs = folder.wallMsAt(startedAtMs);
  if (Math.abs(startedAtWallMs - startedAtMs) > CLOCK_ERROR_MS_MIN) {
    const time = new Date(startedAtWallMs).toISOString();
    logger.warn(
      `Timestamps go on from ${time}, the time of the last write. Check this machine's clock.`,
    );
  }
  const clock = systemClock(startedAtNs, startedAtWallMs);
  const { own: ownStore, nodes: stores } = folder.stores(clock);
  const incarnations = new Incarnations(ownStore);
  const starts = await Promise.all(Array.from(stores.values(), readStart));
  const boot = await incarnations.next(
    'api',
    Math.max(...starts.map((start) => Number(start) || 0)),
  );
  const eras = await Eras.load(ownStore, boot);
  const era = await eras.begin(startedAtMs);
  const signer = await SessionTokenSigner.open(ownStore, eras, () =>
    logger.error(
      'The secret of session tokens was damaged and is replaced. Clients have to begin new sessions.',
    ),
  );
  const { log, images } = createLogWithImages();
  const deps: PartDependencies = {
    valueChanges: config.hasPreviews ? new EventEmitter() : undefined,
    router: new EventRouter(log),
    startedAtNs,
    startedAtWallMs,
    clock,
    stores,
    incarnations,
    boot,
    // No backup is older than the first start, so its writer ids cannot come again.
    era: boot === 1 ? undefined : era,
    conditions,
  };
  // Start watching before recovery, so that a commit blocked by a full disk is reported.
  folder.watch();
  const { hub, roles, supervisor } = await startParts(config, logger, deps);
  const joined = Promise.all(Array.from({ length: config.workers }, () => supervisor.addWorker()));
  // A failure is reported through `whenWorkersJoined`.
  joined.catch(() => undefined);
  const stopTrimming = startMemoryTrimmer(logger);
  return {
    client: roles.client,
    ring: roles.ring,
    space: MAIN_SPACE,
    gateway: roles.client,
    startedAtMs,
    supervisor,
    signer,
    eras,
    ownStore,
    folder,
    conditions,
    log,
    router: deps.router,
    images,
    valueChanges: deps.valueChanges,
    whenLogged: () => hub.whenLogged(),
    whenWorkersJoined: () => joined,
    close: async () => {
      stopTrimming();
      await supervisor.close();
      for (const role of roles.all) role.close();
      await folder.close();
    },
  };
}
