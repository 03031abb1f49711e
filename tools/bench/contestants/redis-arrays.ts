/**
 * Routes that sum byte arrays. Two fetch them from Redis for each call, directly or behind a relay that adds
 * `NETWORK_DELAY_MS` to a round trip. The third fetches them only once.
 */
import type { Redis } from 'ioredis';
import { sumArrays } from './functions/sum-arrays.ts';
import { disconnect, local, remote } from './redis-relay.ts';
import { addRoute, listen } from './serve.ts';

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

await listen(disconnect);
