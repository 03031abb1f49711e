/**
 * State beside the functions, in Redis: routes that get, put, or read a key and count in another; and a
 * composition that keeps both results in one write, as Stormglass does.
 */
import { Redis } from 'ioredis';
import { endRedis, redisPath } from './redis-server.ts';
import { addJsonRoute, addRoute, listen } from './serve.ts';

// Commands of one turn of the event loop leave in one write.
const redis = new Redis({ path: redisPath, enableAutoPipelining: true });
await redis.set('bench', 25);

addRoute<{ key: string; counter: string }>({
  path: '/api/v1/functions/count/invocations',
  handle: async ({ key, counter }) => {
    const [value] = await Promise.all([redis.get(key), redis.incr(counter)]);
    return Number(value);
  },
});

addJsonRoute<{ key: string }>({
  path: '/api/v1/functions/get/invocations',
  handle: ({ key }) => redis.get(key),
});

addJsonRoute<{ key: string; value: string }>({
  path: '/api/v1/functions/put/invocations',
  handle: ({ key, value }) => redis.set(key, value),
});

addRoute<{ increment: { x: number; key: string }; square: { key: string } }>({
  path: '/api/v1/dags/kept-composition/invocations',
  handle: async ({ increment, square }) => {
    const next = increment.x + 1;
    const result = next * next;
    await redis.mset(increment.key, next, square.key, result);
    return result;
  },
});

await listen(async () => {
  redis.disconnect();
  await endRedis();
});
