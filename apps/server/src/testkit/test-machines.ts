/**
 * A cluster in one process: real membership, links, roles and apps, on the in-memory fake of PostgreSQL. A
 * machine starts without workers, so that its invocations wait until the test adds one. Events do not cross
 * machines.
 */
import { EventEmitter } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { EventRouter, type Machines, termStore } from '@stormglass/control';
import { MemoryWorkers } from '@stormglass/control/memory';
import { firstNumberOf, MAIN_SPACE } from '@stormglass/core';
import {
  MachineLinks,
  machineMonotonicMs,
  nodeTimers,
  ServerHub,
  storedCodec,
  systemRandom,
} from '@stormglass/node';
import {
  CONTROLLER,
  createMachine,
  type Engine,
  type MachineOptions,
  memoryEngine,
  type Store,
  Timekeeper,
} from '@stormglass/runtime';
import type { FastifyInstance } from 'fastify';
import { onTestFinished, vi } from 'vitest';
import { type Cluster, WITHOUT_FOLDER } from '../adapters/cluster/cluster.ts';
import {
  bootstrapGeneration,
  placeholderKeyIn,
  readBootstrap,
} from '../adapters/cluster/bootstrap.ts';
import { soleController } from '../adapters/cluster/sole-controller.ts';
import { nodePorts } from '../adapters/cluster/node-ports.ts';
import { buildApp } from '../startup/compose.ts';
import { Conditions } from '../data/conditions.ts';
import { createLogWithImages } from '../adapters/cluster/cluster-image.ts';
import { senderTo, TEST_SETTINGS, type TestApp } from './test-app.ts';
import { testCalls } from './test-calls.ts';
import { inIsolates, supervisorOf } from './test-cluster.ts';
import { RefusedRequests } from '../adapters/cluster/refused-requests.ts';
import { recordCipherOf } from '../adapters/cluster/record-cipher.ts';

const { logger } = TEST_SETTINGS;
const HOST = '127.0.0.1';
const nothing = (): undefined => undefined;

export interface TestMachine {
  readonly cluster: Cluster;
  /** Goes to the controller if the machine cannot answer. */
  readonly send: TestApp['send'];
  /** The machine leaves immediately, and its invocations get no answer. */
  readonly end: () => Promise<void>;
}

const SETTINGS = {
  release: '1.0.0',
  settings: { storageNodes: 3, tokenDigest: '' },
  leaseMs: 20_000,
  newLinkKey: 'ab'.repeat(32),
  monotonicMs: () => performance.now(),
  codecOf: storedCodec,
  onChange: nothing,
  onCondition: nothing,
  onEnd: nothing,
  onDrained: nothing,
  onStoreFailure: (_storage, cause) => {
    throw cause;
  },
} satisfies Partial<MachineOptions>;

async function joinCluster(engine: Engine) {
  const term = Promise.withResolvers<Store>();
  let held: Store | undefined;
  const links = await MachineLinks.listen({ host: HOST, port: 0, log: logger });
  const clock = new Timekeeper(machineMonotonicMs(), Date.now());
  const { log, images } = createLogWithImages();
  const router = new EventRouter(log);
  const hub = new ServerHub({ clock, log: logger, onEvent: router.append });
  const { transport, events } = hub;
  const ports = { clock, timers: nodeTimers, random: systemRandom(), transport, events };
  const merges = { owner: 0, replica: 0 };
  const started: { workers?: MemoryWorkers } = {};
  const machine = createMachine({
    ...SETTINGS,
    onMerges: (role, writes) => {
      merges[role] += writes;
    },
    ports,
    roles: transport,
    engine,
    network: links,
    address: `${HOST}:${links.port}`,
    timekeeper: clock,
    cipherFor: (bootstrap) => recordCipherOf(placeholderKeyIn(bootstrap)),
    bootstrapGeneration: (store, generation) => {
      clock.continueFrom({ watermarkMs: 0 });
      return bootstrapGeneration(store, generation, { nowMs: Date.now(), watermarkMs: 0 }, logger);
    },
    onController: term.resolve,
    renewWorkers: async () => started.workers?.renew(),
  });
  hub.relayWith(machine);
  const ready = await machine.start();
  if ('reason' in ready) throw new Error(ready.detail);
  const { id, incarnation, bootstrap, client, ring, compactor } = ready;
  const machines: Machines = {
    self: id,
    incarnation,
    isAlone: false,
    view: machine.view,
    onChange: () => nothing,
    controller: () => machine.view().holders.get(CONTROLLER)?.machine,
    hasLease: machine.hasLease,
    waits: machine.waits,
    store: ready.ownStore,
    isRunning: machine.isRunning,
    hasShare: () => true,
    isIsolated: machine.isIsolated,
    isLinked: links.isLinked,
    isQuiet: links.isQuiet,
    backlogBytes: () => 0,
    peers: links,
    calls: testCalls(id, links),
    engine: () => ({ kind: 'postgres', version: '', standbys: 0, saveMs: 0 }),
    isStopping: () => false,
    stop: nothing,
    kill: nothing,
  };
  const bootstrapRecords = await readBootstrap(bootstrap, machine.view().generation, Date.now());
  const workers = new MemoryWorkers({
    ...{ ports, transport, client, incarnation },
    ...inIsolates(ports, bootstrapRecords.signer.placeholderKey),
    firstWorker: firstNumberOf(id) + 1,
    storages: ring.nodes,
    machine: id,
    era: bootstrap.era,
  });
  started.workers = workers;
  const supervisor = supervisorOf(workers, incarnation);
  const cluster: Cluster = {
    ...bootstrapRecords,
    ...{ client, ring, compactor, supervisor, machines, log, images },
    ...soleController({ router, whenLogged: () => hub.whenLogged() }),
    ownStore: termStore(() => held),
    whenController: term.promise.then((store) => (held = store)),
    ports: nodePorts(logger),
    space: MAIN_SPACE,
    disk: WITHOUT_FOLDER,
    gateway: client,
    startedAtMs: machine.view().originMs,
    conditions: new Conditions(logger),
    emit: events.emit,
    merges,
    refusedRequests: new RefusedRequests(),
    valueChanges: new EventEmitter(),
    whenWorkersJoined: async () => undefined,
    close: async () => {
      await machine.leave();
      machine.close();
      workers.killAll();
      links.close();
    },
  };
  return cluster;
}

/** The machines end with the current test. The first one is the controller. */
export async function startTestMachines(
  count: number,
  { hasHistory = true, token }: { readonly hasHistory?: boolean; readonly token?: string } = {},
) {
  const engine = memoryEngine({ nowMs: Date.now });
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-machines-'));
  const machines: TestMachine[] = [];
  let controller: FastifyInstance | undefined;
  const start = async (): Promise<TestMachine> => {
    const cluster = await joinCluster(engine);
    const path = join(folder, cluster.machines.self, 'history.sqlite');
    const history = hasHistory ? { path, bytesMax: 16 * 1024 * 1024 } : undefined;
    const security = { ...TEST_SETTINGS.security, token };
    const app = await buildApp({
      ...TEST_SETTINGS,
      security,
      history,
      mirrorsHistory: true,
      cluster,
    });
    void app.whenControlling.then(() => (controller = app));
    const send: TestApp['send'] = async (method, url, body, headers = {}) => {
      const to =
        app.destinationOf({ method, url, headers }).by === 'machine'
          ? app
          : await vi.waitUntil(() => controller, { interval: 5 });
      return senderTo(to)(method, url, body, headers);
    };
    let ended: Promise<void> | undefined;
    const end = async (): Promise<void> => {
      if (controller === app) controller = undefined;
      await app.close();
      await cluster.close();
    };
    return { cluster, send, end: () => (ended ??= end()) };
  };
  onTestFinished(async () => {
    for (const machine of machines.toReversed()) await machine.end();
    rmSync(folder, { recursive: true, force: true });
  });
  while (machines.length < count) machines.push(await start());
  return machines;
}
