/**
 * The services that each space has of its own, `main` included. They know only their space's view of the
 * cluster, so none of them can reach another space.
 */
import { boundsOf, refusalDuringUpgrade } from '@stormglass/control';
import { type InvocationId, MAIN_SPACE, type MachineId } from '@stormglass/core';
import { nodeTimers } from '@stormglass/node';
import { INVOCATIONS_MAX, type Timers } from '@stormglass/runtime';
import { BatchWriter } from '../bundles/batch-writer.ts';
import { BundleImporter } from '../bundles/bundle-importer.ts';
import { Catalog } from '../catalog/catalog.ts';
import type { FunctionAnalyzer } from '../catalog/function-analyzer.ts';
import { type FunctionDrafter, makeFunctionDrafter } from '../catalog/function-drafter.ts';
import type { Cipher } from '../cluster/cipher.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { type ExampleCatalog, makeExampleCatalog } from '../examples/example-catalog.ts';
import type { HistorySettings } from '../history/history-service.ts';
import type { HistoryThread } from '../history/history-thread.ts';
import { RunHistory } from '../history/history.ts';
import { Assigner } from '../invocations/assigner.ts';
import { DurableQueue } from '../invocations/durable-queue.ts';
import { InvocationService } from '../invocations/invocation-service.ts';
import { KeptResponses } from '../invocations/kept-responses.ts';
import { serveResponses } from '../invocations/remote-responses.ts';
import { RemoteRuns } from '../invocations/remote-runs.ts';
import { RunDirectory } from '../invocations/run-directory.ts';
import type { Metrics } from '../metrics/metrics.ts';
import { TrafficReader } from '../traffic/traffic-reader.ts';
import { ApiKeys } from '../triggers/api-keys.ts';
import type { EndpointsAccess } from '../triggers/endpoints-access.ts';
import { Schedules } from '../triggers/schedules.ts';
import { Triggers } from '../triggers/triggers.ts';
import { Masking } from '../outbound/masking.ts';
import { OutboundHosts } from '../outbound/outbound-hosts.ts';
import { Secrets } from '../outbound/secrets.ts';
import type { LoadBuilder } from '../packages/load-builder.ts';
import { Copies } from './copies.ts';

export interface SpaceServices {
  readonly cluster: Cluster;
  /** Checks a source's syntax and extracts its parameters, without running it. */
  readonly analyzeFunction: FunctionAnalyzer;
  readonly draftFunction: FunctionDrafter;
  readonly invocations: InvocationService;
  readonly catalog: Catalog;
  readonly history: RunHistory;
  readonly runs: RunDirectory;
  readonly traffic: TrafficReader;
  readonly examples: ExampleCatalog;
  readonly batches: BatchWriter;
  readonly copies: Copies;
  readonly bundles: BundleImporter;
  readonly triggers: Triggers;
  readonly apiKeys: ApiKeys;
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
  readonly historyThread?: HistoryThread;
  readonly cipher: Cipher;
  readonly endpoints: EndpointsAccess;
  readonly metrics: Metrics;
  readonly nowMs: () => number;
  /** Wakes the schedules and the paused runs; by default Node's timers. */
  readonly timers?: Pick<Timers, 'after'> | undefined;
  readonly onBug: (error: unknown) => void;
  readonly warn: (error: unknown, message: string) => void;
}

export interface ManagedServices {
  readonly services: SpaceServices;
  /** Loads the stored state, and resumes the work that a restart interrupted. */
  readonly start: () => Promise<void>;
  /** Resolves when the services start no more runs by themselves. `close` includes it. */
  readonly stopSchedules?: () => Promise<void>;
  readonly close: () => Promise<void>;
}

/** How the services of a cluster's machine differ from the controller's. */
interface OfMachine {
  readonly machine: MachineId;
  readonly onSettled: RunDirectory['onSettled'];
}

interface MadeServices {
  readonly services: SpaceServices;
  /** These two exist on the controller of a cluster, for `main`. Other spaces run on its machine alone. */
  readonly assigner: Assigner | undefined;
  readonly remote: RemoteRuns | undefined;
  readonly responses: KeptResponses;
  readonly queue: DurableQueue;
}

export function makeServices(deps: ServicesDependencies, ofMachine?: OfMachine): MadeServices {
  const { cluster, analyzeFunction, metrics, nowMs, onBug } = deps;
  const { startedAtMs: epochMs, whenLogged, log } = cluster;
  const bounds = boundsOf(cluster);
  const catalog = new Catalog(cluster, nowMs);
  const history: RunHistory = new RunHistory({
    epochMs,
    thread: deps.historyThread,
    engine: cluster.machines && { store: cluster.ownStore, nowMs },
    onRecorded: (ids) => invocations.release(ids),
    onCondition: (detail) => cluster.conditions.set('history-unavailable', detail),
  });
  const machines =
    ofMachine === undefined && cluster.space === MAIN_SPACE ? cluster.machines : undefined;
  const assigner = machines && new Assigner(machines, (id) => responses.has(id));
  const queue = new DurableQueue(cluster, INVOCATIONS_MAX, assigner, deps.timers);
  const onEnded = (id: InvocationId): void => {
    if (history.isRecording) runs.onAdded(id);
    else invocations.release([id]);
  };
  const adopt: InvocationService['adopt'] = (...run) => invocations.adopt(...run);
  const remote = machines && new RemoteRuns({ machines, history, queue, onEnded, adopt });
  const tables = { cluster, isCopy: ofMachine !== undefined, warn: deps.warn };
  const secrets = new Secrets(tables, deps.cipher);
  const masking = new Masking(secrets, nowMs);
  const invocations: InvocationService = new InvocationService({
    masking,
    cluster,
    queue,
    assigner,
    machine: ofMachine?.machine,
    catalog,
    history,
    nowMs,
    onBug,
    refusalBySla: bounds === undefined ? (target) => metrics.scaling?.admit(target) : undefined,
    refusalByLag:
      bounds === undefined ? (target) => metrics.scaling?.admitUnread(target) : undefined,
    onSettled: (record, isAccepted) => {
      if (isAccepted) responses.forget(record.id);
      metrics.countInvocation(record, bounds === undefined);
      (ofMachine ?? runs).onSettled(record, isAccepted);
    },
  });
  const responses: KeptResponses = new KeptResponses({
    store: cluster.ownStore,
    history: cluster.valueChanges && history,
    masking,
    isDurable: (id) => queue.has(id) && invocations.whenSettled(id) !== undefined,
    onBug,
  });
  const runs: RunDirectory = new RunDirectory({
    invocations,
    remote,
    history,
    log,
    store: cluster.ownStore,
    pinsMax: bounds?.pins,
    epochMs,
    whenLogged,
    onBug,
  });
  const replicasMax = () =>
    refusalDuringUpgrade(cluster, 'Replicas', 19) === undefined ? cluster.ring.nodes.length : 1;
  const examples = makeExampleCatalog(
    { catalog, gateway: cluster.gateway, replicasMax },
    analyzeFunction,
  );
  const { endpoints } = deps;
  const triggers = new Triggers({ ...tables, catalog, endpoints, nowMs });
  const draftFunction = makeFunctionDrafter({ ...deps, catalog });
  const parts = { cluster, catalog, triggers };
  const batches = new BatchWriter(parts);
  const services = {
    cluster,
    analyzeFunction,
    draftFunction,
    invocations,
    catalog,
    history,
    runs,
    traffic: new TrafficReader({
      cluster,
      catalog,
      history,
      whenReported: () => runs.whenReported(),
    }),
    examples,
    batches,
    copies: new Copies(cluster, catalog, batches),
    bundles: new BundleImporter({ ...deps, ...parts, batches, draftFunction, secrets, masking }),
    triggers,
    apiKeys: new ApiKeys({ ...deps, ...tables, catalog, triggers }),
    endpoints,
    outboundHosts: new OutboundHosts(tables),
    secrets,
    masking,
    cipher: deps.cipher,
  };
  return { services, assigner, remote, responses, queue };
}

/** Begins to open the history at once. */
export function manageServices(deps: ServicesDependencies): ManagedServices {
  const { services, assigner, remote, responses, queue } = makeServices(deps);
  const { cluster, catalog, history, invocations, runs, batches } = services;
  const { log } = cluster;
  const stopMasking = cluster.router.maskWith(cluster.space, services.masking.inEvent);
  const stopListening = log.onAppend((entry) => {
    remote?.onEvent(entry);
    history.addEvent(log.newest, entry);
  });
  cluster.valueChanges?.on(`replaced in ${cluster.space}`, history.addReplaced);
  // In a cluster the machines' own services answer for `main`, and ask these once they have resumed.
  const machines = remote && cluster.machines;
  let stopKeeping = machines
    ? undefined
    : cluster.client.outbound.keepWith(cluster.space, responses);
  const opened = deps.history && history.open(deps.history);
  const schedules = new Schedules({ ...deps, ...services, timers: deps.timers ?? nodeTimers });
  return {
    services,
    stopSchedules: () => schedules.close(),
    start: async () => {
      await Promise.all([services.outboundHosts.load(), services.secrets.load()]);
      // A machine that has just become the controller is still loading the registry.
      if (remote !== undefined) await cluster.client.whenRegistryIsCurrent();
      await Promise.all([cluster.whenWorkersJoined(), catalog.load(), opened]);
      await services.triggers.load();
      await services.apiKeys.load();
      await batches.undoInterrupted();
      await responses.open();
      await invocations.resume();
      if (machines !== undefined) stopKeeping = serveResponses(machines, responses);
      responses.forgetEnded();
      remote?.start();
      await runs.resumePins();
      await schedules.start();
    },
    close: async () => {
      assigner?.close();
      queue.close();
      await schedules.close();
      services.apiKeys.close();
      stopKeeping?.();
      services.triggers.close();
      services.outboundHosts.close();
      services.secrets.close();
      await Promise.all([cluster.whenLogged(), opened]);
      remote?.close();
      stopListening();
      stopMasking();
      cluster.valueChanges?.off(`replaced in ${cluster.space}`, history.addReplaced);
      await history.close();
    },
  };
}
