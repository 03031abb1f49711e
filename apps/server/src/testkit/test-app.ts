/**
 * The app over a test cluster, with shorthands for requests.
 */
import { setTimeout as delay } from 'node:timers/promises';
import { Calls } from '@stormglass/control';
import { type ManualClock, untilIdle } from '@stormglass/control/testkit';
import { planFunction } from '@stormglass/functions/source';
import { NOTE_PREFIX } from '@stormglass/runtime';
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
  /**
   * Resolves when every run has ended, is suspended, held or paused, every note is delivered, and the log has
   * the events. Call it between a request and a look at what follows from that.
   */
  readonly settled: () => Promise<void>;
  /** Moves the app's `clock` on, and resolves as {@link settled} does. */
  readonly advance: (ms: number) => Promise<void>;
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

async function untilSettled({ client, nodeStore, hub }: TestCluster): Promise<void> {
  const isAtRest = async (): Promise<boolean> => {
    await untilIdle();
    return (await nodeStore.count(NOTE_PREFIX)) === 0 && client.unansweredInvocations === 0;
  };
  do {
    // Isolates and sockets work outside this thread.
    while (!(await isAtRest())) await delay(1);
    await hub.whenLogged();
  } while (!(await isAtRest()));
}

interface TestAppOptions extends Partial<Omit<AppDependencies, 'cluster'>> {
  readonly cluster?: TestCluster;
  /** The time of schedules, waits and the pauses of accepted runs. The roles keep the real one. */
  readonly clock?: ManualClock;
}

export async function makeTestApp({ clock, ...given }: TestAppOptions = {}): Promise<TestApp> {
  const options = { ...(clock && { nowMs: clock.nowMs, timers: clock }), ...given };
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
    settled: () => untilSettled(cluster),
    advance: async (ms) => {
      if (clock === undefined) throw new Error('Give makeTestApp a clock.');
      await clock.advance(ms);
      await untilSettled(cluster);
    },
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
