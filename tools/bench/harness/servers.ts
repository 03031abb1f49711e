/**
 * Servers that a measurement starts for itself, each with a folder of its own, on loopback.
 */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { freePort } from '../../../packages/node/src/free-port.ts';
import { V8_FLAGS_AT_WORK } from '../../../packages/node/src/processes/v8-tuning.ts';
import { findPostgres } from '../../launch/find-postgres.mjs';
import { V8_FLAGS } from '../../launch/v8-flags.mjs';
import { ChildServer } from './child-server.ts';
import { environmentFor, type ProgramName } from './programs.ts';

const projectRoot = join(import.meta.dirname, '../../..');

/** Waits until a port on loopback, or a Unix socket, takes connections. */
export async function untilListening(at: number | string): Promise<void> {
  for (;;) {
    const socket = typeof at === 'number' ? connect(at, '127.0.0.1') : connect(at);
    const isOpen = await once(socket, 'connect').then(
      () => true,
      () => false,
    );
    socket.destroy();
    if (isOpen) return;
    await sleep(20);
  }
}

const START_TIMEOUT_MS = 120_000;

const started = new Set<ChildServer>();
let isEnding = false;

/** Ends every server, also those that are still starting, and refuses to start more. */
export async function endAllServers(): Promise<void> {
  isEnding = true;
  const ends = await Promise.allSettled([...started].map((server) => server.dispose()));
  for (const end of ends) if (end.status === 'rejected') console.error(String(end.reason));
}

/** Runs Node with these arguments, and waits until the server is ready. */
async function start(args: readonly string[], env: NodeJS.ProcessEnv): Promise<ChildServer> {
  const port = await freePort();
  if (isEnding) throw new Error('The bench is ending');
  const server = new ChildServer(port, mkdtempSync(join(tmpdir(), 'stormglass-bench-')));
  started.add(server);
  const own = { PORT: String(port), ENDPOINTS_PORT: '0', DATA_DIR: server.dataDir };
  try {
    await server.launch({
      command: [process.execPath, ...args],
      env: { ...process.env, LOG_LEVEL: 'error', ...env, ...own },
      readyMsMax: START_TIMEOUT_MS,
      isMeasured: true,
    });
  } catch (error) {
    await server.dispose();
    throw new Error(`${basename(args.at(-1) ?? '')} did not start. ${String(error)}`, {
      cause: error,
    });
  }
  return server;
}

/** The exports of a module of the launcher in the checkout. An old checkout may not have it. */
async function launcherModuleOf<Exports>(
  checkout: string,
  name: string,
): Promise<Partial<Exports>> {
  const path = join(checkout, 'tools/launch', name);
  return existsSync(path) ? import(pathToFileURL(path).href) : {};
}

/**
 * The flags and the module that `npm start` runs in the checkout, built if need be. The sources would not
 * do: stripping their types keeps both cores busy for seconds in every process that starts.
 */
async function serverArgumentsOf(checkout: string): Promise<string[]> {
  const { V8_FLAGS: flags = [] } = await launcherModuleOf<{ V8_FLAGS: string[] }>(
    checkout,
    'v8-flags.mjs',
  );
  const { ensureServerBuilt } = await launcherModuleOf<{
    ensureServerBuilt: () => Promise<string>;
  }>(checkout, 'workspace.mjs');
  // A launcher builds in the working directory, and would then take its own old build for the new one.
  if (ensureServerBuilt !== undefined && checkout !== projectRoot) {
    const build = "import('./tools/launch/workspace.mjs').then((all) => all.ensureServerBuilt())";
    await promisify(execFile)(process.execPath, ['--eval', build], { cwd: checkout });
  }
  return [...flags, join(checkout, (await ensureServerBuilt?.()) ?? 'apps/server/src/main.ts')];
}

/** @param checkout whose server to start, default this one */
export const startStormglass = async (
  checkout = projectRoot,
  env: NodeJS.ProcessEnv = {},
): Promise<ChildServer> =>
  // The server has a compile cache of its own.
  start(await serverArgumentsOf(checkout), { NODE_COMPILE_CACHE: undefined, ...env });

/** `cluster local --min 1 --max machinesMax`, on a PostgreSQL of its own. */
export async function startLocalCluster(
  machinesMax: number,
  env: NodeJS.ProcessEnv,
): Promise<ChildServer> {
  const main = join(projectRoot, 'apps/server/src/commands/cluster/cluster-main.ts');
  const machine = await serverArgumentsOf(projectRoot);
  return start(
    ['--disable-warning=ExperimentalWarning', main, 'local', `1-${machinesMax}`, ...machine],
    {
      ...env,
      ENGINE: '',
      // Each machine would report as an error that this PostgreSQL has no standby.
      LOG_LEVEL: 'fatal',
      NODE_COMPILE_CACHE: join(projectRoot, 'apps/server/.cache/compiled'),
      STORMGLASS_POSTGRES: findPostgres().join(delimiter),
    },
  );
}

/** The baselines, named after their files in `contestants/`. */
export const contestants = {
  bare: 'bare route',
  floor: 'floor',
  predictor: 'one process',
  chats: 'one Node process',
  ocr: 'one Python process',
  'redis-functions': 'Fastify + Redis',
  redis: 'Fastify + Redis',
  workerd: 'workerd',
  'workerd-quiz': 'workerd',
  postgres: 'Fastify + PostgreSQL',
  bullmq: 'BullMQ',
  dask: 'Dask',
  restate: 'Restate',
  memcached: 'memcached',
  'redis-arrays': 'Fastify + Redis',
  'redis-links': 'Fastify + Redis',
  'bullmq-orders': 'BullMQ',
  'restate-orders': 'Restate',
  'temporal-orders': 'Temporal',
  'thread-pool': 'Fastify + threads',
  shop: 'one Node process',
} as const;
export type ContestantName = keyof typeof contestants;

const programOf: Partial<Record<ContestantName, ProgramName | readonly ProgramName[]>> = {
  'redis-functions': 'Redis',
  redis: 'Redis',
  bullmq: 'Redis',
  'redis-arrays': 'Redis',
  'redis-links': 'Redis',
  workerd: 'workerd',
  'workerd-quiz': 'workerd',
  chats: 'openai',
  dask: 'Dask',
  restate: 'Restate',
  memcached: 'memcached',
  'bullmq-orders': 'Redis',
  'restate-orders': 'Restate',
  // The later one's PATH holds.
  'temporal-orders': ["Temporal's SDK", 'Temporal'],
  ocr: 'onnxruntime',
  shop: 'stripe',
};

async function environmentOf(name: ContestantName): Promise<NodeJS.ProcessEnv> {
  const env: NodeJS.ProcessEnv = {};
  for (const program of [programOf[name] ?? []].flat())
    Object.assign(env, await environmentFor(program));
  return env;
}

/** Installs the contestant's program if need be. */
export const startContestant = async (
  name: ContestantName,
  env: NodeJS.ProcessEnv = {},
): Promise<ChildServer> =>
  start(
    [...V8_FLAGS, ...V8_FLAGS_AT_WORK, join(import.meta.dirname, '../contestants', `${name}.ts`)],
    {
      ...(await environmentOf(name)),
      ...env,
    },
  );

/** Why a contestant cannot take part here; `undefined` when it can. */
export const missingFor = (name: ContestantName): Promise<string | undefined> =>
  environmentOf(name).then(
    () => undefined,
    (error: Error) => `${contestants[name]} is left out: ${error.message}`,
  );
