/**
 * `npm run bench -- sizes`: what the number of stored keys costs a single server, and a cluster that has
 * imported its data. With several sizes it also says how a join grows from the first to the last.
 *
 *     npm run bench -- sizes --keys 1000,100000
 *     npm run bench -- sizes --keys 1000000 --docs    puts its columns into docs/operating/capacity.md
 *
 * It needs about 2 GB in TMPDIR for each million keys.
 */
import { execFile } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { assert } from '@stormglass/core';
import { LocalPostgres } from '../../../packages/node/src/stores/local-postgres.ts';
import { findPostgres, POSTGRES_ADVICE } from '../../launch/find-postgres.mjs';
import { ApiClient, hasStatus } from '../harness/api-client.ts';
import type { ChildServer } from '../harness/child-server.ts';
import { anonymousMb } from '../harness/process-usage.ts';
import { startStormglass } from '../harness/servers.ts';
import { capacityPage, cellsOf, type ClusterSize, type ServerSize } from '../report/capacity.ts';
import { figure } from '../report/wording.ts';
import { fillFolder, keyAt, MODEL, VALUE_LENGTH } from './sizes-fill.ts';

const ROOT = join(import.meta.dirname, '../../..');
const PAGE = join(ROOT, 'docs/operating/capacity.md');
const DATABASE = 'sizes';
const READS = 500;
const PUT_EVERY_MS = 100;
/** An idle connection of PostgreSQL reports its statistics within ten seconds. */
const STATISTICS_MS = 11_000;
/** Longer than the lease, so that the puts meet the take-over. */
const AFTER_KILL_MS = 6_000;
const MB = 1024 * 1024;

const run = (
  program: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
): Promise<void> =>
  new Promise((resolve, reject) => {
    execFile(program, args, { env: { ...process.env, ...env } }, (error) =>
      error === null ? resolve() : reject(error),
    );
  });

const launch = (script: string, args: readonly string[], env?: NodeJS.ProcessEnv) =>
  run(process.execPath, [join(ROOT, 'tools/launch', script), ...args], env);

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work();
  return (performance.now() - startMs) / 1_000;
}

async function withApi<T>({ url }: ChildServer, work: (api: ApiClient) => Promise<T>): Promise<T> {
  const api = new ApiClient(url);
  try {
    return await work(api);
  } finally {
    await api.close();
  }
}

/** Throws unless the server counts these keys, and has values for random ones. */
const checkKeys = (server: ChildServer, count: number): Promise<void> =>
  withApi(server, async (api) => {
    const counted = (await api.cluster()).storage.reduce((sum, { keys }) => sum + keys, 0);
    assert(
      counted === count + 1,
      `${count} keys and the model were stored, and ${counted} counted`,
    );
    for (let read = 0; read < READS; read += 1) {
      const { value } = await api.key(keyAt(randomInt(count)));
      assert(typeof value === 'string' && value.length === VALUE_LENGTH, 'a key has its value');
    }
  });

async function megabytesIn(folder: string): Promise<number> {
  const names = await readdir(folder, { recursive: true });
  const files = await Promise.all(names.map((name) => stat(join(folder, name))));
  return files.reduce((sum, { blocks }) => sum + 512 * blocks, 0) / MB;
}

/** Leaves the server stopped, with its data. */
async function measureServer(
  server: ChildServer,
  count: number,
  scratch: string,
): Promise<ServerSize> {
  const { dataDir } = server;
  await withApi(server, (api) => api.putKey(MODEL.key, MODEL.value));
  await server.stop();
  await fillFolder(dataDir, count);
  // This start counts the keys, and its write saves the count.
  await server.relaunch();
  await withApi(server, async (api) => {
    for (let index = 0; index < Math.min(count, 20); index += 1)
      await api.putKey(keyAt(index), MODEL.value);
  });
  await server.stop();
  const startSeconds = await secondsOf(() => server.relaunch());
  await checkKeys(server, count);
  const [memoryMb, diskMb] = [anonymousMb(server.pid), await megabytesIn(dataDir)];
  const [file, restored] = [join(scratch, 'backup'), join(scratch, 'restored')];
  const command = (name: string, folder: string) => () =>
    launch('backup.mjs', [name, file, '--data-dir', folder]);
  const backupSeconds = await secondsOf(command('backup', dataDir));
  await server.killEverything();
  const restartSeconds = await secondsOf(() => server.relaunch());
  await server.stop();
  const restoreSeconds = await secondsOf(command('restore', restored));
  await Promise.all([file, restored].map((path) => rm(path, { recursive: true })));
  return { memoryMb, diskMb, startSeconds, restartSeconds, backupSeconds, restoreSeconds };
}

/** The longest of ten puts a second during `work`, each repeated until it is taken. */
const longestPutSeconds = (server: ChildServer, count: number, work: () => Promise<unknown>) =>
  withApi(server, async (api) => {
    const put = (key: string): Promise<unknown> =>
      api
        .putKey(key, MODEL.value)
        .catch((error: unknown) => (hasStatus(error, 503) ? put(key) : Promise.reject(error)));
    const puts: Promise<number>[] = [];
    const timer = setInterval(
      () => puts.push(secondsOf(() => put(keyAt(randomInt(count))))),
      PUT_EVERY_MS,
    );
    await work().finally(() => clearInterval(timer));
    return Math.max(...(await Promise.all(puts)));
  });

async function measureMachines(postgres: LocalPostgres, count: number) {
  const rowsRead = async (): Promise<number> => {
    await sleep(STATISTICS_MS);
    const text = `SELECT seq_tup_read + idx_tup_fetch AS rows FROM pg_stat_user_tables WHERE relname = 'sg_records'`;
    return Number((await postgres.query(text, DATABASE))[0]?.['rows']);
  };
  const env = {
    ENGINE: postgres.url(DATABASE),
    CLUSTER_PORT: '0',
    WORKERS: '1',
    LOG_LEVEL: 'fatal',
  };
  const startMachine = async () => {
    const startMs = performance.now();
    const machine = await startStormglass(undefined, env);
    return { machine, seconds: (performance.now() - startMs) / 1_000 };
  };
  const { machine: first, seconds: startSeconds } = await startMachine();
  await using stack = new AsyncDisposableStack();
  stack.use(first);
  await checkKeys(first, count);
  const before = await rowsRead();
  const { machine: second, seconds: joinSeconds } = await startMachine();
  stack.use(second);
  const joinRows = (await rowsRead()) - before;
  const killPutSeconds = await longestPutSeconds(first, count, async () => {
    await second.killEverything();
    await sleep(AFTER_KILL_MS);
  });
  const joinPutSeconds = await longestPutSeconds(first, count, () =>
    second.relaunch().then(() => sleep(5 * PUT_EVERY_MS)),
  );
  await checkKeys(first, count);
  const memoryMb = anonymousMb(first.pid);
  return { memoryMb, startSeconds, joinSeconds, joinRows, joinPutSeconds, killPutSeconds };
}

async function measureCluster(
  dataDir: string,
  count: number,
  scratch: string,
): Promise<ClusterSize> {
  const programs = findPostgres();
  const postgres = await LocalPostgres.start({ folder: join(scratch, 'postgres'), programs });
  const tool = (name: string, ...args: string[]) => run(join(programs[0] ?? '', name), args);
  try {
    for (const name of [DATABASE, 'restored']) await postgres.query(`CREATE DATABASE ${name}`);
    const [url, dump] = [postgres.url(DATABASE), join(scratch, 'dump')];
    const importSeconds = await secondsOf(() =>
      launch('cluster.mjs', ['import', dataDir], { ENGINE: url }),
    );
    // Otherwise autovacuum would do this beside the measurements.
    await tool('psql', '--dbname', url, '--command', 'VACUUM ANALYZE');
    const machines = await measureMachines(postgres, count);
    const [size] = await postgres.query(`SELECT pg_database_size('${DATABASE}') AS bytes`);
    return {
      ...machines,
      importSeconds,
      diskMb: Number(size?.['bytes']) / MB,
      backupSeconds: await secondsOf(() => tool('pg_dump', '--format=custom', '--file', dump, url)),
      restoreSeconds: await secondsOf(() =>
        tool('pg_restore', '--dbname', postgres.url('restored'), dump),
      ),
    };
  } finally {
    await postgres.stop('SIGQUIT');
  }
}

async function measureSize(keys: number) {
  const scratch = await mkdtemp(join(tmpdir(), 'stormglass-bench-'));
  try {
    await using single = await startStormglass(undefined, { WORKERS: '1' });
    const server = await measureServer(single, keys, scratch);
    return { keys, server, cluster: await measureCluster(single.dataDir, keys, scratch) };
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

export async function measureSizes(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      keys: { type: 'string', default: '100000' },
      docs: { type: 'boolean', default: false },
    },
  });
  const counts = values.keys.split(',').map(Number);
  if (!counts.every((count) => Number.isInteger(count) && count > 0))
    throw new Error('--keys takes whole numbers above 0, with commas between them.');
  if (findPostgres().length === 0) throw new Error(POSTGRES_ADVICE);
  const sizes = [];
  for (const count of counts) {
    const size = await measureSize(count);
    sizes.push(size);
    console.log(`${count.toLocaleString('en')} keys`);
    for (const [label, cell] of cellsOf(size)) console.log(`  ${label.padEnd(54)}${cell}`);
    if (values.docs) await writeFile(PAGE, capacityPage(await readFile(PAGE, 'utf8'), size));
  }
  const [first, last] = [sizes[0], sizes.at(-1)];
  if (first === undefined || last === undefined || first === last) return;
  console.log(
    `With ${figure(last.keys / first.keys)} times the keys, a join takes ` +
      `${figure(last.cluster.joinSeconds / first.cluster.joinSeconds)} times as long, and reads ` +
      `${last.cluster.joinRows} rows in place of ${first.cluster.joinRows}.`,
  );
}
