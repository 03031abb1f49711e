/**
 * The composition root: wires services, routes and the live stream to a running cluster. Every machine has
 * this app. The controller's services start when its term begins, which on a single server is immediately.
 */
import { GuestCode } from '../spaces/guest-code.ts';
import { randomUUID } from 'node:crypto';
import type { Server } from 'node:http';
import type { RuntimeEvent } from '@stormglass/contract';
import {
  deliverNotes,
  holdAllSpaces,
  Autoscaler,
  following,
  MachineScaling,
  type ScalingClock,
  type Service,
  ServiceList,
  type SpaceControl,
} from '@stormglass/control';
import { MAIN_SPACE } from '@stormglass/core';
import type { HistorySettings, HistoryThread } from '@stormglass/history';
import { turns } from '@stormglass/node';
import { connectOutbound, type ProxySettings, ServerOutbound } from '@stormglass/outbound';
import type { Timers } from '@stormglass/runtime';
import type { FastifyInstance } from 'fastify';
import type { Logger } from 'pino';
import { SignIns } from '../access/sign-ins.ts';
import type { FunctionAnalyzer } from '../adapters/functions/function-analyzer.ts';
import { ClassHooks } from '../class/classroom/class-hooks.ts';
import { Classroom } from '../class/classroom/classroom.ts';
import { Cipher } from '../adapters/cluster/cipher.ts';
import type { Cluster } from '../adapters/cluster/cluster.ts';
import { Compactions } from '../adapters/cluster/compactions.ts';
import { Gauges } from '../adapters/cluster/gauges.ts';
import { systemScalingClock } from '../adapters/cluster/node-ports.ts';
import type { TelemetrySettings } from '../config/telemetry-settings.ts';
import { resumeUrlsOf } from '../api/endpoints/link-address.ts';
import { addEndpointsApp, ownEndpointsPort } from '../api/endpoints/add-endpoints.ts';
import { type DestinationOf, destinationsOf } from '../api/forwarding/destination.ts';
import type { Term } from '../api/forwarding/request-router.ts';
import type { BodyCodec } from '../http/body-codec.ts';
import { addEndpoint, type Endpoint } from '../http/endpoint.ts';
import { usageOfBodies } from '../http/receive-request.ts';
import { LectureStore } from '../class/lessons/lecture-store.ts';
import { LessonStore } from '../class/lessons/lesson-store.ts';
import { Solutions } from '../class/lessons/solutions.ts';
import { liveStream } from '../api/live/socket.ts';
import { addStudio } from '../api/routes/studio.ts';
import { makeApp } from '../api/make-app.ts';
import type { AnswerCounts } from '../adapters/metrics/answer-counts.ts';
import { Metrics } from '../adapters/metrics/metrics.ts';
import { MachineHistory } from '../api/outages/machine-history.ts';
import type { LoadBuilder } from '../adapters/functions/load-builder.ts';
import { withMaskedLinks } from '../api/plugins/masked-links.ts';
import { addSecurity, type SecurityConfig } from '../api/plugins/security.ts';
import { apiKeyRoutes } from '../api/routes/api-keys.ts';
import { backupRoute } from '../api/routes/backups.ts';
import { blobRoutes } from '../api/routes/blobs.ts';
import { bundleRoutes } from '../api/routes/bundles.ts';
import { classRoutes } from '../api/routes/class.ts';
import {
  cachedKeysRoute,
  clusterHistoryRoute,
  clusterRoutes,
  clusterStatusRoute,
  compactionRoute,
} from '../api/routes/cluster.ts';
import { copyRoute } from '../api/routes/copies.ts';
import { dagRoutes } from '../api/routes/dags.ts';
import { eventRoutes } from '../api/routes/events.ts';
import { exampleRoutes } from '../api/routes/examples.ts';
import { forgetRoute } from '../api/routes/forget.ts';
import { functionRoutes } from '../api/routes/functions.ts';
import { healthRoutes } from '../api/routes/health.ts';
import { holdRoutes } from '../api/routes/holds.ts';
import { inSpaces } from '../api/routes/in-spaces.ts';
import { invitationRoutes } from '../api/routes/invitations.ts';
import { invocationRoutes } from '../api/routes/invocations.ts';
import { invokeRoutes } from '../api/routes/invoke.ts';
import { queryRoutes } from '../api/routes/queries.ts';
import { keyLookupRoute } from '../api/routes/key-lookups.ts';
import { keyReplicaRoutes } from '../api/routes/key-replicas.ts';
import { keyRoutes } from '../api/routes/keys.ts';
import { leadRoutes } from '../api/routes/lead.ts';
import { lectureRoutes } from '../api/routes/lectures.ts';
import { lessonRoutes } from '../api/routes/lessons.ts';
import { meRoutes, personalLinkRoutes } from '../api/routes/me.ts';
import { addOpenApi } from '../api/routes/openapi.ts';
import { peopleRoutes } from '../api/routes/people.ts';
import { questionRoutes } from '../api/routes/questions.ts';
import { roundRoutes } from '../api/routes/rounds.ts';
import { scalingRoutes } from '../api/routes/scaling.ts';
import { outboundHostRoutes, secretRoutes } from '../api/routes/secrets.ts';
import type { ServerContext } from '../api/routes/server-context.ts';
import { signInRoutes } from '../api/routes/sign-in.ts';
import { exportSpaces } from '../api/routes/spaces-export.ts';
import { spaceRoutes } from '../api/routes/spaces.ts';
import { tokenRoutes } from '../api/routes/tokens.ts';
import { functionUsageRoute } from '../api/routes/function-usage.ts';
import { FunctionLog, type FunctionLogSetting } from '../spaces/function-log.ts';
import { trafficOverviewRoute, trafficRoute } from '../api/routes/traffic.ts';
import { triggerRoutes } from '../api/routes/triggers.ts';
import { usageRoute } from '../api/routes/usage.ts';
import { deletedRoute } from '../api/routes/versions.ts';
import { cacheTrimOf, linkedCheckOf, packageSweepOf, storeSweepOf } from '../spaces/blob-sweeps.ts';
import { classShop } from '../spaces/class-shop.ts';
import { clusterStatusIn } from '../spaces/cluster-status.ts';
import { gaugeSourcesOf } from '../spaces/gauge-sources.ts';
import { loadedHostsOf, loadOutboundSettings } from '../spaces/outbound-settings.ts';
import { ServerSpaces } from '../spaces/server-spaces.ts';
import { warmingOf } from '../spaces/warm-functions.ts';
import type { EndpointsAccess } from '../spaces/endpoints-access.ts';
import { comparisonRoute } from '../api/routes/comparison.ts';
import { reachRoute } from '../api/routes/reach.ts';
import { replayRoute } from '../api/routes/replays.ts';

declare module 'fastify' {
  interface FastifyInstance {
    /** Tells whether a request is for this machine or for the controller. */
    readonly destinationOf: DestinationOf;
    /** Resolves if this machine becomes the controller, when that one's services have started. */
    readonly whenControlling: Promise<void>;
    /** For a machine that stops, and hands the controller over before its calls have ended. */
    readonly term: Term & Pick<SpaceControl, 'owesController'>;
    /** Ends the live streams and the polls of a class, which would otherwise end with the app. */
    readonly closeLiveStreams: () => Promise<void>;
  }
}

export interface AppDependencies {
  readonly cluster: Cluster;
  readonly analyzeFunction: FunctionAnalyzer;
  readonly loadBuilder: LoadBuilder;
  readonly security: SecurityConfig;
  /** The variable `SECRETS_KEY`. */
  readonly secretsKey?: string | undefined;
  /** Keeps the key that is made without that variable. By default a table does. */
  readonly keyFolder?: string | undefined;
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
  /** If absent, the lines and failures of functions stay out of the server's log. */
  readonly functionLog?: FunctionLogSetting | undefined;
  /** If absent, no history is recorded. */
  readonly history?: HistorySettings | undefined;
  /** Whether the controller's store keeps the history, because the next controller lacks this one's files. */
  readonly mirrorsHistory?: boolean;
  /** For the history of `main`; by default a new one. */
  readonly historyThread?: HistoryThread;
  /** Milliseconds since 1970; by default the cluster's time. */
  readonly nowMs?: () => number;
  /** Wakes the schedules and the paused runs; by default Node's timers. */
  readonly timers?: Pick<Timers, 'after'>;
  /** The variable `WORKERS`; by default the workers that there are. */
  readonly workers?: number | undefined;
  /** `QUEUE_MS`. */
  readonly queueMs?: number | undefined;
  /** `STUDIO_URL`. */
  readonly studioUrl?: string | undefined;
  /** True unless `JAIL` is `optional`. */
  readonly doGuestsNeedJail?: boolean | undefined;
  /** `HOLD`. */
  readonly startsOnHold?: boolean | undefined;
  /** `REPEATS_MAX`. */
  readonly repeatsMax?: number | undefined;
  /** By default the system's. */
  readonly scalingClock?: ScalingClock | undefined;
  /** Given if the caller lets it count the events; see {@link countEvents}. */
  readonly metrics?: Metrics;
  /** Given if the caller lets it measure outages. It closes with the app. */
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

/** Counts this machine's events and logs its changes, until the returned function is called. */
export const countEvents = (
  { ownEvents }: Cluster,
  metrics: Metrics,
  logger: Logger,
): (() => void) =>
  ownEvents.router.onAppend((entry) => {
    metrics.countEvent(entry);
    if (entry.kind === 'cluster.changed' && entry.space === undefined)
      logClusterChange(logger, entry.event());
  });

/** Creates the services behind the routes, without starting them. */
function makeContext(
  dependencies: AppDependencies,
  scaling: MachineScaling,
  endpoints: EndpointsAccess,
): ServerContext {
  const { cluster, analyzeFunction, loadBuilder, logger, security, history } = dependencies;
  const { metrics = new Metrics(dependencies.answers), nowMs = cluster.ports.nowMs } = dependencies;
  const onBug = (err: unknown): void => {
    logger.error({ err }, 'bug');
  };
  const { requestPurge } = cluster.disk;
  const signIns = new SignIns({ cluster, token: security.token, nowMs, requestPurge });
  const classHooks = new ClassHooks();
  classHooks.add({ onClosed: () => requestPurge() });
  const cipher = new Cipher({
    cluster,
    dataDir: dependencies.keyFolder,
    givenKey: dependencies.secretsKey,
  });
  const guestCode = new GuestCode(cluster, dependencies.doGuestsNeedJail === true);
  const spaces = new ServerSpaces(
    {
      cluster,
      analyzeFunction,
      loadBuilder,
      history,
      mirrorsHistory: dependencies.mirrorsHistory === true,
      repeatsMax: dependencies.repeatsMax,
      refusalOfGuestCode: guestCode.refusal,
      studioUrl: () => dependencies.studioUrl ?? '',
      ...(dependencies.historyThread && { historyThread: dependencies.historyThread }),
      endpoints,
      cipher,
      metrics,
      functionLog: dependencies.functionLog && new FunctionLog(logger, dependencies.functionLog),
      scaling,
      logger,
      nowMs,
      timers: dependencies.timers,
      onBug,
    },
    signIns,
  );
  const { onClosed, onPersonLeft } = spaces;
  classHooks.add({ onClosed, onPersonLeft, exportFields: () => exportSpaces(context) });
  const solutions = new Solutions(cluster, signIns);
  classHooks.add(solutions);
  const context: ServerContext = {
    ...spaces.main.services,
    spaces,
    guestCode,
    signIns,
    classHooks,
    lessons: new LessonStore(cluster),
    lectures: new LectureStore(cluster),
    solutions,
    metrics,
    nowMs,
    after,
  };
  return context;
}

function liveDependenciesOf(
  { spaces, cluster, nowMs }: ServerContext,
  { stream }: Classroom,
): Parameters<typeof liveStream>[1] {
  const start = randomUUID();
  // Event times use a monotonic clock, so changes of the wall clock do not affect them.
  const startMs = performance.now() - (nowMs() - cluster.startedAtMs);
  return {
    onAppend: cluster.router.onAppend,
    watch: cluster.router.watch,
    mainLog: cluster.log,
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
  ...blobRoutes(context),
  ...dagRoutes(context),
  trafficRoute(context, 'dag'),
  trafficRoute(context, 'function'),
  functionUsageRoute(context),
  trafficOverviewRoute(context),
  deletedRoute(context),
  ...bundleRoutes(context),
  ...triggerRoutes(context),
  ...apiKeyRoutes(context),
  ...invokeRoutes(context),
  ...invocationRoutes(context),
  ...holdRoutes(context),
  ...keyRoutes(context),
  keyLookupRoute(context),
  reachRoute(context),
  comparisonRoute(context),
  replayRoute(context),
  usageRoute(context),
  forgetRoute(context),
  ...queryRoutes(context),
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

function makeCompactions({ cluster, spaces, nowMs }: ServerContext, logger: Logger): Compactions {
  const keysOfSpaces = async (): Promise<number> => {
    const ids = spaces.all().flatMap((space) => (space === spaces.main ? [] : space.record.id));
    const usageOf = await cluster.client.usageOfAll(ids);
    return ids.reduce((sum, id) => sum + usageOf(id).keys, 0);
  };
  return new Compactions({ cluster, logger, nowMs, keysOfSpaces });
}

/** The modules of OpenTelemetry are slow to load. */
export const loadTelemetry = () =>
  Promise.all([
    import('../adapters/telemetry/machine-tracing.ts'),
    import('../adapters/telemetry/export-traces.ts'),
  ]);

async function makeTelemetry(
  { cluster, spaces }: ServerContext,
  settings: TelemetrySettings,
  logger: Logger,
) {
  const [{ traceOnMachine }, { exportTraces }] = await loadTelemetry();
  const startExport = () =>
    exportTraces(settings, cluster, logger, (space, invocation) => {
      const services = spaces.findById(space)?.openedServices;
      const trigger = services?.invocations.find(invocation)?.trigger;
      return trigger !== undefined && services?.triggers.get(trigger)?.schedule !== undefined;
    });
  return { tracing: traceOnMachine(settings, cluster), startExport };
}

/** The services that exist once in the server, beside those that all routes get. */
async function makeParts(
  app: FastifyInstance,
  context: ServerContext,
  scaling: MachineScaling,
  deps: AppDependencies,
) {
  const { cluster, metrics } = context;
  const { logger, security } = deps;
  const stopCounting = deps.metrics ? undefined : countEvents(cluster, metrics, logger);
  const machineHistory = deps.machineHistory ?? new MachineHistory(context);
  metrics.watchScaling(scaling);
  const telemetry = deps.telemetry && (await makeTelemetry(context, deps.telemetry, logger));
  const outbound = new ServerOutbound({
    proxies: deps.proxies,
    server: app.server,
    settingsOf: (space) => loadOutboundSettings(context.spaces, space),
    hostsOf: (space) => loadedHostsOf(context.spaces, space),
    onBug: cluster.ports.onBug,
  });
  const classroom = new Classroom({
    ...context,
    shop: classShop(context.spaces),
    ownerSecret: security.ownerSecret,
    server: app.server,
  });
  context.guestCode.isAllowedByOwner = () => classroom.invitations.allowsUnjailedCode();
  return {
    ...{ stopCounting, machineHistory, telemetry, outbound, classroom },
    autoscaler: new Autoscaler({ cluster, own: scaling }),
    compactions: makeCompactions(context, logger),
  };
}

type Parts = Awaited<ReturnType<typeof makeParts>>;

function allRoutes(context: ServerContext, parts: Parts): readonly Endpoint[] {
  const { classroom } = parts;
  const { own, prefixed } = inSpaces(context, routesOfSpace);
  return [
    ...own,
    ...clusterRoutes(context),
    clusterHistoryRoute(parts.machineHistory),
    ...scalingRoutes(parts.autoscaler),
    compactionRoute(parts.compactions),
    backupRoute(context),
    ...tokenRoutes(context),
    ...spaceRoutes(context),
    ...lessonRoutes(context),
    ...lectureRoutes(context),
    ...eventRoutes(),
    ...CLASS_ROUTES.flatMap((routesOf) => routesOf(classroom)),
    ...classRoutes(classroom, context.guestCode),
    ...roundRoutes(context, classroom.rounds),
    ...healthRoutes(context),
    ...inSpaces(context, (inSpace) => [copyRoute(inSpace)]).prefixed,
    ...prefixed,
  ].map((route) => withMaskedLinks(route));
}

function* addEndpoints(
  app: FastifyInstance,
  routes: readonly Endpoint[],
  codec: BodyCodec,
): Generator<undefined, void> {
  for (const route of routes) {
    addEndpoint(app, route, codec);
    yield;
  }
}

const servicesOfMachine = (
  { cluster, cipher, signIns, spaces, endpoints }: ServerContext,
  { outbound, telemetry, machineHistory, stopCounting }: Parts,
): readonly Service[] => [
  { stop: () => stopCounting?.() },
  { stop: () => machineHistory.close() },
  {
    start: () =>
      connectOutbound(
        cluster,
        outbound,
        telemetry?.tracing?.traceparentOf,
        resumeUrlsOf(cluster.signer, endpoints),
      ),
    stop: () => {
      cluster.client.outbound.close();
      return outbound.close();
    },
  },
  following(cluster, [cipher, signIns.tokens]),
  spaces.main.ofMachine,
  cacheTrimOf(spaces.main.services),
  linkedCheckOf(spaces.main.services),
  packageSweepOf(spaces),
  warmingOf(spaces.main.services),
];

function servicesOfController(
  { cluster, signIns, cipher, lessons, lectures, solutions, spaces, holds }: ServerContext,
  { classroom, telemetry, autoscaler, compactions }: Parts,
  startsOnHold = false,
): readonly Service[] {
  let stopExport: (() => Promise<void>) | undefined;
  return [
    { start: () => (stopExport = telemetry?.startExport()) },
    {
      start: (term) =>
        Promise.all([
          cipher.lead(term),
          ...[signIns, lessons, lectures, solutions].map((tables) => tables.load(term)),
        ]),
      stop: () => Promise.all([lessons.close(), lectures.close(), solutions.close()]),
    },
    { start: (term) => classroom.load(term) },
    {
      // A machine that has the holds of another controller has joined a cluster that runs.
      start: () =>
        startsOnHold && !holds.isCurrent && holdAllSpaces(cluster.ownStore, cluster.ports),
    },
    { start: () => spaces.load(), stop: () => spaces.close() },
    { start: (term) => deliverNotes(cluster, spaces.withNoteRuns, term) },
    // It ends before the spaces, although it has to start before them.
    { stop: () => stopExport?.() },
    { start: () => classroom.rounds.resume(), stop: () => classroom.shutDown() },
    { start: (term) => autoscaler.start(term) },
    { start: (term) => compactions.watch(term) },
    storeSweepOf(spaces.main.services),
  ];
}

function addGauges(app: FastifyInstance, { cluster, spaces }: ServerContext): void {
  const ofHttp = () => ({
    budgets: { bodies: usageOfBodies(), watches: app.endpoints.watches.usage },
  });
  const gauges = new Gauges(cluster, gaugeSourcesOf(spaces, ofHttp));
  gauges.start();
  app.addHook('preClose', async () => gauges.stop());
}

/** Resolves when the machine's services have started, and the controller's if it is the controller. */
export async function buildApp(dependencies: AppDependencies): Promise<FastifyInstance> {
  const { cluster, security } = dependencies;
  const { app, codec } = makeApp(dependencies);
  const clock = dependencies.scalingClock ?? systemScalingClock;
  const scaling = new MachineScaling({ ...dependencies, clock });
  const context = makeContext(
    dependencies,
    scaling,
    dependencies.endpoints ?? ownEndpointsPort(app),
  );
  const { spaces, signIns } = context;
  // Any machine may be the next controller, and starting this thread is most of that one's work.
  if (dependencies.history !== undefined) context.history.prepare();
  const parts = await makeParts(app, context, scaling, dependencies);
  const ofMachine = new ServiceList(servicesOfMachine(context, parts));
  // A machine is a member by now, and the controller's changes wait for its answer.
  await ofMachine.start();

  addEndpointsApp(app, {
    timers: dependencies.timers ?? cluster.ports.timers,
    tracing: parts.telemetry?.tracing,
    statedUrl: context.endpoints.statedUrl,
    spaces: {
      main: spaces.main.services,
      find: (name) => spaces.find(name),
      findById: (id) => spaces.findById(id),
    },
    codec,
    token: security.token,
    nowMs: context.nowMs,
  });
  context.metrics.watchConnections(app.endpoints.watches);
  addGauges(app, context);
  const guard = addSecurity(app, security, signIns);
  const routes = allRoutes(context, parts);
  // In turns, since a machine's heartbeats need this thread.
  await turns.finish(addEndpoints(app, routes, codec));
  addOpenApi(app, routes);
  await addStudio(app, dependencies.studioFolder);
  const { isForMachine } = app.endpoints;
  app.decorate('destinationOf', destinationsOf(routes, signIns.hasToken, isForMachine));

  const admission = { guard, signIns, onSpacesChange: spaces.onChange };
  // They stop before the HTTP server, which would wait for their connections.
  const ofViewers = new ServiceList([
    liveStream(app, liveDependenciesOf(context, parts.classroom), admission),
    { stop: () => parts.classroom.polls.close() },
    cluster.logCollector,
  ]);
  const ofController = new ServiceList([
    ...servicesOfController(context, parts, dependencies.startsOnHold),
    ofViewers,
  ]);
  app.decorate('closeLiveStreams', () => ofViewers.stop());
  app.addHook('preClose', () => ofViewers.stop());
  app.decorate('term', {
    neededBy: () => context.invocations.runsThatNeedTerm(),
    end: ofController.stop,
    owesController: context.owesController,
  });
  app.addHook('onClose', async () => {
    // The requests of functions end before the spaces that keep their responses.
    cluster.client.outbound.close();
    await ofController.stop().then(ofMachine.stop);
  });
  // Not in Fastify's `onReady` hook, which times out after ten seconds.
  app.decorate(
    'whenControlling',
    cluster.whenController.then(() => ofController.start()),
  );
  const { controller, self } = cluster.machines;
  await (controller() === self ? app.whenControlling : cluster.whenWorkersJoined());
  return app;
}
