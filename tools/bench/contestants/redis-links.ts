/** Routes that follow links from key to key in Redis, directly or behind a relay that adds a delay. */
import { followLinks } from './functions/stateful.ts';
import { disconnect, local, remote } from './redis-relay.ts';
import { addJsonRoute, app, listen } from './serve.ts';

app.put<{ Params: { key: string }; Body: { value: unknown } }>(
  '/api/v1/keys/:key',
  ({ params, body }) => local.set(params.key, JSON.stringify(body.value)),
);

for (const [name, redis] of Object.entries({ followLinks: local, followLinksRemote: remote })) {
  const cloud = { get: async (key: string) => JSON.parse(String(await redis.get(key))) };
  addJsonRoute<{ first: string; reads: number }>({
    path: `/api/v1/functions/${name}/invocations`,
    handle: ({ first, reads }) => followLinks(first, reads, cloud),
  });
}

await listen(disconnect);
