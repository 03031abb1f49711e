/**
 * The real roles in one process, over memory stores. Only the worker processes are missing: a worker is its
 * cache and one executor on the server's own transport.
 */
import type { WorkerStatus } from '@stormglass/contract';
import { EventRouter, soleMachine } from '@stormglass/control';
import { MAIN_SPACE, type WorkerId } from '@stormglass/core';
import { createIsolateHost, decodeForIsolates } from '@stormglass/functions';
import {
  monotonicNs,
  nodeTimers,
  ServerHub,
  signedPlaceholders,
  storedCodec,
  systemClock,
  systemRandom,
} from '@stormglass/node';
import {
  createServerRoles,
  createWorkerRoles,
  memoryStore,
  type Ports,
  type Role,
  roleMessage,
  SCHEDULER,
  type Store,
  type WorkerSetup,
} from '@stormglass/runtime';
import { pino } from 'pino';
import { onTestFinished } from 'vitest';
import { type Cluster, WITHOUT_FOLDER } from '../adapters/cluster/cluster.ts';
import { Eras } from '../adapters/cluster/eras.ts';
import { Incarnations } from '../adapters/cluster/incarnations.ts';
import { nodePorts } from '../adapters/cluster/node-ports.ts';
import { SessionTokenSigner } from '../adapters/cluster/session-token-signer.ts';
import { releaseOf } from '../adapters/cluster/release.ts';
import { soleController } from '../adapters/cluster/sole-controller.ts';
import { Conditions } from '../data/conditions.ts';
import { createLogWithImages } from '../adapters/cluster/cluster-image.ts';
import { RefusedRequests } from '../adapters/cluster/refused-requests.ts';
import { warmUp } from '../adapters/worker/warm-up.ts';

// As a real worker does. Otherwise a process's first call compiles the host within its own time limit, which
// in a space is two seconds.
await warmUp();

const STORAGE = 's1';

export interface TestCluster extends Cluster {
  readonly nodeStore: Store;
  readonly hub: ServerHub;
}

interface TestClusterOptions {
  /** Default 1. With none, invocations wait at the scheduler until a worker is added. */
  readonly workers?: number;
  /** The number of the first worker. Default 1. */
  readonly firstWorker?: number;
  readonly eventCapacity?: number;
  readonly queueMs?: number;
  /** Storage node, scheduler and gateway get each message a turn later, copied and parsed. */
  readonly isDistant?: boolean;
  /** Closes this cluster and starts on its stores, like a server after a crash. */
  readonly restarts?: TestCluster;
  /** By default all time is running time. */
  readonly stoodStillUs?: Ports['stoodStillUs'];
  readonly onEvent?: () => void;
  /** Takes the cluster's `close`, for a caller outside a test. */
  readonly atEnd?: (close: () => Promise<void>) => void;
}

/** The role as if it were on another machine. Its messages stay in order. */
function distant(role: Role): Role {
  let isClosed = false;
  return {
    address: role.address,
    receive: (message) => {
      const copy = roleMessage.parse(structuredClone(message));
      setImmediate(() => {
        if (!isClosed) role.receive(copy);
      });
    },
    close: () => {
      isClosed = true;
      role.close();
    },
  };
}

export function inProcessSupervisor(
  { transport }: ServerHub,
  ports: Ports,
  client: Cluster['client'],
  {
    incarnation,
    firstWorker,
    placeholderKey,
    ...setup
  }: Pick<WorkerSetup, 'incarnation' | 'storages' | 'machine' | 'era'> & {
    readonly firstWorker: number;
    readonly placeholderKey: string;
  },
): Cluster['supervisor'] & { readonly renewWorkers: () => Promise<void> } {
  const workers = new Map<WorkerId, ReturnType<typeof createWorkerRoles>>();
  let lastNumber = firstWorker - 1;
  const report = (worker: WorkerId, status: 'joined' | 'draining' | 'lost'): void =>
    transport.send(SCHEDULER, {
      type: 'scheduler.worker',
      worker,
      executors: [`${worker}/e1`],
      status,
    });
  const supervisor: ReturnType<typeof inProcessSupervisor> = {
    prepareRenewal: async () => undefined,
    renewWorkers: async () => {
      const ended = [...workers.keys()].filter((worker) => supervisor.killWorker(worker));
      await Promise.all(ended.map(() => supervisor.addWorker()));
    },
    workers: () =>
      Array.from(workers, ([id, { cache }]): WorkerStatus => ({
        id,
        pid: process.pid,
        incarnation,
        state: 'running',
        jailed: false,
        thread: 'free',
        executors: [],
        cache: cache.statistics(),
      })),
    spares: () => [],
    failedStarts: () => undefined,
    coldStarts: () => 0,
    pythonBytes: () => 0,
    refresh: async () => undefined,
    addWorker: async () => {
      lastNumber += 1;
      const worker = `w${lastNumber}`;
      const roles = createWorkerRoles({
        worker,
        incarnation,
        family: await client.takeFamily(worker),
        executors: [`${worker}/e1`],
        ...setup,
        ports,
        decodeValue: decodeForIsolates,
        createHost: () =>
          createIsolateHost({
            placeholderOf: signedPlaceholders(placeholderKey),
            stoodStillUs: ports.stoodStillUs,
          }),
      });
      workers.set(worker, roles);
      for (const role of roles.all) transport.add(role);
      report(worker, 'joined');
      return worker;
    },
    drainWorker: (worker) => {
      if (!workers.has(worker)) return false;
      report(worker, 'draining');
      return true;
    },
    killWorker: (worker) => {
      const roles = workers.get(worker);
      if (roles === undefined) return false;
      workers.delete(worker);
      for (const role of roles.all) {
        transport.remove(role.address);
        role.close();
      }
      report(worker, 'lost');
      return true;
    },
  };
  return supervisor;
}

/** The cluster is closed when the current test ends. */
export async function startTestCluster({
  workers = 1,
  firstWorker = 1,
  eventCapacity,
  queueMs,
  isDistant = false,
  restarts,
  stoodStillUs,
  onEvent,
  atEnd = onTestFinished,
}: TestClusterOptions = {}): Promise<TestCluster> {
  await restarts?.close();
  const { ownStore = memoryStore(), nodeStore = memoryStore() } = restarts ?? {};
  const logger = pino({ level: 'silent' });
  const startedAtMs = Date.now();
  const clock = systemClock(monotonicNs());
  const { log, images } = createLogWithImages(eventCapacity);
  const router = new EventRouter(log);
  const hub = new ServerHub({
    clock,
    log: logger,
    onEvent: (entry) => {
      onEvent?.();
      router.append(entry);
    },
  });
  const { transport, events } = hub;
  const ports: Ports = {
    clock,
    timers: nodeTimers,
    random: systemRandom(),
    transport,
    events,
    stoodStillUs,
  };
  const incarnation = await new Incarnations(ownStore).next('api');
  const eras = await Eras.load(ownStore, incarnation);
  await eras.begin(startedAtMs);
  const roles = createServerRoles({
    queueMs,
    ports,
    stores: new Map([[STORAGE, nodeStore]]),
    codecOf: storedCodec,
    incarnation,
    onStoreFailure: (_storage, cause) => {
      throw cause;
    },
    renewWorkers: () => supervisor.renewWorkers(),
    onDrained: (worker) => queueMicrotask(() => void supervisor.killWorker(worker)),
  });
  const signer = await SessionTokenSigner.open(ownStore, eras);
  const supervisor = inProcessSupervisor(hub, ports, roles.client, {
    incarnation,
    firstWorker,
    storages: [STORAGE],
    placeholderKey: signer.placeholderKey,
  });
  const all = isDistant ? roles.all.map(distant) : roles.all;
  for (const role of all) transport.add(role);
  await roles.start();
  const joined = await Promise.all(Array.from({ length: workers }, () => supervisor.addWorker()));
  const close = async (): Promise<void> => {
    for (const role of all) transport.remove(role.address);
    for (const { id } of supervisor.workers()) supervisor.killWorker(id);
    for (const role of all) role.close();
  };
  atEnd(close);
  return {
    hub,
    client: roles.client,
    ring: roles.ring,
    compactor: roles.compactor,
    ports: nodePorts(logger),
    space: MAIN_SPACE,
    gateway: roles.client,
    startedAtMs,
    supervisor,
    signer,
    eras,
    ownStore,
    nodeStore,
    disk: WITHOUT_FOLDER,
    machines: soleMachine(roles.ring.nodes, startedAtMs, nodePorts(logger), releaseOf()),
    conditions: new Conditions(logger),
    log,
    images,
    emit: events.emit,
    ...soleController({ router, whenLogged: () => hub.whenLogged() }),
    merges: { owner: 0, replica: 0 },
    refusedRequests: new RefusedRequests(),
    whenWorkersJoined: async () => joined,
    close,
  };
}
