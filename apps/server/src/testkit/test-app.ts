/**
 * The app over a test cluster, with shorthands for requests.
 */
import { Calls } from '@stormglass/control';
import { planFunction } from '@stormglass/functions/source';
import type { FastifyInstance, LightMyRequestResponse } from 'fastify';
import { pino } from 'pino';
import type { FunctionAnalyzer } from '../adapters/functions/function-analyzer.ts';
import { nodePorts } from '../adapters/cluster/node-ports.ts';
import { type AppDependencies, buildApp } from '../startup/compose.ts';
import { builderLoaderOf } from '../adapters/functions/load-builder.ts';
import { startTestCluster, type TestCluster } from './test-cluster.ts';

export interface TestApp extends AsyncDisposable {
  readonly app: FastifyInstance;
  readonly cluster: TestCluster;
  readonly send: (
    method: 'GET' | 'PUT' | 'POST' | 'DELETE' | 'PATCH',
    path: string,
    body?: unknown,
    headers?: Readonly<Record<string, string>>,
  ) => Promise<LightMyRequestResponse>;
  /** Registers increment, square, and the DAG `composition` of the two. */
  readonly registerComposition: () => Promise<void>;
  /** Listens on a free port and returns the URL. */
  readonly listen: () => Promise<string>;
}

const LOOPBACK_ONLY = {
  allowedHosts: ['localhost', '127.0.0.1', '[::1]'],
  allowedOrigins: [],
  token: undefined,
} as const;

/** The server analyses on threads, which a quick test may not start. */
const analyzeFunction: FunctionAnalyzer = async (input) => planFunction(input);

const NO_STUDIO = '/nonexistent/studio';

export const TEST_SETTINGS = {
  analyzeFunction,
  loadBuilder: builderLoaderOf({ folder: '/nonexistent/packages', isOffline: true }),
  security: LOOPBACK_ONLY,
  studioFolder: NO_STUDIO,
  logger: pino({ level: 'silent' }),
};

export const senderTo =
  (app: FastifyInstance): TestApp['send'] =>
  (method, path, body, headers = {}) =>
    app.inject({
      method,
      url: path,
      headers: {
        ...(body === undefined ? {} : { 'content-type': 'application/json' }),
        ...headers,
      },
      ...(body === undefined ? {} : { payload: JSON.stringify(body) }),
    });

export async function makeTestApp(
  options: Partial<Omit<AppDependencies, 'cluster'>> & { readonly cluster?: TestCluster } = {},
): Promise<TestApp> {
  const { cluster = await startTestCluster(), logger = TEST_SETTINGS.logger } = options;
  const ports = nodePorts(logger, options.nowMs);
  // An earlier app may still be open on this cluster, and a topic has only one handler.
  const calls = new Calls(() => cluster.machines.self, undefined, ports);
  Object.assign(cluster, {
    ports,
    ...(cluster.machines.isAlone && { machines: { ...cluster.machines, calls } }),
  });
  const app = await buildApp({ ...TEST_SETTINGS, ...options, cluster });
  const send = senderTo(app);
  const put = async (path: string, body: unknown): Promise<void> => {
    const answer = await send('PUT', path, body);
    if (answer.statusCode >= 300) throw new Error(answer.body);
  };
  return {
    app,
    cluster,
    send,
    registerComposition: async () => {
      await put('/api/v1/functions/increment', { source: 'export default (x) => x + 1' });
      await put('/api/v1/functions/square', { source: 'export default (x) => x * x' });
      await put('/api/v1/dags/composition', {
        nodes: [
          { id: 'inc', function: 'increment' },
          { id: 'sq', function: 'square' },
        ],
        edges: [{ from: 'inc', to: 'sq', parameter: 'x' }],
      });
    },
    listen: () => app.listen({ host: '127.0.0.1', port: 0 }),
    [Symbol.asyncDispose]: () => app.close(),
  };
}
