/**
 * The composition root: wires services, routes and the live stream to a running cluster.
 */
import { randomUUID } from 'node:crypto';
import type { Server } from 'node:http';
import type { RuntimeEvent } from '@stormglass/contract';
import { MAIN_SPACE } from '@stormglass/core';
import type { Timers } from '@stormglass/runtime';
import type { Logger } from 'pino';
import { SignIns } from './access/sign-ins.ts';
import type { FunctionAnalyzer } from './catalog/function-analyzer.ts';
import { ClassHooks } from './class/class-hooks.ts';
import { Classroom } from './class/classroom.ts';
import { Cipher } from './cluster/cipher.ts';
import type { Cluster } from './cluster/cluster.ts';
import { addEndpointsApp, ownEndpointsPort } from './endpoints/add-endpoints.ts';
import type { ProxySettings } from './config/config.ts';
import type { TelemetrySettings } from './config/telemetry-settings.ts';
import type { HistorySettings } from './history/history-service.ts';
import type { HistoryThread } from './history/history-thread.ts';
import { addEndpoint, type Endpoint } from './http/endpoint.ts';
import { LessonStore } from './lessons/lesson-store.ts';
import { Solutions } from './lessons/solutions.ts';
import { addLiveStream } from './live/socket.ts';
import type { AnswerCounts } from './metrics/answer-counts.ts';
import { Metrics } from './metrics/metrics.ts';
import { Compactions } from './cluster/compactions.ts';
import { MachineHistory } from './outages/machine-history.ts';
import { connectOutbound } from './outbound/connect-outbound.ts';
import { ServerOutbound } from './outbound/server-outbound.ts';
import type { LoadBuilder } from './packages/load-builder.ts';
import { addSecurity, type SecurityConfig } from './plugins/security.ts';
import { apiKeyRoutes } from './routes/api-keys.ts';
import { backupRoute } from './routes/backups.ts';
import { bundleRoutes } from './routes/bundles.ts';
import { classRoutes } from './routes/class.ts';
import {
  cachedKeysRoute,
  clusterHistoryRoute,
  clusterRoutes,
  compactionRoute,
  clusterStatusRoute,
} from './routes/cluster.ts';
import { copyRoute } from './routes/copies.ts';
import { dagRoutes } from './routes/dags.ts';
import { deletedRoute } from './routes/versions.ts';
import { eventRoutes } from './routes/events.ts';
import { exampleRoutes } from './routes/examples.ts';
import { functionRoutes } from './routes/functions.ts';
import { healthRoutes } from './routes/health.ts';
import { inSpaces } from './routes/in-spaces.ts';
import { invitationRoutes } from './routes/invitations.ts';
import { invocationRoutes } from './routes/invocations.ts';
import { invokeRoutes } from './routes/invoke.ts';
import { keyLookupRoute } from './routes/key-lookups.ts';
import { keyReplicaRoutes } from './routes/key-replicas.ts';
import { keyRoutes } from './routes/keys.ts';
import { leadRoutes } from './routes/lead.ts';
import { meRoutes, personalLinkRoutes } from './routes/me.ts';
import { lessonRoutes } from './routes/lessons.ts';
import { addOpenApi } from './routes/openapi.ts';
import { peopleRoutes } from './routes/people.ts';
import { questionRoutes } from './routes/questions.ts';
import { scalingRoutes } from './routes/scaling.ts';
import { outboundHostRoutes, secretRoutes } from './routes/secrets.ts';
import type { ServerContext } from './routes/server-context.ts';
import { signInRoutes } from './routes/sign-in.ts';
import { exportSpaces } from './routes/spaces-export.ts';
import { spaceRoutes } from './routes/spaces.ts';
import { trafficOverviewRoute, trafficRoute } from './routes/traffic.ts';
import { triggerRoutes } from './routes/triggers.ts';
import { Autoscaler } from './scaling/autoscaler.ts';
import { MachineScaling } from './scaling/machine-scaling.ts';
import type { ScalingClock } from './scaling/scaling-clock.ts';
import { clusterStatusIn } from './spaces/cluster-status.ts';
import { outboundSettingsOf } from './spaces/outbound-settings.ts';
import { SpaceDirectory } from './spaces/space-directory.ts';
import type { EndpointsAccess } from './triggers/endpoints-access.ts';
import type { FastifyInstance } from 'fastify';
import { makeApp } from './make-app.ts';

export interface AppDependencies {
  readonly cluster: Cluster;
  readonly analyzeFunction: FunctionAnalyzer;
  readonly loadBuilder: LoadBuilder;
  readonly security: SecurityConfig;
  /** The variable `SECRETS_KEY`. */
  readonly secretsKey?: string | undefined;
  /** If absent, functions' requests go to their hosts directly. */
  readonly proxies?: ProxySettings | undefined;
  /** Folder of the built studio. */
  readonly studioFolder: string;
  readonly logger: Logger;
  /**
   * An HTTP server that listens already; without it the app makes its own. Its owner passes
   * requests on to `app.routing` once the app is ready, and closes it.
   */
  readonly server?: Server | undefined;
  /** The port of the HTTP endpoints, whose owner passes its requests on to `app.endpoints`. */
  readonly endpoints?: EndpointsAccess | undefined;
  /** If absent, no spans are exported. */
  readonly telemetry?: TelemetrySettings | undefined;
  /** If absent, no history is recorded. */
  readonly history?: HistorySettings | undefined;
  /** For the history of `main`; by default a new one. */
  readonly historyThread?: HistoryThread;
  /** Milliseconds since 1970; by default the system's time. */
  readonly nowMs?: () => number;
  /** Wakes the schedules and the paused runs; by default Node's timers. */
  readonly timers?: Pick<Timers, 'after'>;
  /** The variable `WORKERS`; by default the workers that there are. */
  readonly workers?: number | undefined;
  /** `QUEUE_MS`. */
  readonly queueMs?: number | undefined;
  /** By default the system's. */
  readonly scalingClock?: ScalingClock | undefined;
  /** Given if the caller lets it count the events; see {@link countEvents}. */
  readonly metrics?: Metrics;
  /** Given on a machine of a cluster, whose two apps share it. */
  readonly machineHistory?: MachineHistory;
  /** The answers of the caller's ports, for an app that makes its own metrics. */
  readonly answers?: AnswerCounts;
}

const after = (delayMs: number, wake: () => void): (() => void) => {
  const timer = setTimeout(wake, delayMs);
  return () => {
    clearTimeout(timer);
  };
};

function logClusterChange(logger: Logger, event: RuntimeEvent): void {
  if (event.kind !== 'cluster.changed') return;
  const { change, id, machine, detail } = event;
  const level = change === 'worker-crashed' ? 'warn' : 'info';
  logger[level]({ change, id, machine, detail }, 'cluster changed');
}

/** Counts the events of `cluster` and logs its changes, until the returned function is called. */
export const countEvents = ({ router }: Cluster, metrics: Metrics, logger: Logger): (() => void) =>
  router.onAppend((entry) => {
    metrics.countEvent(entry);
    if (entry.kind === 'cluster.changed' && entry.space === undefined)
      logClusterChange(logger, entry.event());
  });

/** Creates the services behind the routes, and subscribes the metrics to the events. */
function makeContext(dependencies: AppDependencies, endpoints: EndpointsAccess) {
  const { cluster, analyzeFunction, loadBuilder, logger, security, history } = dependencies;
  const { metrics = new Metrics(dependencies.answers), nowMs = () => Date.now() } = dependencies;
  const onBug = (err: unknown): void => {
    logger.error({ err }, 'bug');
  };
  const requestPurge = cluster.folder?.requestPurge;
  const signIns = new SignIns({ cluster, token: security.token, nowMs, requestPurge });
  const classHooks = new ClassHooks();
  classHooks.add({ onClosed: async () => requestPurge?.() });
  const cipher = new Cipher({
    cluster,
    dataDir: cluster.folder?.path,
    givenKey: dependencies.secretsKey,
  });
  const spaces = new SpaceDirectory(
    {
      cluster,
      analyzeFunction,
      loadBuilder,
      history,
      ...(dependencies.historyThread && { historyThread: dependencies.historyThread }),
      endpoints,
      cipher,
      metrics,
      logger,
      nowMs,
      timers: dependencies.timers,
      onBug,
      warn: cluster.ports.warn,
    },
    signIns,
  );
  const { onClosed, onPersonLeft } = spaces;
  classHooks.add({ onClosed, onPersonLeft, exportFields: () => exportSpaces(context) });
  const solutions = new Solutions(cluster, signIns);
  classHooks.add(solutions);
  const stopListening =
    dependencies.metrics === undefined ? countEvents(cluster, metrics, logger) : undefined;
  const context: ServerContext = {
    ...spaces.main.services,
    spaces,
    signIns,
    classHooks,
    lessons: new LessonStore(cluster),
    solutions,
    metrics,
    nowMs,
    after,
  };
  return { context, close: stopListening };
}

function liveDependenciesOf(
  { spaces, cluster, nowMs }: ServerContext,
  { stream }: Classroom,
): Parameters<typeof addLiveStream>[1] {
  const start = randomUUID();
  // Event times use a monotonic clock, so changes of the wall clock do not affect them.
  const startMs = performance.now() - (nowMs() - cluster.startedAtMs);
  return {
    onAppend: cluster.router.onAppend,
    sourceFor: (caller, space = caller.space) => {
      const admitted = spaces.admit(caller, space, 'read');
      if (!admitted.ok) return admitted;
      const { log, images, space: id } = admitted.space.cluster;
      const { whenSettled, trafficFeed } = admitted.space;
      return {
        space,
        log,
        images,
        whenSettled,
        trafficFeed,
        cluster: id === MAIN_SPACE ? start : `${start}-${id}`,
      };
    },
    classStream: stream,
    readClock: () => ({ nowMs: nowMs(), at: Math.round((performance.now() - startMs) * 1_000) }),
  };
}

const routesOfSpace = (context: ServerContext): readonly Endpoint[] => [
  ...functionRoutes(context),
  ...dagRoutes(context),
  trafficRoute(context),
  trafficOverviewRoute(context),
  deletedRoute(context),
  ...bundleRoutes(context),
  ...triggerRoutes(context),
  ...apiKeyRoutes(context),
  ...invokeRoutes(context),
  ...invocationRoutes(context),
  ...keyRoutes(context),
  keyLookupRoute(context),
  ...keyReplicaRoutes(context),
  ...exampleRoutes(context),
  ...outboundHostRoutes(context),
  ...secretRoutes(context),
  clusterStatusRoute(() => clusterStatusIn(context, context.spaces)),
  cachedKeysRoute(context),
];

const CLASS_ROUTES = [
  signInRoutes,
  meRoutes,
  personalLinkRoutes,
  invitationRoutes,
  peopleRoutes,
  leadRoutes,
  questionRoutes,
];

async function openClassroom(
  app: FastifyInstance,
  { cluster, signIns, classHooks, lessons, nowMs }: ServerContext,
  { ownerSecret }: SecurityConfig,
  term: AbortSignal,
): Promise<Classroom> {
  const classroom = new Classroom({
    signIns,
    classHooks,
    ownerSecret,
    nowMs,
    server: app.server,
    cluster,
    lessons,
  });
  app.addHook('preClose', (done) => {
    classroom.polls.close();
    done();
  });
  app.addHook('onClose', () => classroom.shutDown());
  await classroom.load(term);
  return classroom;
}

function addAutoscaler(
  app: FastifyInstance,
  { cluster, metrics, nowMs }: ServerContext,
  dependencies: AppDependencies,
): Autoscaler {
  metrics.scaling ??= new MachineScaling(dependencies);
  const warn = (err: unknown, message: string): void => dependencies.logger.warn({ err }, message);
  const autoscaler = new Autoscaler({ cluster, own: metrics.scaling, wallMs: nowMs, warn });
  app.addHook('onClose', () => autoscaler.close());
  return autoscaler;
}

function addMachineHistory(app: FastifyInstance, context: ServerContext): MachineHistory {
  const history = new MachineHistory(context);
  app.addHook('onClose', async () => history.close());
  return history;
}

function watchTombstones(
  app: FastifyInstance,
  { cluster, spaces, nowMs }: ServerContext,
  logger: AppDependencies['logger'],
): Compactions {
  const keysOfSpaces = async (): Promise<number> => {
    const ids = spaces.all().flatMap((space) => (space === spaces.main ? [] : space.record.id));
    const usageOf = await cluster.client.usageOfAll(ids);
    return ids.reduce((sum, id) => sum + usageOf(id).keys, 0);
  };
  const compactions = new Compactions({ cluster, logger, nowMs, keysOfSpaces });
  compactions.watch();
  app.addHook('onClose', async () => compactions.close());
  return compactions;
}

async function startTraceExport(
  { cluster, spaces }: ServerContext,
  telemetry: TelemetrySettings,
  logger: Logger,
) {
  const { exportTraces } = await import('./telemetry/export-traces.ts');
  return exportTraces(telemetry, cluster, logger, (space, invocation) => {
    const services = spaces.findById(space)?.openedServices;
    const trigger = services?.invocations.find(invocation)?.trigger;
    return trigger !== undefined && services?.triggers.get(trigger)?.schedule !== undefined;
  });
}

export async function buildApp(dependencies: AppDependencies): Promise<FastifyInstance> {
  const { app, codec, addLastRoutes } = makeApp(dependencies);
  const { context, close } = makeContext(
    dependencies,
    dependencies.endpoints ?? ownEndpointsPort(app),
  );
  const { telemetry, logger } = dependencies;
  const traces = telemetry && (await startTraceExport(context, telemetry, logger));
  addEndpointsApp(app, {
    tracing: traces?.tracing,
    spaces: { main: context.spaces.main.services, find: (name) => context.spaces.find(name) },
    codec,
    token: dependencies.security.token,
    nowMs: context.nowMs,
  });
  const outbound = new ServerOutbound({
    proxies: dependencies.proxies,
    server: app.server,
    settingsOf: (space) => outboundSettingsOf(context.spaces, space),
    onBug: (err) => dependencies.logger.error({ err }, 'bug'),
  });
  const term = new AbortController();
  connectOutbound(context.cluster, outbound, traces?.tracing?.traceparentOf);
  app.addHook('onClose', async () => {
    context.cluster.client.outbound.close();
    await Promise.all([context.spaces.close(), context.lessons.close(), context.solutions.close()]);
    await outbound.close();
    term.abort();
    close?.();
  });
  if (traces !== undefined) app.addHook('onClose', traces.close);
  const autoscaler = addAutoscaler(app, context, dependencies);
  const { signIns } = context;
  await Promise.all([
    signIns.load(term.signal),
    context.cipher.lead(term.signal),
    context.lessons.load(term.signal),
    context.solutions.load(term.signal),
  ]);
  const classroom = await openClassroom(app, context, dependencies.security, term.signal);
  const guard = addSecurity(app, dependencies.security, signIns);

  const { own, prefixed } = inSpaces(context, routesOfSpace);
  const endpoints: readonly Endpoint[] = [
    ...own,
    ...clusterRoutes(context),
    clusterHistoryRoute(dependencies.machineHistory ?? addMachineHistory(app, context)),
    ...scalingRoutes(autoscaler),
    compactionRoute(watchTombstones(app, context, dependencies.logger)),
    backupRoute(context),
    ...spaceRoutes(context),
    ...lessonRoutes(context),
    ...eventRoutes(),
    ...CLASS_ROUTES.flatMap((routesOf) => routesOf(classroom)),
    ...classRoutes(classroom, context.cluster),
    ...healthRoutes(context, signIns),
    ...inSpaces(context, (inSpace) => [copyRoute(inSpace)]).prefixed,
    ...prefixed,
  ];
  for (const endpoint of endpoints) addEndpoint(app, endpoint, codec);
  addOpenApi(app, endpoints);
  addLiveStream(app, liveDependenciesOf(context, classroom), {
    guard,
    signIns,
    onSpacesChange: context.spaces.onChange,
  });
  await addLastRoutes();
  // Not in Fastify's `onReady` hook, which times out after ten seconds.
  await context.spaces.load();
  await autoscaler.start(term.signal);
  return app;
}
