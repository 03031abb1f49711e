/** The order as a workflow of Temporal's development server, with its worker and client in this process. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { freePort } from '../../../packages/node/src/free-port.ts';
import {
  itemsOf,
  price,
  settle,
  ship,
  type Bill,
  type Order,
  type Saves,
} from './functions/orders.ts';
import { addJsonRoute, listen } from './serve.ts';
import { supervise } from './supervise.ts';

interface Request {
  readonly order: Order;
  readonly saves: Exclude<Saves, 'items'>;
}

const activities = {
  price,
  settle,
  settleAll: (order: Order): Bill => settle(itemsOf(order).map(price)),
};
type Activities = typeof activities;
type Proxies = (options: object) => {
  [Name in keyof Activities]: (
    ...values: Parameters<Activities[Name]>
  ) => Promise<ReturnType<Activities[Name]>>;
};

/** The parts of Temporal's SDK used here. It is installed like a program, so its types are not at hand. */
interface WorkflowSdk {
  readonly proxyActivities: Proxies;
  readonly proxyLocalActivities: Proxies;
  readonly sleep: (ms: number) => Promise<void>;
}

interface WorkerSdk {
  readonly Runtime: { readonly install: (options: object) => void };
  readonly DefaultLogger: new (level: string) => object;
  readonly NativeConnection: { readonly connect: (options: object) => Promise<object> };
  readonly Worker: { readonly create: (options: object) => Promise<{ run: () => Promise<void> }> };
}

interface ClientSdk {
  readonly Connection: { readonly connect: (options: object) => Promise<object> };
  readonly Client: new (options: object) => {
    readonly workflow: {
      readonly start: (type: string, options: object) => Promise<{ workflowId: string }>;
      readonly result: (id: string) => Promise<unknown>;
    };
  };
}

/** The SDK bundles this function's text, so it may use only `itemsOf` and `ship` outside itself. */
async function workflow(sdk: WorkflowSdk, { order, saves }: Request) {
  const options = { startToCloseTimeout: 60_000 };
  const local = sdk.proxyLocalActivities(options);
  // The results of local activities are saved with the next command: the sum's activity, or the timer.
  const due =
    saves === 'list'
      ? await sdk
          .proxyActivities(options)
          .settle(await Promise.all(itemsOf(order).map((item) => local.price(item))))
      : await local.settleAll(order);
  await sdk.sleep(order.waitMs);
  return ship(due);
}

// The SDK's bundler uses a deprecated constant of Node.
process.noDeprecation = true;
const load = createRequire(import.meta.url);
const { Runtime, DefaultLogger, NativeConnection, Worker }: WorkerSdk = load('@temporalio/worker');
const { Connection, Client }: ClientSdk = load('@temporalio/client');

const folder = process.env['DATA_DIR'] ?? tmpdir();
const workflowsPath = join(folder, 'workflows.js');
writeFileSync(
  workflowsPath,
  `import * as sdk from '@temporalio/workflow';
${[itemsOf, ship, workflow].join('\n')}
export const order = (request) => workflow(sdk, request);`,
);

// Temporal stores its address, so a restart must take the same port.
const portFile = join(folder, 'port');
if (!existsSync(portFile)) writeFileSync(portFile, String(await freePort()));
const port = readFileSync(portFile, 'utf8');
const address = `127.0.0.1:${port}`;
const flags = [
  ['--headless', '--ip', '127.0.0.1', '--port', port, '--log-level', 'error'],
  ['--db-filename', join(folder, 'temporal.db')],
  ['--sqlite-pragma', 'journal_mode=WAL', '--sqlite-pragma', 'synchronous=FULL'],
  // By default a short timer fires up to a second late.
  ['--dynamic-config-value', 'history.timerProcessorMaxTimeShift="10ms"'],
];
supervise('temporal', ['server', 'start-dev', ...flags.flat()], {
  TEMPORAL_VERSION_CHECK_DISABLED: 'true',
});

/** Tries again while Temporal is starting. The bench limits how long that may take. */
async function onceStarted<T>(attempt: () => Promise<T>): Promise<T> {
  for (;;) {
    const result = await attempt().catch(() => undefined);
    if (result !== undefined) return result;
    await setTimeout(100);
  }
}

Runtime.install({ logger: new DefaultLogger('ERROR'), shutdownSignals: [] });
const client = new Client({ connection: await onceStarted(() => Connection.connect({ address })) });
const taskQueue = 'orders';
const worker = await Worker.create({
  connection: await onceStarted(() => NativeConnection.connect({ address })),
  taskQueue,
  workflowsPath,
  activities,
  // After a kill, a run would wait ten seconds for the worker that had it.
  stickyQueueScheduleToStartTimeout: 2_000,
  bundlerOptions: {
    webpackConfigHook: (config: { resolve: object }) => ({
      ...config,
      resolve: { ...config.resolve, modules: ['node_modules', process.env['NODE_PATH']] },
    }),
  },
});
void worker.run();

addJsonRoute<{ request: Request }>({
  path: '/api/v1/dags/start/invocations',
  handle: async ({ request }) => {
    const options = { taskQueue, workflowId: String(request.order.id), args: [request] };
    return (await client.workflow.start('order', options)).workflowId;
  },
});
addJsonRoute<{ order: { id: string } }>({
  path: '/api/v1/dags/answer/invocations',
  handle: ({ order }) => client.workflow.result(order.id),
});
await listen();
