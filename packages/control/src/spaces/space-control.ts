/**
 * Creates the control services of one space, and lists them in start order. The server and the simulator
 * start the same lists. Every machine creates the services of `main`; other spaces exist only on the
 * controller.
 */
import { failureOfRefusal, ignoreRefusal } from '@stormglass/runtime';
import type { HoldDetail, LogEntry, Readings } from '@stormglass/contract';
import { fail, type InvocationId, MAIN_SPACE, succeed } from '@stormglass/core';
import { BatchWriter } from '../batches/batch-writer.ts';
import { Catalog } from '../catalog/catalog.ts';
import type { ValueCipher } from '../ports/cipher.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import type { Endpoints } from '../ports/endpoints.ts';
import type { RunMasking } from '../ports/masking.ts';
import type { HistoryPort } from '../ports/run-history.ts';
import {
  ADD_CONCERN,
  FIND_PAST_RUN,
  SETTLE_REQUESTS,
  START_HANDLER,
} from '../protocol/run-topics.ts';
import { machineOfInvocation } from '../protocol/invocation-id.ts';
import type { QueueBudgets } from '../runs/dispatch.ts';
import { Holds } from '../runs/holds.ts';
import type { InvocationRecord } from '../runs/invocation-record.ts';
import { InvocationService, type OnRefused, type RefusalOf } from '../runs/invocation-service.ts';
import { InheritedRequests } from '../runs/inherited-requests.ts';
import { changeTexts, KeptResponses } from '../responses/kept-responses.ts';
import { DeployMoves } from '../directory/deploy-moves.ts';
import { Moves } from '../directory/moves.ts';
import { Retries } from '../directory/retries.ts';
import { RunDirectory, type RunDirectoryDependencies } from '../directory/run-directory.ts';
import type { Scope } from '../service/repeat.ts';
import { type Service, ServiceList } from '../service/service.ts';
import { boundsOf } from '../service/space-bounds.ts';
import type { Hold } from '../tables/records.ts';
import { ApiKeys } from '../triggers/api-keys.ts';
import { ConcernNotices } from '../triggers/concern-notices.ts';
import { FailureTriggers } from '../triggers/failure-triggers.ts';
import type { LoopSettings } from '../triggers/lineages.ts';
import { NoteRuns } from '../triggers/note-runs.ts';
import { bindPorts } from '../triggers/open-ports.ts';
import { Schedules } from '../triggers/schedules.ts';
import { Triggers } from '../triggers/triggers.ts';
import { detailsOfHolds } from './hold-details.ts';
import { onAnyMachine, onController } from './run-placement.ts';
import { readingsOfSpace } from './space-readings.ts';

/** A service whose table is replicated to the machines. */
interface Copied {
  readonly isCurrent: boolean;
  readonly follow: (signal: AbortSignal) => void;
  readonly lead: (term: AbortSignal) => Promise<void>;
}

export interface SpaceControlDependencies extends Pick<
  RunDirectoryDependencies,
  'log' | 'epochMs' | 'whenLogged'
> {
  /** Its `ownStore` is not used before `ofController` starts. */
  readonly cluster: ControlCluster;
  readonly history: HistoryPort;
  /** Whether responses to `fetch` may be kept in the history. */
  readonly keepsValues: boolean;
  readonly masking: RunMasking;
  readonly cipher: ValueCipher;
  readonly endpoints: Endpoints;
  /** The tables that functions need. A machine takes no accepted invocation until they are current. */
  readonly settings: readonly Copied[];
  /** Resolves when runs may be resumed: the workers have joined, and the history is open. */
  readonly whenAble: () => Promise<unknown>;
  /** Wakes the schedules and the paused runs; by default the cluster's timers. */
  readonly timers?: Scope['timers'] | undefined;
  readonly budgets?: QueueBudgets | undefined;
  /** How many invocations the queue assumes that a scheduler has room for. */
  readonly capacity?: number | undefined;
  readonly refusalBySla?: RefusalOf | undefined;
  readonly refusalOfCode?: (() => ReturnType<RefusalOf>) | undefined;
  readonly checkBeforeReading?: InvocationService['checkBeforeReading'] | undefined;
  /** By default, runs that multiply are not slowed. */
  readonly loops?: LoopSettings;
  /** The address of the space's studio, for the links that failure triggers get. */
  readonly studioUrl?: (() => string) | undefined;
  readonly onRefused?: OnRefused | undefined;
  /** Called when a hold refuses a synchronous call. */
  readonly onRefusedByHold?: (() => void) | undefined;
  /** Called when an invocation of this machine's service ends. */
  readonly onSettled?: (record: InvocationRecord, isAccepted: boolean) => void;
}

export interface SpaceControl {
  readonly catalog: Catalog;
  readonly invocations: InvocationService;
  readonly runs: RunDirectory;
  readonly retries: Retries;
  readonly moves: Moves;
  readonly deployMoves: DeployMoves;
  readonly holds: Holds;
  readonly detailsOfHolds: (holds: readonly Hold[]) => Promise<HoldDetail[]>;
  readonly triggers: Triggers;
  readonly noteRuns: NoteRuns;
  readonly failureTriggers: FailureTriggers;
  readonly apiKeys: ApiKeys;
  readonly batches: BatchWriter;
  /** Measures the use of the budgets and the backlog of accepted work. */
  readonly readings: () => Promise<readonly Readings[]>;
  /** Whether the machine has records, handlers or failures of its calls that no controller has taken yet. */
  readonly owesController: () => boolean;
  /** Call with each event of the space's log, before the history gets it. */
  readonly onEvent: (entry: LogEntry) => void;
  /** Start it when the machine has joined, and stop it last. */
  readonly ofMachine: ServiceList;
  /** Start it when the term begins. It loads the stored state, and resumes the interrupted work. */
  readonly ofController: ServiceList;
  /** Resolves when the services start no more runs by themselves. Stopping `ofController` includes it. */
  readonly stopSchedules: () => Promise<void>;
}

/**
 * A service that keeps the tables in sync with the controller. If this machine is already the controller, it
 * leads them first.
 */
export const following = (
  { machines }: Pick<ControlCluster, 'machines'>,
  tables: readonly Pick<Copied, 'follow'>[],
): Service => ({
  start: (signal) => {
    if (!machines.isAlone) for (const table of tables) table.follow(signal);
  },
});

const leading = (tables: readonly Copied[]): Service => ({
  start: (term) => Promise.all(tables.map((table) => table.lead(term))),
});

const abortedWithList = (controller: AbortController): Service => ({
  start: (signal) => signal.addEventListener('abort', () => controller.abort()),
});

function makeRunServices(
  deps: SpaceControlDependencies,
  catalog: Catalog,
  holds: Holds,
  allTriggers: Triggers['all'],
  signals: Readonly<Record<'term' | 'machine', AbortSignal>>,
) {
  const { cluster, history, masking, settings } = deps;
  const { ports, ownStore: store } = cluster;
  const { nowMs, onBug } = ports;
  const { timers = ports.timers } = deps;
  const inherited = new InheritedRequests({
    cluster,
    originOf: (id) => invocations.originOf(id),
    unseal: (record) => changeTexts(record, masking.unseal),
  });
  const responses: KeptResponses = new KeptResponses({
    inherited,
    ports,
    store,
    history: deps.keepsValues ? history : undefined,
    masking,
    isDurable: (id) => invocations.accepted.isDurable(id),
    loadParts: (id, parts) => invocations.accepted.loadParts(id, parts),
    onBug,
  });
  const isSpread = cluster.space === MAIN_SPACE && !cluster.machines.isAlone;
  const { schedulers, machine, connect } = (isSpread ? onAnyMachine : onController)({
    ...{ cluster, history, masking, responses },
    isReady: () => settings.every(({ isCurrent }) => isCurrent),
  });
  const invocations: InvocationService = new InvocationService({
    ...{ cluster, schedulers, machine, catalog, holds, history, masking, nowMs, onBug },
    scope: { timers, signal: signals.term },
    scopeOfCalls: { timers, signal: isSpread ? signals.machine : signals.term },
    endpoints: deps.endpoints,
    ...{ budgets: deps.budgets, capacity: deps.capacity },
    bindHandler: (target, values) =>
      bindPorts(catalog, target, ({ name, eventOf }) => values.get(eventOf ? 'event' : name)),
    allTriggers,
    facts: responses,
    inherited,
    onAnswered: (run, answer, isAccepted) => {
      inherited.onAnswered(run, answer);
      runs.settlements.onAnswered(run, answer, isAccepted);
    },
    onSegmentEnded: (segment) => responses.forget(segment),
    refusalBySla: deps.refusalBySla,
    refusalOfCode: deps.refusalOfCode,
    checkBeforeReading: deps.checkBeforeReading,
    onRefused: deps.onRefused,
    onRefusedByHold: deps.onRefusedByHold,
    onSettled: (record, isAccepted) => {
      deps.onSettled?.(record, isAccepted);
      if (!isAccepted) invocations.accepted.notices.onEnded(record);
      const { report } = placed;
      if (report && !isAccepted && machineOfInvocation(record.id) !== undefined) report(record);
      else runs.onSettled(record, isAccepted);
    },
  });
  const onEnded = (id: InvocationId): void => {
    if (history.isRecording) runs.onAdded(id);
    else invocations.release([id]);
  };
  const placed = connect({ invocations, onEnded, isEndAwaited: () => runs.hasEarlyPins });
  const runs: RunDirectory = new RunDirectory({
    ...deps,
    ...{ invocations, catalog, store, onBug },
    remote: placed.remote,
    turns: ports.turns,
    driftMs: cluster.driftMs,
    pinsMax: boundsOf(cluster)?.pins,
  });
  return { responses, invocations, runs, placed };
}

/** Creates the services. Nothing touches the store or the other machines until a list is started. */
export function makeSpaceControl(deps: SpaceControlDependencies): SpaceControl {
  const { cluster, endpoints, cipher, settings, timers } = deps;
  const [queueing, scheduling] = [new AbortController(), new AbortController()];
  const living = new AbortController();
  const catalog = new Catalog(cluster);
  const holds = new Holds(cluster, catalog);
  const { responses, invocations, runs, placed } = makeRunServices(
    deps,
    catalog,
    holds,
    () => triggers.all(),
    {
      term: queueing.signal,
      machine: living.signal,
    },
  );
  const { history } = deps;
  const { onBug } = cluster.ports;
  const isFailureTrigger = (name: string): boolean => triggers.get(name)?.failure !== undefined;
  const retries = new Retries({ cluster, invocations, runs, history, isFailureTrigger });
  const concernNotices = new ConcernNotices({ invocations, runs, isFailureTrigger, onBug });
  const moves = new Moves({
    ...{ catalog, accepted: invocations.accepted, turns: cluster.ports.turns },
    statusOf: async (id) => (await runs.find(id))?.status,
  });
  const deployMoves = new DeployMoves({ cluster, catalog, invocations, runs, moves });
  const triggers = new Triggers({ cluster, catalog, endpoints });
  const apiKeys = new ApiKeys({ cluster, catalog, triggers, cipher, endpoints });
  const batches = new BatchWriter({ cluster, catalog, triggers });
  const schedules = new Schedules({
    cluster,
    catalog,
    triggers,
    holds,
    invocations,
    timers,
    endpoints: deps.endpoints,
  });
  const noteRuns = new NoteRuns({
    cluster,
    masking: deps.masking,
    catalog,
    triggers,
    invocations,
    holds,
    runs,
    loops: deps.loops,
  });
  const failureTriggers = new FailureTriggers({
    ...deps,
    catalog,
    triggers,
    holds,
    invocations,
    runs,
  });
  const stopSchedules = async (): Promise<void> => {
    scheduling.abort();
    await Promise.all([schedules, noteRuns, failureTriggers].map((one) => one.whenStopped()));
  };
  const { accepted } = invocations;
  const read = {
    accepted,
    catalog,
    holds,
    runs,
    schedules,
    noteRuns,
    nowMs: () => cluster.ports.nowMs(),
  };
  const readings: SpaceControl['readings'] = async () => [
    { budgets: { 'history-backlog': placed.unreported?.() } },
    accepted.isLeading ? await readingsOfSpace(read) : {},
  ];
  const ofMachine = new ServiceList([
    abortedWithList(living),
    placed.onMachine,
    following(cluster, [triggers, apiKeys, holds, ...settings]),
  ]);
  const ofController = new ServiceList([
    abortedWithList(queueing),
    abortedWithList(scheduling),
    leading([holds, ...settings]),
    // A machine that has just become the controller is still loading the registry.
    { start: () => placed.remote && cluster.client.whenRegistryIsCurrent() },
    { start: () => Promise.all([deps.whenAble(), catalog.load()]) },
    { start: (term) => placed.remote && catalog.serveFormerNames(term) },
    leading([triggers]),
    leading([apiKeys]),
    { start: (term) => batches.undoInterrupted(term) },
    { start: () => Promise.all([responses.open(), invocations.inherited?.open()]) },
    { start: () => invocations.accepted.start() },
    placed.onController,
    {
      start: (term) => {
        if (placed.remote === undefined) return;
        const { calls } = cluster.machines;
        const refuse = (error: unknown) => fail(failureOfRefusal(error));
        calls.serve(FIND_PAST_RUN, (id) => runs.findPast(id).then(succeed, refuse), term);
        const { handlers, concerns } = invocations.accepted;
        calls.serve(START_HANDLER, (one) => handlers.accept(one).catch(ignoreRefusal), term);
        calls.serve(
          ADD_CONCERN,
          ({ id, concern }) => concerns.add(id, [concern]).then(() => true as const, ignoreRefusal),
          term,
        );
        calls.serve(SETTLE_REQUESTS, (requests) => runs.settlements.take(requests), term);
        retries.serve(term);
      },
    },
    { start: () => responses.forgetEnded(), stop: deps.whenLogged },
    { start: () => Promise.all([runs.resumePins(), deployMoves.finishInterrupted()]) },
    { start: () => noteRuns.start(scheduling.signal) },
    { start: () => failureTriggers.start(scheduling.signal) },
    { start: () => concernNotices.start(scheduling.signal) },
    { start: () => schedules.start(scheduling.signal), stop: stopSchedules },
    // The next controller finds the waiting invocations in the store.
    { stop: () => queueing.abort() },
  ]);
  return {
    ...{ catalog, invocations, runs, retries, triggers, noteRuns, apiKeys, batches, holds, moves },
    deployMoves,
    detailsOfHolds: (all) => detailsOfHolds({ ...read, holds }, all),
    ...{ failureTriggers, ofMachine, ofController, stopSchedules, readings },
    owesController: () =>
      (placed.unreported?.()?.used ?? 0) + accepted.handlers.owed > 0 ||
      failureTriggers.isReporting ||
      accepted.concerns.isReporting,
    onEvent: (entry) => placed.remote?.onEvent(entry),
  };
}
