/**
 * Two connections to one Redis: a direct one, and one through a relay that adds `NETWORK_DELAY_MS` to a round
 * trip. A route times a PING on either.
 */
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { Redis } from 'ioredis';
import { quantile, timeBatch } from '../harness/measure.ts';
import { endRedis, redisPath } from './redis-server.ts';
import { addRoute } from './serve.ts';

const PINGS_MS = 300;

const relay = new Worker(new URL('delaying-relay.ts', import.meta.url), {
  workerData: { path: redisPath, delayMs: Number(process.env['NETWORK_DELAY_MS'] ?? 0) },
});
const [relayPort] = await once(relay, 'message');
export const local = new Redis({ path: redisPath });
export const remote = new Redis({ host: '127.0.0.1', port: Number(relayPort) });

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

export async function disconnect(): Promise<void> {
  local.disconnect();
  remote.disconnect();
  await endRedis();
}
