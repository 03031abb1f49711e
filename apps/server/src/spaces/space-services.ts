/**
 * The services that each space has of its own, `main` included. They know only their space's view of the
 * cluster, so none of them can reach another space.
 */
import {
  BundleImporter,
  type ClosedGroup,
  Copies,
  type FunctionDrafter,
  type FunctionLoader,
  idOf,
  lastingMsOf,
  listening,
  type MachineScaling,
  makeSpaceControl,
  type ManagedServices,
  ServiceList,
  type SpaceControl,
  sweepDeliveries,
} from '@stormglass/control';
import {
  fail,
  type Failure,
  type FunctionDefinition,
  hasAllLabels,
  MAIN_SPACE,
  START_LIMITS,
} from '@stormglass/core';
import { draftIdOf, problemOf } from '@stormglass/contract';
import {
  type HistorySettings,
  type HistoryThread,
  RunHistory,
  TrafficReader,
} from '@stormglass/history';
import { Masking, OutboundHosts, Secrets } from '@stormglass/outbound';
import { speaks, type Timers } from '@stormglass/runtime';
import type { FunctionAnalyzer } from '../adapters/functions/function-analyzer.ts';
import { makeFunctionDrafter } from '../adapters/functions/function-drafter.ts';
import { checkBlobsExist } from '../adapters/functions/missing-blob.ts';
import type { Cipher } from '../adapters/cluster/cipher.ts';
import type { Cluster } from '../adapters/cluster/cluster.ts';
import { detectPythonVersion } from '../adapters/cluster/load-python.ts';
import { type ExampleCatalog, makeExampleCatalog } from './examples/example-catalog.ts';
import type { Metrics } from '../adapters/metrics/metrics.ts';
import { callsNameOf } from '../adapters/cluster/refused-requests.ts';
import { trafficSourcesOf } from '../adapters/cluster/traffic-sources.ts';
import { warmerOf } from '../adapters/functions/function-warmer.ts';
import type { EndpointsAccess } from './endpoints-access.ts';
import { Forgetter } from './forgetting/forgetter.ts';
import { forgettingMaintenance } from './forgetting/maintenance.ts';
import type { LoadBuilder } from '../adapters/functions/load-builder.ts';
import type { FunctionLog } from './function-log.ts';

type ControlServices = Omit<
  SpaceControl,
  'onEvent' | 'ofMachine' | 'ofController' | 'stopSchedules'
>;

export interface SpaceServices extends ControlServices {
  readonly cluster: Cluster;
  /** Checks a source's syntax and extracts its parameters, without running it. */
  readonly analyzeFunction: FunctionAnalyzer;
  readonly draftFunction: FunctionDrafter;
  readonly history: RunHistory;
  readonly traffic: TrafficReader;
  readonly forgetter: Forgetter;
  readonly examples: ExampleCatalog;
  readonly copies: Copies;
  readonly bundles: BundleImporter;
  readonly endpoints: EndpointsAccess;
  readonly outboundHosts: OutboundHosts;
  readonly secrets: Secrets;
  readonly masking: Masking;
  /** The same in all spaces. */
  readonly cipher: Cipher;
}

export interface ServicesDependencies {
  readonly cluster: Cluster;
  readonly analyzeFunction: FunctionAnalyzer;
  readonly loadBuilder: LoadBuilder;
  /** If absent, no history is recorded. */
  readonly history: HistorySettings | undefined;
  readonly mirrorsHistory: boolean;
  readonly historyThread?: HistoryThread;
  /** The address of the space's studio. */
  readonly studioUrl?: (() => string) | undefined;
  /** Why spaces other than `main` may not run code now. */
  readonly refusalOfGuestCode?: (() => Failure | undefined) | undefined;
  /** `REPEATS_MAX`. */
  readonly repeatsMax?: number | undefined;
  readonly cipher: Cipher;
  readonly endpoints: EndpointsAccess;
  readonly metrics: Metrics;
  /** Only `main` uses it. */
  readonly functionLog?: FunctionLog | undefined;
  readonly scaling: Pick<MachineScaling, 'admit' | 'admitUnread'>;
  readonly nowMs: () => number;
  /** Wakes the schedules and the paused runs; by default Node's timers. */
  readonly timers?: Pick<Timers, 'after'> | undefined;
  readonly onBug: (error: unknown) => void;
}

/** Adds the services that only the HTTP API uses. */
function withApiServices(
  deps: ServicesDependencies,
  parts: ControlServices &
    Pick<SpaceServices, 'history' | 'forgetter' | 'outboundHosts' | 'secrets' | 'masking'>,
): SpaceServices {
  const { cluster, analyzeFunction, endpoints, cipher } = deps;
  const { catalog, triggers, batches, runs, history, secrets, masking } = parts;
  const draftFunction = makeFunctionDrafter({ ...deps, catalog });
  const loadFunctions: FunctionLoader = async (all) => {
    const refusal = cluster.space === MAIN_SPACE ? undefined : deps.refusalOfGuestCode?.();
    if (refusal !== undefined) return fail(refusal);
    // A Python module may open a device that only other machines have.
    const definitions: FunctionDefinition[] = [];
    for (const fn of all) {
      if (fn.language === 'python' && !hasAllLabels(cluster.labels ?? [], fn.needs ?? [])) continue;
      const missing = await checkBlobsExist(cluster.blobs, fn);
      if (!missing.ok) return missing;
      // Only a dry run gets here without its blobs.
      if (missing.value === undefined) definitions.push(fn);
    }
    const hasPython = definitions.some(({ language }) => language === 'python');
    const launcherPath = hasPython ? cluster.supervisor.pythonSocket : undefined;
    const { loadCheck } = await deps.loadBuilder();
    return loadCheck.run({ definitions, secrets: [...(masking.readable ?? [])], launcherPath });
  };
  const whenReported = (): Promise<void> => runs.whenReported();
  return {
    ...parts,
    ...{ cluster, analyzeFunction, draftFunction, endpoints, cipher },
    traffic: new TrafficReader({
      cluster: trafficSourcesOf(cluster),
      catalog,
      history,
      whenReported,
      countSuspended: (dag, node) => parts.invocations.accepted.store.suspended.countAt(dag, node),
      countSettled: (failed) => runs.countSettled(failed),
      countHeld: (dag) => parts.invocations.accepted.dispatch.heldOf(dag),
    }),
    examples: makeExampleCatalog(
      { catalog, gateway: cluster.gateway, replicasMax: cluster.ring.nodes.length },
      { analyzeFunction, draftFunction },
      async () =>
        cluster.space === MAIN_SPACE &&
        (await detectPythonVersion(cluster.loadPython)) !== undefined,
    ),
    copies: new Copies(cluster, catalog, batches),
    bundles: new BundleImporter({
      ...{ cluster, catalog, triggers, batches, endpoints, draftFunction, loadFunctions },
      deployMoves: parts.deployMoves,
      warmFunctions: warmerOf(cluster),
      suspended: parts.invocations.accepted.store.suspended,
      hasSecret: (name) => secrets.get(name) !== undefined,
    }),
  };
}

/** Gives the space's control services their adapters. Nothing happens until a list is started. */
export function manageServices(deps: ServicesDependencies): ManagedServices<SpaceServices> {
  const { cluster, metrics, nowMs } = deps;
  const { startedAtMs: epochMs, whenLogged, log, space, valueChanges } = cluster;
  const isMain = space === MAIN_SPACE;
  const functionLog = isMain ? deps.functionLog : undefined;
  const history: RunHistory = new RunHistory({
    epochMs,
    driftMs: cluster.driftMs,
    thread: deps.historyThread,
    engine: deps.mirrorsHistory ? { store: cluster.ownStore, nowMs } : undefined,
    onRecorded: (ids) => control.invocations.release(ids),
    onCondition: (detail) => cluster.conditions.set('history-unavailable', detail),
  });
  const outboundHosts = new OutboundHosts(cluster);
  const secrets = new Secrets(cluster, deps.cipher);
  const masking = new Masking(secrets, nowMs, () =>
    speaks('sealed-credentials', cluster.machines.view().protocol),
  );
  let opened: Promise<void> | undefined;
  const { onEvent, ofMachine, ofController, stopSchedules, ...control } = makeSpaceControl({
    ...deps,
    ...{ history, masking, log, epochMs, whenLogged },
    keepsValues: valueChanges !== undefined,
    settings: [outboundHosts, secrets],
    whenAble: () => Promise.all([cluster.whenWorkersJoined(), opened]),
    refusalOfCode: isMain ? undefined : deps.refusalOfGuestCode,
    refusalBySla: isMain ? (target) => deps.scaling.admit(target) : undefined,
    checkBeforeReading: isMain ? (...call) => deps.scaling.admitUnread(...call) : undefined,
    loops: {
      repeatsMax: deps.repeatsMax ?? START_LIMITS.repeatsMax,
      repeatPauseMs: START_LIMITS.repeatPauseMs,
      onLoop: (detail) => cluster.conditions.set('trigger-loop', detail),
    },
    onRefused: (target, draft, failure): void => {
      const { dags, functions } = control.catalog;
      const refused = 'dag' in target ? dags.find(target.dag) : functions.find(target.function);
      if (refused === undefined) return;
      const { type, status } = problemOf(failure);
      const calls = callsNameOf(
        'dag' in target ? 'dag' : 'function',
        idOf(refused),
        draft && draftIdOf(draft),
      );
      cluster.refusedRequests.add(cluster.space, calls, { type, status }, nowMs());
    },
    onRefusedByHold: () => metrics.countRefusalByHold(),
    onSettled: (record, isAccepted) => {
      metrics.countInvocation(record, isMain, isAccepted);
      functionLog?.onSettled(record);
    },
  });
  // Without a history, traces come from the log, and the function log always reads it. Other machines do not
  // know this one's credentials.
  const needsEvents = ({ batches }: ClosedGroup): boolean =>
    isMain &&
    (!history.isRecording ||
      functionLog !== undefined ||
      (masking.hasRuns() &&
        batches.some(
          ({ machine, closed }) => closed.hasGuests && machine !== cluster.machines.self,
        )));
  const record = (): (() => void) => {
    valueChanges?.on(`replaced in ${space}`, history.addReplaced);
    const stopListening = log.onAppend((entry) => {
      onEvent(entry);
      functionLog?.onEvent(entry);
      history.addEvent(log.newest, entry);
    });
    const stopTakingClosed = log.onClosed((group) => history.addClosedEvents(log.newest, group));
    return () => {
      stopListening();
      stopTakingClosed();
      valueChanges?.off(`replaced in ${space}`, history.addReplaced);
    };
  };
  const forgetter = new Forgetter({
    ...control,
    cluster,
    history,
    hasHistory: deps.history !== undefined,
  });
  return {
    services: withApiServices(deps, {
      ...control,
      history,
      forgetter,
      outboundHosts,
      secrets,
      masking,
    }),
    stopSchedules,
    ofMachine: new ServiceList([
      listening(() => cluster.ownEvents.router.maskWith(space, masking)),
      ofMachine,
    ]),
    ofController: new ServiceList([
      {
        start: () => void (opened = deps.history && history.open(deps.history)),
        stop: () => Promise.resolve(opened).then(() => history.close()),
      },
      listening(() => cluster.router.maskWith(space, masking)),
      listening(() => cluster.router.watch(needsEvents)),
      listening(record),
      ofController,
      // This needs the index of failed runs, which the test kit's history in memory does not have.
      { start: (term) => sweepDeliveries({ ...control, onBug: deps.onBug }, term) },
      forgettingMaintenance({
        forgetter,
        nowMs: () => lastingMsOf(cluster, history.nowMs()),
        ageMsMax: deps.history?.ageMsMax,
        isMirrored: deps.mirrorsHistory,
        timers: deps.timers ?? cluster.ports.timers,
        onBug: deps.onBug,
      }),
    ]),
  };
}
