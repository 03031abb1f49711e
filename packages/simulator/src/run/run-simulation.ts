/**
 * Runs a scenario to its end with the production roles, drawing every choice from the seed.
 */
import { type RuntimeEvent, type TimedEvent, publicEventOf } from '@stormglass/contract';
import { type Key, type ProtocolStrategies } from '@stormglass/core';
import {
  ATTEMPT_LEASE_MS,
  EXPIRY_WAIT_MS_MAX,
  INVOCATION_TIMEOUT_MS_DEFAULT,
  LEASE_SWEEP_MS,
  REGISTRATION_PACE,
  diskCodecs,
  isFact,
  plainDataCodec,
  type RoleMessage,
  RUN_SWEEP_MS,
  type Ownership,
} from '@stormglass/runtime';
import type { Plant, Planted } from '../cluster/planted.ts';
import { SimCluster } from '../cluster/sim-cluster.ts';
import type { Steering } from '../cluster/sim-environment.ts';
import { SingleServer, type SingleServerOptions } from '../cluster/single-server.ts';
import { sharedReferences } from '../cluster/sim-disks.ts';
import {
  entryOfEvent,
  hashOfHistory,
  recordedEvents,
  type SimHistory,
  type HistoryEntry,
} from '../history/history.ts';
import { MessageRecorder, observerOf } from '../history/message-recorder.ts';
import {
  type ClientStep,
  CONTROL_MACHINE,
  isSingleServer,
  type Scenario,
  type SeededSchedule,
} from '../schedule/scenario.ts';
import type { Tracer } from '../trace/trace-step.ts';
import { plansOf, queriesIn } from '../workload/drawn-plan.ts';
import { drive } from '../world/drive.ts';
import { EventQueue } from '../world/event-queue.ts';
import { FaultCounter, type FaultKind } from '../world/fault-counter.ts';
import { seededRandom } from '../world/seeded-random.ts';
import { ServerQueue } from '../world/server-queue.ts';
import { SimEventLog, TRACED_KINDS } from '../world/sim-event-sink.ts';
import { simFetchService } from '../world/sim-fetch-service.ts';
import { StrictLinks } from '../world/strict-links.ts';
import { type ClientCluster, ClientScripts, type ClientScriptsOptions } from './client-script.ts';
import { FaultDriver } from './fault-driver.ts';
import { probe } from './probes.ts';
import { entryBesideSpace } from './space-entries.ts';

export interface Simulation {
  readonly history: SimHistory;
  /** Empty if events are not kept; see `keepsEvents`. */
  readonly events: readonly TimedEvent[];
  /** The hash of the history. */
  readonly hash: string;
  readonly turns: number;
  readonly virtualMs: number;
  readonly faults: ReadonlyMap<FaultKind, number>;
}

/** Gives a `steer` callback access to the running simulation. */
export interface SimulationHandle {
  readonly queue: EventQueue;
  readonly cluster: SimCluster;
  /** The cluster's server, unless its roles are separate. */
  readonly server: SingleServer | undefined;
  /** Resolves after this much virtual time. */
  readonly wait: (durationMs: number) => Promise<void>;
}

export interface SimulationOptions {
  /**
   * Whether every message is parsed with its schema and crosses links through their codec, failing the
   * run on a mismatch; default true. That does not change the history, but costs more than all roles.
   */
  readonly isStrict?: boolean | undefined;
  /**
   * Whether to return all events; default true. If false, roles build only the events that the history
   * needs. The history is the same.
   */
  readonly keepsEvents?: boolean | undefined;
  /** Replaces the hash ring of the scenario's storage nodes. */
  readonly ring?: Ownership | undefined;
  /** Runs beside the scenario's clients; the cluster comes to rest when both are done. */
  readonly steer?: ((handle: SimulationHandle) => Promise<void>) | undefined;
  readonly steering?: Steering | undefined;
  /** Protocol decisions for all roles, for tests that replace some. */
  readonly strategies?: ProtocolStrategies | undefined;
  /** A defect to plant. Its strategies override `strategies`. */
  readonly plant?: Plant | undefined;
  /** The run fails as a livelock after this many turns; default 200,000. */
  readonly turnsMax?: number | undefined;
  /** Whether everything comes to rest and is read at the end; default true. */
  readonly recordsRest?: boolean | undefined;
  /** Whether new requests then go through every machine; default false. */
  readonly probes?: boolean | undefined;
  /** Receives every message between machines, event, answer and fault. */
  readonly trace?: Tracer | undefined;
  /** Sees every message, also within a machine, just before its recipient does. */
  readonly onDelivery?: ((to: string, message: RoleMessage) => void) | undefined;
  /** Sees what the codec sends over links in strict mode. */
  readonly onWireFrame?: ((wire: object) => void) | undefined;
  /** Receives every event as it is emitted. */
  readonly onEvent?: ((event: RuntimeEvent) => void) | undefined;
}

/** Every machine adds periodic messages, so a fixed limit would report a large cluster as a livelock. */
const TURNS_MAX_PER_MACHINE = 200_000;
/** After the last step everything gets this long to come to rest, with all links healed. */
const REST_MS = 2_000;
/** By this time executors have swept all calls that outlived their deadline. */
const RUNS_OVER_MS = INVOCATION_TIMEOUT_MS_DEFAULT + 2 * RUN_SWEEP_MS;
/** The polling interval while waiting for crashed machines to restart. */
const RESTART_POLL_MS = 10;

/** The records of a run, and the parts that its cluster is built from. */
export interface Recording {
  readonly queue: EventQueue;
  readonly log: SimEventLog;
  readonly record: (entry: HistoryEntry) => void;
  readonly planted: Planted;
  readonly faults: FaultCounter;
}

/** A cluster with its faults. */
export interface PlayedCluster {
  readonly cluster: ClientCluster;
  readonly serve?: ClientScriptsOptions['serve'];
  /** Sets up, lets the clients play, and heals. */
  readonly play: (scripts: ClientScripts) => Promise<void>;
  /** Whether a push may have been lost, or its subscribers forgotten. */
  readonly mayLose: boolean;
}

/** Storage answers a query with promises, which it also settles in timers. */
const hasQueries = (step: ClientStep): boolean =>
  step.do === 'put-index' ||
  (step.do === 'invoke' && plansOf(step).some((plan) => queriesIn(plan, step.level)));

/** For a scenario without machines and services. */
export const runSimulation = (
  seed: string,
  scenario: Scenario,
  options: SimulationOptions = {},
): Promise<Simulation> =>
  simulate(
    scenario,
    options,
    isSingleServer(scenario) || scenario.clients.flat().some(hasQueries)
      ? new ServerQueue()
      : new EventQueue(),
    (recording) => playedCluster({ seed, scenario }, recording, options),
  );

/** The cluster of a scenario without machines. */
export function playedCluster(
  schedule: SeededSchedule,
  recording: Recording,
  options: SimulationOptions,
  startServices?: SingleServerOptions['startServices'],
): PlayedCluster & { readonly cluster: SimCluster; readonly driver: FaultDriver } {
  const { scenario } = schedule;
  const { queue } = recording;
  const cluster = clusterOf(schedule, recording, options, startServices);
  const server = cluster.server instanceof SingleServer ? cluster.server : undefined;
  const driver = new FaultDriver({ ...recording, cluster, server, scenario, trace: options.trace });
  const play = (scripts: ClientScripts): Promise<void> =>
    playClients(scripts, cluster, driver, () =>
      options.steer?.({ queue, cluster, server, wait: (durationMs) => scripts.wait(durationMs) }),
    );
  return { cluster, driver, play, mayLose: mayLose(scenario) };
}

/** @param kept gives an entry as the history takes it, or `undefined` to leave it out */
export async function simulate(
  scenario: Scenario,
  options: Omit<SimulationOptions, 'steer'>,
  queue: EventQueue,
  build: (recording: Recording) => PlayedCluster,
  kept = (entry: HistoryEntry): HistoryEntry | undefined => entry,
): Promise<Simulation> {
  const { trace } = options;
  const history: HistoryEntry[] = [];
  const log = new SimEventLog(queue, neededEventKinds(scenario, options));
  // The probes change keys whose final state is recorded already.
  let isProbing = false;
  log.watch((event) => {
    const made = isProbing ? undefined : entryOfEvent(queue.nowUs, event);
    const entry = made && kept(made);
    if (entry !== undefined) history.push(entry);
    // The public form words every read decision, so it is built only for a listener.
    options.onEvent?.(publicEventOf(event));
    trace?.({ kind: 'event', atUs: queue.nowUs, event: publicEventOf(event) });
  });
  const record = (made: HistoryEntry): void => {
    const own = scenario.space === undefined ? made : entryBesideSpace(made);
    const entry = own && kept(own);
    if (entry === undefined || isProbing) return;
    history.push(entry);
    trace?.({ kind: 'entry', atUs: queue.nowUs, entry });
  };
  const planted = { strategies: options.strategies, ...options.plant?.() };
  const faults = new FaultCounter();
  const played = build({ queue, log, record, planted, faults });
  const { cluster, serve } = played;
  const scripts = new ClientScripts({ queue, cluster, serve, log, scenario, history, record });
  const play = async (): Promise<void> => {
    await played.play(scripts);
    if (options.recordsRest ?? true) await recordRest(scripts, { played, scenario, history });
    isProbing = options.probes === true;
    if (isProbing) history.push(...(await probe({ queue, cluster, scenario, history })));
  };
  const { turnsMax = TURNS_MAX_PER_MACHINE * (scenario.machines?.count ?? 1) } = options;
  const turns = await drive(queue, play(), turnsMax, () => scripts.open.describe());
  const virtualMs = queue.nowUs / 1000;
  return new PlayedSimulation({
    history,
    events: log.events,
    turns,
    virtualMs,
    faults: faults.counts(),
  });
}

/**
 * A class, because V8 keeps an object literal with a getter, and with it the whole run, until the next
 * major collection.
 */
class PlayedSimulation implements Simulation {
  readonly history: SimHistory;
  readonly events: readonly TimedEvent[];
  readonly turns: number;
  readonly virtualMs: number;
  readonly faults: ReadonlyMap<FaultKind, number>;
  #hash: string | undefined;

  constructor(played: Omit<Simulation, 'hash'>) {
    this.history = played.history;
    this.events = played.events;
    this.turns = played.turns;
    this.virtualMs = played.virtualMs;
    this.faults = played.faults;
  }

  /** Computed lazily, since a sweep does not need it. */
  get hash(): string {
    return (this.#hash ??= hashOfHistory(this.history));
  }
}

/** The event kinds that the history, a waiting client or a retry needs; `undefined` means all. */
function neededEventKinds(
  { clients, hasServices, machines }: Scenario,
  { keepsEvents = true, onEvent, trace }: Omit<SimulationOptions, 'steer'>,
): ReadonlySet<RuntimeEvent['kind']> | undefined {
  if (keepsEvents || onEvent !== undefined || trace !== undefined) return undefined;
  const awaited = clients.flat().flatMap((step) => (step.do === 'await-event' ? [step.kind] : []));
  const traced = (hasServices ?? machines?.hasServices) === true ? TRACED_KINDS : [];
  return new Set([...recordedEvents, ...awaited, ...traced]);
}

function clusterOf(
  { seed, scenario }: SeededSchedule,
  recording: Recording,
  { isStrict = true, ring, trace, steering, onDelivery, onWireFrame }: SimulationOptions,
  startServices: SingleServerOptions['startServices'],
): SimCluster {
  const { queue, record } = recording;
  const messages = new MessageRecorder(record, () => queue.nowUs);
  const fetchService = simFetchService(queue, seededRandom(`${seed}/web`), record);
  const onFault: SingleServerOptions['onFault'] = (kind, machine) =>
    record({ kind, atUs: queue.nowUs, machine });
  const onStart: SingleServerOptions['onStart'] = (start, held) =>
    record({ kind: 'start', atUs: queue.nowUs, start, held });
  const codecOf = isStrict ? plainDataCodec : sharedReferences();
  const onNoteRemoved = (run: string): void =>
    record({ kind: 'note-removed', atUs: queue.nowUs, run });
  const single = { codecOf, onFault, onStart, onNoteRemoved, startServices };
  return new SimCluster({
    ...recording,
    serverOf: isSingleServer(scenario)
      ? (deps, workers) => new SingleServer({ ...single, deps, workers })
      : undefined,
    ring,
    trace,
    steering: { fetchService, ...steering },
    schemas: isStrict
      ? { messages: new StrictLinks(onWireFrame), codecs: diskCodecs() }
      : undefined,
    random: seededRandom(seed),
    scenario,
    observe: observerOf(record, () => queue.nowUs),
    onDelivery: (to, message) => {
      messages.onDelivery(to, message);
      onDelivery?.(to, message);
    },
    onAnswer: ({ invocation, attempts, results, failure }) => {
      // A fact is about an earlier try, and is no second answer to that.
      if (isFact({ failure })) return;
      const entry = { kind: 'answer', atUs: queue.nowUs, invocation, attempts } as const;
      record({ ...entry, results: [...results], failure: failure?.type });
    },
    onFault,
  });
}

async function playClients(
  scripts: ClientScripts,
  cluster: SimCluster,
  driver: FaultDriver,
  steer: () => Promise<void> | undefined,
): Promise<void> {
  await scripts.register();
  driver.start();
  await Promise.all([scripts.runAll(), steer()]);
  driver.stop();
  cluster.network.setGate(undefined);
  cluster.network.letPass(() => true);
  cluster.network.healAll();
  while (!cluster.isWhole) await scripts.wait(RESTART_POLL_MS);
}

interface RestOptions {
  readonly played: PlayedCluster;
  readonly scenario: Scenario;
  readonly history: readonly HistoryEntry[];
}

/** Waits until the cluster is at rest, then records its final state. */
async function recordRest(
  scripts: ClientScripts,
  { played, scenario, history }: RestOptions,
): Promise<void> {
  await scripts.wait(untilJumpHasLasted(history, scenario));
  // Otherwise a final get would delete the due value, and the caches would be read before its push.
  if (maySweepLate(scenario)) await scripts.wait(EXPIRY_WAIT_MS_MAX);
  // Within one lease every cache registers again and receives the updates that it missed.
  const { leaseMs: registeredMs } = scenario.pace ?? REGISTRATION_PACE;
  await scripts.wait(played.mayLose ? REST_MS + registeredMs : REST_MS);
  // If the message that ends an attempt was lost, its lease has to expire.
  const leaseMs = scenario.attemptLeaseMs ?? ATTEMPT_LEASE_MS;
  const overMs = Math.max(RUNS_OVER_MS, 2 * (leaseMs + LEASE_SWEEP_MS));
  for (let waitedMs = 0; waitedMs < overMs && hasLeftovers(played.cluster); waitedMs += REST_MS) {
    await scripts.wait(REST_MS);
  }
  const written = new Set<Key>();
  for (const entry of history) {
    if (entry.kind === 'put' || entry.kind === 'write') written.add(entry.key);
  }
  const keys = [...written].toSorted();
  await scripts.recordRest(keys);
}

/** Whether a push may have been lost, or a storage crash may have erased its subscribers. */
const mayLose = ({ network, faults, storages }: Scenario): boolean =>
  (network.lossShare ?? 0) > 0 ||
  faults.some(
    (fault) =>
      (fault.kind === 'partition' && fault.manner === 'lose') ||
      (fault.kind === 'crash' && storages.includes(fault.machine)),
  );

/**
 * While a jump ahead has not lasted, reads hide values that storage still has, so the cluster is not at rest.
 * The wait for it begins again with a start of the server.
 */
function untilJumpHasLasted(history: SimHistory, { clockWaitMs }: Scenario): number {
  const jumps = history.filter((entry) => entry.kind === 'clock-set');
  if (clockWaitMs === undefined || jumps.reduce((sum, { byMs }) => sum + byMs, 0) <= 0) return 0;
  const since = history.findLast(({ kind }) => kind === 'clock-set' || kind === 'restart');
  const passedMs = ((history.at(-1)?.atUs ?? 0) - (since?.atUs ?? 0)) / 1000;
  return Math.max(0, clockWaitMs + EXPIRY_WAIT_MS_MAX - passedMs);
}

/** One jump of a clock may put a due time far ahead of its owner's timer, and one of the owner's reach it. */
function maySweepLate({ faults }: Scenario): boolean {
  const jumps = faults.filter((fault) => fault.kind === 'clock-jump');
  return (
    jumps.length > 1 &&
    jumps.some(({ machine, byMs }) => machine === CONTROL_MACHINE && byMs > REST_MS)
  );
}

const hasLeftovers = (cluster: ClientCluster): boolean =>
  cluster.leftovers().some(({ pinned, calls }) => pinned + calls > 0);
