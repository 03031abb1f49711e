/**
 * Servers that a measurement starts for itself, each with a folder of its own, on loopback.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, delimiter, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { V8_TUNING_FLAGS } from '../../../packages/node/src/processes/v8-tuning.ts';
import { signalGroup } from '../../launch/child-process.mjs';
import { findPostgres } from '../../launch/find-postgres.mjs';
import { V8_FLAGS } from '../../launch/v8-flags.mjs';
import { environmentFor, type ProgramName } from './programs.ts';

const projectRoot = join(import.meta.dirname, '../../..');

export interface ServerProcess {
  readonly child: ChildProcess;
  readonly url: string;
  readonly dataDir: string;
  /** Ends the server and removes its data. */
  readonly end: () => Promise<void>;
}

export async function freePort(): Promise<number> {
  const server = createServer();
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  if (address === null || typeof address === 'string') throw new Error('No free port');
  return address.port;
}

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
/** The launcher kills a bench 15 s after Ctrl-C, and its servers must have ended by then. */
const STOP_TIMEOUT_MS = 10_000;

const running = new Set<ServerProcess['end']>();
let isEnding = false;

/** Ends every server, also those that are still starting, and refuses to start more. */
export async function endAllServers(): Promise<void> {
  isEnding = true;
  await Promise.all([...running].map((end) => end()));
}

/** Starts a server with `PORT` and `DATA_DIR` set, and waits until it is ready. */
async function start(
  command: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
): Promise<ServerProcess> {
  const port = await freePort();
  if (isEnding) throw new Error('The bench is ending');
  const dataDir = mkdtempSync(join(tmpdir(), 'stormglass-bench-'));
  const child = spawn(command, args, {
    env: {
      ...process.env,
      ...env,
      PORT: String(port),
      ENDPOINTS_PORT: '0',
      DATA_DIR: dataDir,
      LOG_LEVEL: env['LOG_LEVEL'] ?? 'error',
    },
    // With the channel a server notices when the bench is gone, however it ended.
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    // A session of its own, as under `npm start`: Linux shares the cores among sessions first.
    detached: true,
  });
  // A contestant that crashes would leave its program behind.
  child.once('exit', () => signalGroup(child, 'SIGKILL'));
  const isAlive = (): boolean => child.exitCode === null && child.signalCode === null;
  const end = async (): Promise<void> => {
    const overdue = setTimeout(() => child.kill('SIGKILL'), STOP_TIMEOUT_MS);
    if (isAlive() && child.kill('SIGTERM')) await once(child, 'exit');
    clearTimeout(overdue);
    await rm(dataDir, { recursive: true, force: true, maxRetries: 3 });
    running.delete(end);
  };
  running.add(end);
  const url = `http://127.0.0.1:${port}`;
  const deadline = performance.now() + START_TIMEOUT_MS;
  while (isAlive() && performance.now() < deadline) {
    const isReady = await fetch(`${url}/readyz`).then(
      (response) => response.ok,
      () => false,
    );
    if (isReady) return { child, url, dataDir, end };
    await sleep(50);
  }
  const problem = isAlive()
    ? `was not ready after ${START_TIMEOUT_MS / 1_000} s`
    : 'ended before it was ready; the console has its output';
  await end();
  throw new Error(`${basename(args.at(-1) ?? command)} ${problem}`);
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
  return [...flags, join(checkout, (await ensureServerBuilt?.()) ?? 'apps/server/src/main.ts')];
}

/** @param checkout whose server to start, default this one */
export const startStormglass = async (
  checkout = projectRoot,
  env: NodeJS.ProcessEnv = {},
): Promise<ServerProcess> => start(process.execPath, await serverArgumentsOf(checkout), env);

/** `cluster local --min 1 --max machinesMax`, on a PostgreSQL of its own. */
export async function startLocalCluster(
  machinesMax: number,
  env: NodeJS.ProcessEnv,
): Promise<ServerProcess> {
  const main = join(projectRoot, 'apps/server/src/cluster-commands/cluster-main.ts');
  const machine = await serverArgumentsOf(projectRoot);
  return start(
    process.execPath,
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
  'redis-functions': 'Fastify + Redis',
  redis: 'Fastify + Redis',
  'durable-objects': 'Durable Objects',
  bullmq: 'BullMQ',
  dask: 'Dask',
  restate: 'Restate',
  memcached: 'memcached',
  'redis-arrays': 'Fastify + Redis',
} as const;
export type ContestantName = keyof typeof contestants;

const programOf: Partial<Record<ContestantName, ProgramName>> = {
  'redis-functions': 'Redis',
  redis: 'Redis',
  bullmq: 'Redis',
  'redis-arrays': 'Redis',
  'durable-objects': 'workerd',
  dask: 'Dask',
  restate: 'Restate',
  memcached: 'memcached',
};

async function environmentOf(name: ContestantName): Promise<NodeJS.ProcessEnv> {
  const program = programOf[name];
  return program === undefined ? {} : environmentFor(program);
}

/** Installs the contestant's program if need be. */
export const startContestant = async (
  name: ContestantName,
  env: NodeJS.ProcessEnv = {},
): Promise<ServerProcess> =>
  start(
    process.execPath,
    [...V8_FLAGS, ...V8_TUNING_FLAGS, join(import.meta.dirname, '../contestants', `${name}.ts`)],
    { ...(await environmentOf(name)), ...env },
  );

/** Why a contestant cannot take part here; `undefined` when it can. */
export const missingFor = (name: ContestantName): Promise<string | undefined> =>
  environmentOf(name).then(
    () => undefined,
    (error: Error) => `${contestants[name]} is left out: ${error.message}`,
  );
