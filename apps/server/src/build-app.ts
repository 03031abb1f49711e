/**
 * The HTTP and WebSocket server over a cluster. `buildApp` only puts parts together; tests use
 * `inject()`.
 */
import { randomUUID } from 'node:crypto';
import type { Server } from 'node:http';
import type { RuntimeEvent } from '@stormglass/contract';
import type { FunctionAnalyzer } from './catalog/function-analyzer.ts';
import fastify, {
  LogController,
  type FastifyBaseLogger,
  type FastifyHttpOptions,
  type FastifyInstance,
} from 'fastify';
import type { Logger } from 'pino';
import { SignIns } from './access/sign-ins.ts';
import { Catalog } from './catalog/catalog.ts';
import type { Cluster } from './cluster-port.ts';
import { makeExampleCatalog } from './examples/example-catalog.ts';
import type { HistorySettings } from './history/history-service.ts';
import { History } from './history/history.ts';
import { BodyCodec } from './http/body-codec.ts';
import { addEndpoint, type Endpoint } from './http/endpoint.ts';
import { AcceptedInvocations } from './invocations/accepted-invocations.ts';
import { InvocationBook } from './invocations/invocation-book.ts';
import { resumeAccepted } from './invocations/resume-accepted.ts';
import { Runs } from './invocations/runs.ts';
import { ClusterImage } from './live/cluster-image.ts';
import { EventLog } from './live/event-log.ts';
import type { LiveSurroundings } from './live/live-connection.ts';
import { addLiveStream } from './live/socket.ts';
import { addBodies } from './plugins/bodies.ts';
import { Metrics } from './metrics/metrics.ts';
import { addCompression } from './plugins/compression.ts';
import {
  addProblems,
  BODY_BYTES_MAX,
  onClientError,
  onFrameworkError,
  refuseOtherMethods,
} from './plugins/problems.ts';
import { addSecurity, type SecurityConfig } from './plugins/security.ts';
import { clusterRoutes } from './routes/cluster.ts';
import { dagRoutes } from './routes/dags.ts';
import { eventRoutes } from './routes/events.ts';
import { exampleRoutes } from './routes/examples.ts';
import { functionRoutes } from './routes/functions.ts';
import { healthRoutes } from './routes/health.ts';
import { invocationRoutes } from './routes/invocations.ts';
import { invokeRoutes } from './routes/invoke.ts';
import { keyRoutes } from './routes/keys.ts';
import { addOpenApi } from './routes/openapi.ts';
import { signInRoutes } from './routes/sign-in.ts';
import { addStudio } from './routes/studio.ts';
import type { ServerContext } from './server-context.ts';

export interface AppDependencies {
  readonly cluster: Cluster;
  readonly analyzeFunction: FunctionAnalyzer;
  readonly security: SecurityConfig;
  /** Folder of the built studio. */
  readonly studioFolder: string;
  readonly logger: Logger;
  /**
   * An HTTP server that listens already; without it the app makes its own. Its owner passes
   * requests on to `app.routing` once the app is ready, and closes it.
   */
  readonly server?: Server | undefined;
  /** Without it no history is recorded. */
  readonly history?: HistorySettings | undefined;
  /** Events that the log keeps; tests make it small. */
  readonly eventCapacity?: number | undefined;
}

const nowMs = (): number => Date.now();

const after = (delayMs: number, wake: () => void): (() => void) => {
  const timer = setTimeout(wake, delayMs);
  return () => {
    clearTimeout(timer);
  };
};

function logClusterChange(logger: Logger, event: RuntimeEvent): void {
  if (event.kind !== 'cluster.changed') return;
  const { change, id, detail } = event;
  const level = change === 'worker-crashed' ? 'warn' : 'info';
  logger[level]({ change, id, detail }, 'cluster changed');
}

/** Everything behind the routes, following the events of the cluster. */
function makeContext({ cluster, analyzeFunction, eventCapacity, logger }: AppDependencies) {
  const metrics = new Metrics();
  const accepted = new AcceptedInvocations(cluster);
  const onBug = (err: unknown): void => {
    logger.error({ err }, 'bug');
  };
  const catalog = new Catalog(cluster, nowMs);
  const { startedAtMs: epochMs, whenLogged } = cluster;
  const history: History = new History({
    epochMs,
    onKept: (ids) => book.release(ids),
    onCondition: (detail) => cluster.conditions?.set('history-unavailable', detail),
  });
  const book: InvocationBook = new InvocationBook({
    cluster: accepted,
    catalog,
    history,
    nowMs,
    random: () => Math.random(),
    onBug,
    onSettled: (record) => {
      metrics.countInvocation(record);
      runs.onSettled(record, accepted.has(record.id));
    },
    onForgotten: (id) => {
      if (accepted.has(id)) accepted.forget(id).catch(onBug);
    },
  });
  const image = new ClusterImage(setImmediate);
  const log = new EventLog(eventCapacity, image);
  image.follow(log);
  const runs = new Runs({
    book,
    history,
    log,
    store: cluster.ownStore,
    epochMs,
    whenLogged,
    onBug,
  });
  const stopListening = cluster.onEvent((told) => {
    metrics.countEvent(told);
    if (told.kind === 'cluster.changed') logClusterChange(logger, told.event());
    log.append(told);
    history.addEvent(log.newest, told);
  });
  const { putDag, putFunction } = catalog;
  const examples = makeExampleCatalog({ ...cluster, putDag, putFunction }, analyzeFunction);
  const context: ServerContext = {
    cluster,
    analyzeFunction,
    log,
    accepted,
    book,
    catalog,
    history,
    runs,
    metrics,
    examples,
    nowMs,
    after,
  };
  return { context, image, close: stopListening };
}

function liveSurroundingsOf(
  { log, book, cluster }: ServerContext,
  images: ClusterImage,
): LiveSurroundings {
  // Events are timed by a monotonic clock, whatever is done to the time of day.
  const startMs = performance.now() - (nowMs() - cluster.startedAtMs);
  return {
    log,
    images,
    cluster: randomUUID(),
    soon: setImmediate,
    whenSettled: book.whenSettled,
    readClock: () => ({ nowMs: nowMs(), at: Math.round((performance.now() - startMs) * 1_000) }),
  };
}

function makeFastify({ logger, server }: AppDependencies): FastifyInstance {
  const loggerInstance: FastifyBaseLogger = logger;
  const options: FastifyHttpOptions<Server> = {
    loggerInstance,
    logController: new LogController({ disableRequestLogging: true }),
    bodyLimit: BODY_BYTES_MAX,
    // A key of 1,024 characters, each of up to four bytes, percent-encoded.
    routerOptions: { maxParamLength: 12_288, ignoreTrailingSlash: true },
    requestIdHeader: false,
    forceCloseConnections: true,
    frameworkErrors: onFrameworkError,
    clientErrorHandler: onClientError,
  };
  if (server === undefined) return fastify(options);
  return fastify({ ...options, serverFactory: () => server });
}

export async function buildApp(dependencies: AppDependencies): Promise<FastifyInstance> {
  const app = makeFastify(dependencies);
  const { context, image, close } = makeContext(dependencies);
  app.addHook('onClose', async () => {
    await context.cluster.whenLogged();
    close();
    await context.history.close();
  });
  const opened = dependencies.history && context.history.open(dependencies.history);
  const methodsByPath = new Map<string, Set<string>>();
  app.addHook('onRoute', ({ url, method }) => {
    const methods = methodsByPath.get(url) ?? new Set();
    for (const name of Array.isArray(method) ? method : [method]) methods.add(name);
    methodsByPath.set(url, methods);
  });
  addProblems(app);
  addCompression(app);
  const codec = new BodyCodec();
  addBodies(app, codec);
  const signIns = new SignIns({
    token: dependencies.security.token,
    store: context.cluster.ownStore,
    nowMs,
    warn: (err, message) => app.log.warn({ err }, message),
  });
  await signIns.load();
  const guard = addSecurity(app, dependencies.security, signIns);

  const endpoints: readonly Endpoint[] = [
    ...functionRoutes(context),
    ...dagRoutes(context),
    ...invokeRoutes(context),
    ...invocationRoutes(context),
    ...keyRoutes(context),
    ...clusterRoutes(context),
    ...exampleRoutes(context),
    ...eventRoutes(),
    ...signInRoutes(signIns),
    ...healthRoutes(context, signIns),
  ];
  for (const endpoint of endpoints) addEndpoint(app, endpoint, codec);
  addOpenApi(app, endpoints);
  addLiveStream(app, liveSurroundingsOf(context, image), { guard, onSignOut: signIns.onSignOut });
  const apiPaths = new Map(methodsByPath);
  await addStudio(app, dependencies.studioFolder);
  refuseOtherMethods(app, apiPaths);
  // The processes of the workers have started meanwhile. Not a hook of Fastify: that has ten seconds.
  await Promise.all([context.cluster.whenWhole(), context.catalog.load(), opened]);
  await resumeAccepted(context);
  await context.runs.resumePins();
  return app;
}
