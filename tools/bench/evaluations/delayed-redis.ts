/** The contestants that read from one Redis in two ways: directly, and through a relay with a delay. */
import type { ApiClient } from '../harness/api-client.ts';
import type { ChildServer } from '../harness/child-server.ts';
import type { Context } from '../harness/context.ts';
import { figure } from '../report/wording.ts';

export const LOCAL_REDIS = 'Fastify with Redis';
export const DELAYED_REDIS = 'Fastify with a delayed Redis';

/** Added to each round trip to the delayed Redis. It stands for a network within one data centre. */
export const NETWORK_DELAY_MS = 0.5;

export const startDelayedRedis = (
  context: Context,
  file: 'redis-arrays' | 'redis-links',
): Promise<ChildServer | undefined> =>
  context.contestant(LOCAL_REDIS, file, {
    REDIS_FSYNC: 'false',
    NETWORK_DELAY_MS: String(NETWORK_DELAY_MS),
  });

/** The stated delay beside the measured one, which includes the relay's own work. */
export async function delayText(rival: ApiClient): Promise<string> {
  const pingMs = async (isRemote: boolean): Promise<string> =>
    figure(Number((await rival.invokeFunction('roundTrip', { isRemote })).result));
  return (
    `The delayed Redis is the same one behind a relay on loopback, which holds each request for ${NETWORK_DELAY_MS} ms, as a network might. ` +
    `A PING took a median of ${await pingMs(true)} ms through the relay, and ${await pingMs(false)} ms without it.`
  );
}
