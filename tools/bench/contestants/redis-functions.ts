/**
 * The very functions that Stormglass runs for Retwis and for gathering, over Redis. A read of many keys
 * is one MGET, and a call's writes are one atomic MSET.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { exampleFiles } from './functions/examples.ts';
import { type Cloud, follow, type Follows, gather, type Share } from './functions/stateful.ts';
import { endRedis, redisPath } from './redis-server.ts';
import { addJsonRoute, listen } from './serve.ts';

const redis = new Redis({ path: redisPath, enableAutoPipelining: true });
// Connecting fails until Redis has made its socket. A command that fails still rejects.
redis.on('error', () => undefined);
await redis.ping();

const parse = (text: string | null): unknown => (text === null ? undefined : JSON.parse(text));

function get(keys: readonly string[]): Promise<unknown[]>;
function get(key: string): Promise<unknown>;
async function get(keys: string | readonly string[]): Promise<unknown> {
  if (typeof keys === 'string') return parse(await redis.get(keys));
  return keys.length === 0 ? [] : (await redis.mget(...keys)).map(parse);
}

async function invoke(call: (cloud: Cloud) => Promise<unknown>): Promise<unknown> {
  const writes: string[] = [];
  const put = async (key: string, value: unknown): Promise<void> => {
    writes.push(key, JSON.stringify(value));
  };
  const flush = async (): Promise<void> => {
    if (writes.length > 0) await redis.mset(...writes.splice(0));
  };
  const result = await call({ get, put, flush, sleep });
  await flush();
  return result;
}

for (const [name, parameters] of [
  ['postTweet', ['user', 'text', 'replyTo', 'now']],
  ['readFeed', ['user', 'after']],
] as const) {
  const example: { default: (...args: unknown[]) => Promise<unknown> } = await import(
    exampleFiles[name].href
  );
  addJsonRoute<Record<string, unknown>>({
    path: `/api/v1/functions/${name}/invocations`,
    handle: (args) =>
      invoke((cloud) => example.default(...parameters.map((parameter) => args[parameter]), cloud)),
  });
}

addJsonRoute<{ people: Follows }>({
  path: '/api/v1/functions/follow/invocations',
  handle: ({ people }) => invoke((cloud) => follow(people, cloud)),
});

addJsonRoute<{ keys: readonly string[] }>({
  path: '/api/v1/functions/readKeys/invocations',
  handle: ({ keys }) => get(keys),
});

addJsonRoute<Record<string, { share: Share }>>({
  path: '/api/v1/dags/gather/invocations',
  handle: async (members) => {
    const means = Object.entries(members).map(
      async ([member, { share }]) =>
        [member, await invoke((cloud) => gather(share, cloud))] as const,
    );
    return Object.fromEntries(await Promise.all(means));
  },
});

await listen(async () => {
  redis.disconnect();
  await endRedis();
});
