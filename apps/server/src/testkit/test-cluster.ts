/**
 * The roles in memory as the HTTP server's `Cluster`: with isolates, the real clock, the log and signatures.
 */
import type { WorkerStatus } from '@stormglass/contract';
import { EventRouter, soleMachine } from '@stormglass/control';
import { type MemoryWorkers, startMemoryRoles } from '@stormglass/control/memory';
import { MAIN_SPACE } from '@stormglass/core';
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
import { memoryStore, type Ports, type Role, roleMessage, type Store } from '@stormglass/runtime';
import { pino } from 'pino';
import { onTestFinished } from 'vitest';
import {
  announceIn,
  type Cluster,
  type ValueChanges,
  WITHOUT_FOLDER,
} from '../adapters/cluster/cluster.ts';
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
import { UseTotals } from '@stormglass/node';
import { writtenPrefixesOf } from '@stormglass/functions/writes';
import { recordCipherOf } from '../adapters/cluster/record-cipher.ts';

// As a real worker does. Otherwise a process's first call compiles the host within its own time limit, which
// in a space is two seconds.
await warmUp();

export interface TestCluster extends Cluster {
  readonly nodeStore: Store;
  readonly hub: ServerHub;
}

interface TestClusterOptions {
  readonly tuning?: Parameters<typeof startMemoryRoles>[0]['tuning'];
  /** Default 1. With none, invocations wait at the scheduler until a worker is added. */
  readonly workers?: number;
  /** The number of the first worker. Default 1. */
  readonly firstWorker?: number;
  readonly eventCapacity?: number;
  /** By default so long that a busy machine causes no refusal. */
  readonly queueMs?: number;
  /** Storage node, scheduler and gateway get each message a turn later, copied and parsed. */
  readonly isDistant?: boolean;
  /** Closes this cluster and starts on its stores, like a server after a crash. */
  readonly restarts?: TestCluster;
  /** By default all time is running time. */
  readonly processPauseUs?: Ports['processPauseUs'];
  readonly onEvent?: () => void;
  /** Gets the replaced values, so that a history can keep them. */
  readonly valueChanges?: ValueChanges;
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

/** The workers' functions run in isolates, as on a server. */
export const inIsolates = ({ processPauseUs }: Ports, placeholderKey: string) => ({
  decodeValue: decodeForIsolates,
  createHost: () =>
    createIsolateHost({ placeholderOf: signedPlaceholders(placeholderKey), processPauseUs }),
});

export const supervisorOf = (
  workers: MemoryWorkers,
  incarnation: number,
): Cluster['supervisor'] => ({
  prepareRenewal: async () => undefined,
  workers: () =>
    Array.from(workers.running, ([id, { cache }]): WorkerStatus => ({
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
  use: new UseTotals(),
  residentBytes: () => [],
  pythonBytes: () => 0,
  refresh: async () => undefined,
  addWorker: workers.add,
  drainWorker: workers.drain,
  killWorker: workers.kill,
});

/** The cluster is closed when the current test ends. */
export async function startTestCluster({
  workers,
  firstWorker,
  eventCapacity,
  queueMs = 60_000,
  isDistant = false,
  restarts,
  processPauseUs,
  onEvent,
  valueChanges,
  tuning,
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
    writtenPrefixesOf,
    transport,
    events: valueChanges ? { ...events, onReplaced: announceIn(valueChanges) } : events,
    processPauseUs,
  };
  const incarnation = await new Incarnations(ownStore).next('api');
  const eras = await Eras.load(ownStore, incarnation, startedAtMs);
  await eras.begin(startedAtMs);
  const signer = await SessionTokenSigner.open(ownStore, eras);
  const cipher = recordCipherOf(signer.placeholderKey);
  const roles = await startMemoryRoles({
    ...{ ports, transport, nodeStore, incarnation, queueMs, workers, firstWorker, tuning },
    ...inIsolates(ports, signer.placeholderKey),
    codecOf: storedCodec,
    cipherOf: () => cipher,
    wrap: isDistant ? distant : undefined,
    onStoreFailure: (_storage, cause) => {
      throw cause;
    },
  });
  const close = async (): Promise<void> => roles.close();
  atEnd(close);
  return {
    hub,
    valueChanges,
    client: roles.client,
    ring: roles.ring,
    compactor: roles.compactor,
    ports: nodePorts(logger),
    space: MAIN_SPACE,
    gateway: roles.client,
    startedAtMs,
    supervisor: supervisorOf(roles.workers, incarnation),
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
    whenWorkersJoined: async () => undefined,
    close,
  };
}
