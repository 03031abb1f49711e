// Cancelling and cleaning up, judged by the requests that reach a service.
import type { ServerResponse } from 'node:http';
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, onTestFinished, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

const WAITS = { nodes: [{ id: 'ok', wait: {} }], edges: [] };

/** The service answers a path that begins with `/slow` only when the test says so. */
async function start() {
  let server = await makeTestApp();
  const slow = new Map<string, PromiseWithResolvers<ServerResponse>>();
  const slowAt = (path: string) =>
    slow.get(path) ?? slow.set(path, Promise.withResolvers()).get(path)!;
  const service = await startMockService(({ url = '' }, response) => {
    if (url.startsWith('/slow')) slowAt(url).resolve(response);
    else response.end('{}');
  });
  onTestFinished(() => server.app.close());
  const send = async (method, path: string, body?: unknown, headers?) => {
    const answer = await server.send(method, `/api/v1/${path}`, body, headers);
    return { code: answer.statusCode, ...answer.json() };
  };
  const put = async (path: string, body: object) => {
    const answer = await send('PUT', path, body);
    expect(answer).not.toHaveProperty('detail');
    return answer;
  };
  await put('outbound-hosts', { hosts: [service.host] });
  const post = `const post = (path) => fetch('${service.url}/' + path, { method: 'POST' });`;
  return {
    ...{ send, put },
    /** The code may call `post(path)`. */
    define: (name: string, code: string, settings: object = {}) =>
      put(`functions/${name}`, { source: `${post}\nexport default ${code}`, ...settings }),
    accept: async (path: string, body: object = {}): Promise<string> => {
      const answer = await send('POST', `${path}/invocations`, body, { prefer: 'respond-async' });
      expect(answer).toMatchObject({ code: 202 });
      return answer.invocation;
    },
    cancel: (body: object) => send('POST', 'invocations/cancel', body),
    find: (id: string) => send('GET', `invocations/${id}`),
    ended: (id: string) => send('GET', `invocations/${id}?wait=30000`),
    arrived: (path: string) => slowAt(path).promise,
    sent: () => service.received.map(({ url }) => url),
    settled: () => server.settled(),
    restart: async () => {
      await server.app.close();
      server = await makeTestApp({ cluster: server.cluster });
    },
  };
}

test('cancelling many runs begins none of those that wait for a limit', async () => {
  const { define, accept, cancel, arrived, sent, settled, find } = await start();
  const limits = [{ key: 'user', concurrent: 1 }];
  await define('mail', "async (user, n) => { await post('slow/' + user + n) }", { limits });
  const ids: string[] = [];
  for (const n of [0, 1, 2, 3, 4])
    for (const user of ['a', 'b'])
      ids.push(await accept('functions/mail', { arguments: { user, n } }));
  await Promise.all([arrived('/slow/a0'), arrived('/slow/b0')]);
  expect(await cancel({ function: 'mail' })).toEqual({ code: 200, cancelled: ids });
  await settled();
  expect(sent()).toHaveLength(2);
  for (const id of ids.slice(2))
    expect(await find(id)).toMatchObject({ status: 'cancelled', attempts: 0 });
});

test('a cancellation takes the runs of its status, and a handler only by its id', async () => {
  const { put, accept, cancel, settled, find } = await start();
  await put('dags/undo', WAITS);
  await put('dags/order', { ...WAITS, onFailure: { dag: 'undo' } });
  await put('dags/other', WAITS);
  const [order, other] = [await accept('dags/order'), await accept('dags/other')];
  await settled();
  expect(await cancel({ all: true, status: 'running' })).toMatchObject({ cancelled: [] });
  expect(await cancel({ dag: 'order' })).toMatchObject({ cancelled: [order] });
  await settled();
  expect(await cancel({ all: true })).toMatchObject({ cancelled: [other] });
  const { handledBy } = await find(order);
  const ids = [order, handledBy, handledBy, 'unknown'];
  expect(await cancel({ ids })).toMatchObject({ cancelled: [handledBy] });
  expect(await find(handledBy)).toMatchObject({ status: 'cancelled' });
});

test.each([
  [{}, 400],
  [{ all: false }, 400],
  [{ all: true, dag: 'order' }, 400],
  [{ all: true, status: 'succeeded' }, 400],
  [{ dag: 'oder' }, 404],
])('the cancellation %j is refused', async (body, code) => {
  const { cancel } = await start();
  expect(await cancel(body)).toMatchObject({ code });
});
