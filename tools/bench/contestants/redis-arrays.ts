/**
 * Routes that sum byte arrays. Two fetch them from Redis for each call, directly or behind a relay that adds
 * `NETWORK_DELAY_MS` to a round trip. The third fetches them only once.
 */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { Redis } from 'ioredis';
import { quantile, timeBatch } from '../harness/measure.ts';
import { sumArrays } from './functions/sum-arrays.ts';
import { endRedis, redisPath } from './redis-server.ts';
import { addRoute, listen } from './serve.ts';

const PINGS_MS = 300;

const relay = new Worker(new URL('delaying-relay.ts', import.meta.url), {
  workerData: { path: redisPath, delayMs: Number(process.env['NETWORK_DELAY_MS'] ?? 0) },
});
const [relayPort] = await once(relay, 'message');
const local = new Redis({ path: redisPath });
const remote = new Redis({ host: '127.0.0.1', port: Number(relayPort) });

const fetchArrays = async (redis: Redis, keys: string[]): Promise<Buffer[]> =>
  (await redis.mgetBuffer(keys)).filter((bytes) => bytes !== null);

for (const [name, redis] of Object.entries({ sum: local, sumRemote: remote })) {
  addRoute<{ keys: string[] }>({
    path: `/api/v1/functions/${name}/invocations`,
    handle: async ({ keys }) => sumArrays(await fetchArrays(redis, keys)),
  });
}

const held = new Map<string | undefined, Buffer[]>();
addRoute<{ keys: string[] }>({
  path: '/api/v1/functions/sumHeld/invocations',
  handle: async ({ keys }) => {
    const arrays = held.get(keys[0]) ?? (await fetchArrays(local, keys));
    held.set(keys[0], arrays);
    return sumArrays(arrays);
  },
});

// The median milliseconds of a PING.
addRoute<{ isRemote: boolean }>({
  path: '/api/v1/functions/roundTrip/invocations',
  handle: async ({ isRemote }) => {
    const call = async (): Promise<void> => void (await (isRemote ? remote : local).ping());
    const durations = await timeBatch({ name: 'PING', call }, PINGS_MS);
    const sorted = durations.toSorted((a, b) => a - b);
    return quantile(sorted, 0.5);
  },
});

await listen(async () => {
  local.disconnect();
  remote.disconnect();
  await endRedis();
});
