/**
 * A single server inside a test's process: the real roles and the real services of `main`, over in-memory
 * stores. The test supplies the clock and the host that runs the functions.
 */
import { logEntry, type RuntimeEvent } from '@stormglass/contract';
import { MAIN_SPACE } from '@stormglass/core';
import {
  type FunctionHost,
  LinkTransport,
  memoryStore,
  plainDataCodec,
  type Ports,
  type Random,
  type ReadableSecrets,
  type Store,
  type Timers,
} from '@stormglass/runtime';
import type { EventLog } from '../log/event-log.ts';
import { type ControlCluster, NO_DISK } from '../ports/cluster.ts';
import type { ControlPorts } from '../ports/ports.ts';
import { soleMachine } from '../ports/sole-machine.ts';
import { makeSpaceControl, type SpaceControl } from '../spaces/space-control.ts';
import { deliverNotes } from '../triggers/note-delivery.ts';
import { NO_CIPHER, NO_ENDPOINTS, NO_SECRETS, NO_SIGNATURES } from './absent-ports.ts';
import { MemoryHistory } from './memory-history.ts';
import { type MemoryRoles, startMemoryRoles } from './memory-roles.ts';

export interface MemoryClock extends Timers {
  readonly nowUs: () => number;
  /** Milliseconds since 1970. */
  readonly nowMs: () => number;
  /** Receives every unexpected error. */
  readonly fail: (error: unknown) => void;
}

export interface MemoryCluster extends ControlCluster, Pick<MemoryRoles, 'workers' | 'close'> {
  readonly nodeStore: Store;
  /** Counts the starts on these stores. */
  readonly incarnation: number;
  readonly log: Pick<EventLog, 'trace'>;
}

export interface MemoryServer extends SpaceControl {
  readonly cluster: MemoryCluster;
}

export interface MemoryServerOptions {
  readonly clock: MemoryClock;
  readonly host: FunctionHost;
  readonly random: Random;
  readonly writtenPrefixesOf?: Ports['writtenPrefixesOf'];
  readonly readable?: ReadableSecrets;
  readonly onEvent?: (event: RuntimeEvent) => void;
  /** Default 1. */
  readonly workers?: number;
  /** Starts on the stores of a cluster that is closed. */
  readonly restarts?: Pick<MemoryCluster, 'ownStore' | 'nodeStore' | 'incarnation'> | undefined;
  /** Wakes the schedules and the paused runs; by default the clock. */
  readonly timers?: Pick<Timers, 'after'>;
}

function controlPortsOf(
  { clock, random, timers }: Ports,
  onBug: MemoryClock['fail'],
): ControlPorts {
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

/** The roles, as the services see them. */
export async function startMemoryCluster(options: MemoryServerOptions): Promise<MemoryCluster> {
  const { clock, random, onEvent, restarts } = options;
  const { ownStore = memoryStore(), nodeStore = memoryStore() } = restarts ?? {};
  const incarnation = (restarts?.incarnation ?? 0) + 1;
  const traces = new Map<string | undefined, ReturnType<EventLog['trace']>[number][]>();
  const emit: Ports['events']['emit'] = (event, at = clock.nowUs()) => {
    const entry = logEntry(at, event);
    if (entry.invocation === undefined) return;
    const trace = traces.get(entry.invocation) ?? [];
    traces.set(entry.invocation, trace);
    trace.push({ kind: entry.kind, text: () => entry.text() });
    onEvent?.(entry.event());
  };
  const transport = new LinkTransport({ sendOut: () => false });
  const ports: Ports = {
    clock: { nowUs: clock.nowUs, wallMs: clock.nowMs },
    timers: clock,
    random,
    writtenPrefixesOf: options.writtenPrefixesOf,
    transport,
    events: { emit, isListening: () => true },
  };
  const { client, ring, workers, close } = await startMemoryRoles({
    ...{ ports, transport, nodeStore, incarnation },
    codecOf: plainDataCodec,
    createHost: () => options.host,
    workers: options.workers,
    onStoreFailure: (_storage, cause) => clock.fail(cause),
  });
  const controlPorts = controlPortsOf(ports, clock.fail);
  return {
    ...{ client, ownStore, nodeStore, incarnation, emit, workers, close },
    ports: controlPorts,
    machines: soleMachine(ring.nodes, clock.nowMs(), controlPorts, 'test'),
    space: MAIN_SPACE,
    gateway: client,
    signer: NO_SIGNATURES,
    disk: NO_DISK,
    log: { trace: (id) => traces.get(id) ?? [] },
  };
}

/** Starts a server. It holds nothing that keeps the process alive, so it does not need to be stopped. */
export async function startMemoryServer(options: MemoryServerOptions): Promise<MemoryServer> {
  const { clock, readable, timers } = options;
  const cluster = await startMemoryCluster(options);
  const history = new MemoryHistory({
    store: cluster.ownStore,
    timers: clock,
    codec: plainDataCodec(String),
    onRecorded: (ids) => control.invocations.release(ids),
  });
  const control: SpaceControl = makeSpaceControl({
    ...{ cluster, history, timers },
    epochMs: clock.nowMs(),
    masking: { ...NO_SECRETS, readable: readable?.size === 0 ? undefined : readable },
    cipher: NO_CIPHER,
    endpoints: NO_ENDPOINTS,
    settings: [],
    keepsValues: false,
    whenAble: () => history.open(),
    log: cluster.log,
    whenLogged: async () => undefined,
  });
  await control.ofMachine.start();
  await control.ofController.start();
  const { signal } = control.invocations.scope;
  deliverNotes(cluster, (_space, work) => work(control.noteRuns).then(() => true), signal);
  return { ...control, cluster };
}
