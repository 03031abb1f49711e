/** The stores of the throughput evaluation, each behind its usual client. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { putKeyReplicas, unwrap } from '@stormglass/client';
import type { ConsistencyLevel } from '@stormglass/core';
import { Redis } from 'ioredis';
import { open } from 'lmdb';
import { Memcache } from 'memcache';
import type { ApiClient } from '../harness/api-client.ts';
import type { Context } from '../harness/context.ts';
import { readMetric } from '../harness/metrics.ts';
import { untilTaken } from '../harness/until-taken.ts';
import { freePort } from '../../../packages/node/src/free-port.ts';

export interface Store {
  readonly name: string;
  /** Throws unless the store has acknowledged the write. */
  readonly put: (key: string, value: string) => Promise<unknown>;
  readonly get: (key: string) => Promise<unknown>;
  /** Reads the newest value, where `get` may answer from a cache. */
  readonly getNewest?: (key: string) => Promise<unknown>;
}

interface StormglassStore extends Store {
  /** Lets every storage node take the key's writes. */
  readonly replicate: (key: string) => Promise<unknown>;
  readonly writesOf: (role: 'owner' | 'replica') => Promise<number>;
}

export const STORAGE_NODES = 3;

function throughFunctions(name: string, api: ApiClient, consistency?: ConsistencyLevel): Store {
  const untraced = { trace: 'off', consistency } as const;
  return {
    name,
    put: (key, value) => untilTaken(() => api.invokeFunction('put', { key, value }, untraced)),
    get: async (key) =>
      (await untilTaken(() => api.invokeFunction('get', { key }, untraced))).result,
  };
}

/** Reads and writes through functions, because a `PUT` over HTTP always goes to the key's owner. */
export async function openStormglass(
  context: Context,
  name: string,
  level?: ConsistencyLevel,
): Promise<StormglassStore> {
  const server = await context.stormglass({ STORAGE_NODES: String(STORAGE_NODES) });
  const api = context.clientOf(server);
  await api.register({
    get: 'async (key, cloud) => await cloud.get(key)',
    put: 'async (key, value, cloud) => { await cloud.put(key, value); }',
  });
  return {
    ...throughFunctions(name, api, level),
    getNewest: async (key) => (await api.key(key)).value,
    replicate: (key) => unwrap(putKeyReplicas(api.client, key, STORAGE_NODES)),
    writesOf: (role) => readMetric(server.url, `stormglass_storage_merges_total{role="${role}"}`),
  };
}

export async function openRedisRoutes(context: Context, name: string): Promise<Store | undefined> {
  const server = await context.contestant(name, 'redis');
  return server && throughFunctions(name, context.clientOf(server));
}

export async function openRedis(
  context: Context,
  name: string,
  durability: { readonly fsync: boolean },
): Promise<Store | undefined> {
  const path = await context.redis(name, durability);
  if (path === undefined) return undefined;
  const redis = new Redis({ path, enableAutoPipelining: true, retryStrategy: null });
  context.defer(() => redis.disconnect());
  return { name, put: (key, value) => redis.set(key, value), get: (key) => redis.get(key) };
}

export async function openMemcached(context: Context, name: string): Promise<Store | undefined> {
  const port = await freePort();
  const server = await context.contestant(name, 'memcached', { MEMCACHED_PORT: String(port) });
  if (server === undefined) return undefined;
  const client = new Memcache(`127.0.0.1:${port}`);
  context.defer(() => client.disconnect());
  return {
    name,
    put: async (key, value) => {
      if (!(await client.set(key, value))) throw new Error(`did not store ${key}`);
    },
    get: (key) => client.get(key),
  };
}

export async function openLmdb(context: Context, name: string): Promise<Store> {
  const path = await mkdtemp(join(tmpdir(), 'stormglass-bench-'));
  context.defer(() => rm(path, { recursive: true, force: true }));
  // With `overlappingSync`, a put could resolve before it is on disk.
  const db = open<string, string>({ path, encoding: 'string', overlappingSync: false });
  context.defer(() => db.close());
  return { name, put: (key, value) => db.put(key, value), get: async (key) => db.get(key) };
}
