/** Routes that sum byte arrays: one fetches them from Redis for each call, the other only once. */
import { Redis } from 'ioredis';
import { sumArrays } from './functions/sum-arrays.ts';
import { endRedis, redisPath } from './redis-server.ts';
import { addRoute, listen } from './serve.ts';

const redis = new Redis({ path: redisPath });

const fetchArrays = async (keys: string[]): Promise<Buffer[]> =>
  (await redis.mgetBuffer(keys)).filter((bytes) => bytes !== null);

addRoute<{ keys: string[] }>({
  path: '/api/v1/functions/sum/invocations',
  handle: async ({ keys }) => sumArrays(await fetchArrays(keys)),
});

const held = new Map<string | undefined, Buffer[]>();
addRoute<{ keys: string[] }>({
  path: '/api/v1/functions/sumHeld/invocations',
  handle: async ({ keys }) => {
    const arrays = held.get(keys[0]) ?? (await fetchArrays(keys));
    held.set(keys[0], arrays);
    return sumArrays(arrays);
  },
});

await listen(async () => {
  redis.disconnect();
  await endRedis();
});
