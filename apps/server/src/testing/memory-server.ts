/**
 * A single server in the process of a test: the real roles and the real services of `main`, over stores in
 * memory and the test's clock.
 */
import { logEntry, type RuntimeEvent } from '@stormglass/contract';
import {
  type ControlCluster,
  type ControlPorts,
  deliverNotes,
  type EventLog,
  makeSpaceControl,
  NO_DISK,
  soleMachine,
  type SpaceControl,
} from '@stormglass/control';
import { MAIN_SPACE } from '@stormglass/core';
import { LinkTransport } from '@stormglass/node/link-transport';
import { systemRandom } from '@stormglass/node/system-ports';
import {
  createServerRoles,
  createWorkerRoles,
  type FunctionHost,
  memoryStore,
  plainDataCodec,
  type Ports,
  type ReadableSecrets,
  SCHEDULER,
} from '@stormglass/runtime';
import {
  NO_CIPHER,
  NO_ENDPOINTS,
  NO_SECRETS,
  NO_SIGNATURES,
  SimRunHistory,
} from '@stormglass/simulator/control-ports';
import type { TestClock } from './test-clock.ts';

const [STORAGE, WORKER, EXECUTOR] = ['s1', 'w1', 'w1/e1'];

export interface MemoryServer extends SpaceControl {
  readonly cluster: ControlCluster;
}

interface MemoryServerOptions {
  readonly clock: TestClock;
  readonly host: FunctionHost;
  readonly readable: ReadableSecrets;
  readonly onEvent: (event: RuntimeEvent) => void;
}

async function startRoles(ports: Ports, transport: LinkTransport, options: MemoryServerOptions) {
  const roles = createServerRoles({
    ports,
    stores: new Map([[STORAGE, memoryStore()]]),
    codecOf: plainDataCodec,
    incarnation: 1,
    onStoreFailure: (_storage, cause) => options.clock.fail(cause),
    onDrained: () => undefined,
  });
  for (const role of roles.all) transport.add(role);
  await roles.start();
  const [worker, executors] = [WORKER, [EXECUTOR]];
  const ofWorker = createWorkerRoles({
    ...{ worker, executors, ports },
    incarnation: 1,
    family: await roles.client.takeFamily(worker),
    storages: [STORAGE],
    createHost: () => options.host,
  });
  for (const role of ofWorker.all) transport.add(role);
  transport.send(SCHEDULER, { type: 'scheduler.worker', worker, executors, status: 'joined' });
  return roles;
}

function controlPortsOf({ clock, random, timers }: Ports, onBug: TestClock['fail']): ControlPorts {
  const add = (job: Iterator<unknown>): void =>
    timers.inLaterTurn(() => {
      if (job.next().done !== true) add(job);
    });
  return {
    ...{ clock, random, timers, onBug },
    nowMs: clock.wallMs,
    turns: {
      add,
      isSliceOver: () => false,
      nextTurn: () => new Promise((resolve) => timers.inLaterTurn(resolve)),
      finish: async (job) => {
        for (let step = job.next(); ; step = job.next()) if (step.done === true) return step.value;
      },
    },
    codecOf: plainDataCodec,
    warn: (cause, message) => onBug(new Error(message, { cause })),
  };
}

/** It holds nothing that would keep the process alive, and so needs no end. */
export async function startMemoryServer(options: MemoryServerOptions): Promise<MemoryServer> {
  const { clock, readable, onEvent } = options;
  const traces = new Map<string | undefined, ReturnType<EventLog['trace']>[number][]>();
  const emit: Ports['events']['emit'] = (event, at = clock.nowUs()) => {
    const entry = logEntry(at, event);
    if (entry.invocation === undefined) return;
    const trace = traces.get(entry.invocation) ?? [];
    traces.set(entry.invocation, trace);
    trace.push({ kind: entry.kind, text: () => entry.text() });
    onEvent(entry.event());
  };
  const transport = new LinkTransport({ sendOut: () => false });
  const ports: Ports = {
    clock: { nowUs: clock.nowUs, wallMs: clock.nowMs },
    timers: clock,
    random: systemRandom(),
    transport,
    events: { emit, isListening: () => true },
  };
  const { client, ring } = await startRoles(ports, transport, options);
  const [controlPorts, ownStore, epochMs] = [
    controlPortsOf(ports, clock.fail),
    memoryStore(),
    clock.nowMs(),
  ];
  const cluster: ControlCluster = {
    ...{ client, ownStore, emit },
    ports: controlPorts,
    machines: soleMachine(ring.nodes, epochMs, controlPorts, 'test'),
    space: MAIN_SPACE,
    gateway: client,
    signer: NO_SIGNATURES,
    disk: NO_DISK,
  };
  const history = new SimRunHistory({
    store: ownStore,
    timers: clock,
    codec: plainDataCodec(String),
    onRecorded: (ids) => control.invocations.release(ids),
  });
  const control: SpaceControl = makeSpaceControl({
    ...{ cluster, history, epochMs },
    masking: { ...NO_SECRETS, readable: readable.size > 0 ? readable : undefined },
    cipher: NO_CIPHER,
    endpoints: NO_ENDPOINTS,
    settings: [],
    keepsValues: false,
    whenAble: () => history.open(),
    log: { trace: (id) => traces.get(id) ?? [] },
    whenLogged: async () => undefined,
  });
  await control.ofMachine.start();
  await control.ofController.start();
  const { signal } = control.invocations.scope;
  deliverNotes(cluster, (_space, work) => work(control.noteRuns).then(() => true), signal);
  return { ...control, cluster };
}
