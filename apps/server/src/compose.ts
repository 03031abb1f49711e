/**
 * The composition root: wires services, routes and the live stream to a running cluster.
 */
import { randomUUID } from 'node:crypto';
import type { Server } from 'node:http';
import type { RuntimeEvent } from '@stormglass/contract';
import type { Logger } from 'pino';
import { SignIns } from './access/sign-ins.ts';
import { Catalog } from './catalog/catalog.ts';
import type { FunctionAnalyzer } from './catalog/function-analyzer.ts';
import { ClassHooks } from './class/class-hooks.ts';
import type { Cluster } from './cluster/cluster.ts';
import { makeExampleCatalog } from './examples/example-catalog.ts';
import type { HistorySettings } from './history/history-service.ts';
import { RunHistory } from './history/history.ts';
import { BodyCodec } from './http/body-codec.ts';
import { addEndpoint, type Endpoint } from './http/endpoint.ts';
import { DurableQueue } from './invocations/durable-queue.ts';
import { InvocationService } from './invocations/invocation-service.ts';
import { RunDirectory } from './invocations/run-directory.ts';
import type { LiveDependencies } from './live/live-connection.ts';
import { addLiveStream } from './live/socket.ts';
import { Metrics } from './metrics/metrics.ts';
import { addBodies } from './plugins/bodies.ts';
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
import { keyLookupRoute } from './routes/key-lookups.ts';
import { keyRoutes } from './routes/keys.ts';
import { addOpenApi } from './routes/openapi.ts';
import type { ServerContext } from './routes/server-context.ts';
import { signInRoutes } from './routes/sign-in.ts';
import { addStudio } from './routes/studio.ts';
import fastify, {
  LogController,
  type FastifyBaseLogger,
  type FastifyHttpOptions,
  type FastifyInstance,
} from 'fastify';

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
  /** If absent, no history is recorded. */
  readonly history?: HistorySettings | undefined;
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

/** Creates the services behind the routes, and subscribes metrics and history to the event log. */
function makeContext({ cluster, analyzeFunction, logger, security }: AppDependencies) {
  const metrics = new Metrics();
  const onBug = (err: unknown): void => {
    logger.error({ err }, 'bug');
  };
  const signIns = new SignIns({
    token: security.token,
    store: cluster.ownStore,
    nowMs,
    warn: (err, message) => logger.warn({ err }, message),
  });
  const classHooks = new ClassHooks();
  const catalog = new Catalog(cluster, nowMs);
  const { startedAtMs: epochMs, whenLogged, log } = cluster;
  const history: RunHistory = new RunHistory({
    epochMs,
    onRecorded: (ids) => invocations.release(ids),
    onCondition: (detail) => cluster.conditions.set('history-unavailable', detail),
  });
  const invocations: InvocationService = new InvocationService({
    cluster,
    queue: new DurableQueue(cluster),
    catalog,
    history,
    nowMs,
    onBug,
    onSettled: (record, isAccepted) => {
      metrics.countInvocation(record);
      runs.onSettled(record, isAccepted);
    },
  });
  const runs = new RunDirectory({
    invocations,
    history,
    log,
    store: cluster.ownStore,
    epochMs,
    whenLogged,
    onBug,
  });
  const stopListening = log.onAppend((entry) => {
    metrics.countEvent(entry);
    if (entry.kind === 'cluster.changed') logClusterChange(logger, entry.event());
    history.addEvent(log.newest, entry);
  });
  cluster.valueChanges?.on('replaced', history.addReplaced);
  const examples = makeExampleCatalog({ catalog, gateway: cluster.gateway }, analyzeFunction);
  const context: ServerContext = {
    cluster,
    analyzeFunction,
    signIns,
    classHooks,
    invocations,
    catalog,
    history,
    runs,
    metrics,
    examples,
    nowMs,
    after,
  };
  return { context, close: stopListening };
}

function liveDependenciesOf({ invocations, cluster }: ServerContext): LiveDependencies {
  // Event times use a monotonic clock, so changes of the wall clock do not affect them.
  const startMs = performance.now() - (nowMs() - cluster.startedAtMs);
  return {
    log: cluster.log,
    images: cluster.images,
    cluster: randomUUID(),
    whenSettled: invocations.whenSettled,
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
  const { context, close } = makeContext(dependencies);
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
  const { signIns } = context;
  await signIns.load();
  const guard = addSecurity(app, dependencies.security, signIns);

  const endpoints: readonly Endpoint[] = [
    ...functionRoutes(context),
    ...dagRoutes(context),
    ...invokeRoutes(context),
    ...invocationRoutes(context),
    ...keyRoutes(context),
    keyLookupRoute(context),
    ...clusterRoutes(context),
    ...exampleRoutes(context),
    ...eventRoutes(),
    ...signInRoutes(signIns),
    ...healthRoutes(context, signIns),
  ];
  for (const endpoint of endpoints) addEndpoint(app, endpoint, codec);
  addOpenApi(app, endpoints);
  addLiveStream(app, liveDependenciesOf(context), { guard, signIns });
  const apiPaths = new Map(methodsByPath);
  await addStudio(app, dependencies.studioFolder);
  refuseOtherMethods(app, apiPaths);
  // Not in Fastify's `onReady` hook, which times out after ten seconds.
  await Promise.all([context.cluster.whenWorkersJoined(), context.catalog.load(), opened]);
  await context.invocations.resume();
  await context.runs.resumePins();
  return app;
}
