// A DAG's `respondWith` says whose result is an endpoint's response. All else is data.
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { call, endpointsOf, postJson } from '../../testkit/test-endpoints.ts';

const KEEP = { id: 'keep', function: 'keep' };
const node = (id: string, status: number) => ({ id, function: 'answer', arguments: { status } });

async function start(dag: object, http = {}) {
  const server = await makeTestApp();
  const { put, trigger } = endpointsOf(server.send);
  const define = (name: string, code: string) =>
    put(`/functions/${name}`, { source: `export default ${code}` });
  await define(
    'keep',
    `async (request, cloud) => { await cloud.put('event', request.body); return request.body }`,
  );
  await define('answer', `(status) => ({ statusCode: status, body: 'from ' + status })`);
  await put('/dags/inner', { nodes: [KEEP], respondWith: [] });
  await put('/dags/hook', dag);
  const url = `${await trigger('hook', { rollbackOn4xx: true, ...http }, { dag: 'hook' })}/hook`;
  return {
    ...server,
    put,
    post: (body: object, headers = {}) => call(url, postJson(body, headers)),
    get: async (path: string) => (await server.send('GET', `/api/v1/${path}`)).json(),
  };
}

test.each([
  { id: 2, statusCode: 404 },
  { statusCode: 503, headers: { 'x-chosen': 'by the sender' }, body: 'mine' },
  { statusCode: 'none' },
  { streamedEvents: [1] },
])('%j is saved and answered as data, also to a repeat', async (event) => {
  await using shop = await start({ nodes: [KEEP], respondWith: [] }, { stream: true });
  for (const replayed of [undefined, 'true']) {
    const { status, json, headers } = await shop.post(event, { 'idempotency-key': 'a' });
    expect([status, json, headers['idempotent-replayed']]).toEqual([200, event, replayed]);
  }
  expect((await shop.get('keys/event')).value).toEqual(event);
});

test("without the setting, the request's body is data too", async () => {
  await using shop = await start({ nodes: [KEEP] });
  expect((await shop.post({ statusCode: 404 })).status).toBe(200);
});

test.each([
  [201, 1],
  [409, undefined],
  [503, undefined],
])(
  'the listed node responds with %i beside another sink, and decides the commit',
  async (status, id) => {
    await using shop = await start({
      nodes: [KEEP, node('reply', status)],
      respondWith: ['reply'],
    });
    expect(await shop.post({ id: 1, statusCode: 404 })).toMatchObject({
      status,
      text: `from ${status}`,
    });
    expect((await shop.get('keys/event')).value?.id).toBe(id);
  },
);

test.each([
  ['a', 201, 'from 201'],
  ['b', 202, 'from 202'],
  [
    'ab',
    200,
    '{"a":{"statusCode":201,"body":"from 201"},"b":{"statusCode":202,"body":"from 202"}}',
  ],
  ['c', 200, '{"statusCode":500,"body":"from 500"}'],
])('of two listed nodes, after the way %s the caller gets %i', async (way, status, text) => {
  const edges = ['a', 'b', 'c'].map((to) => ({ from: 'keep', to, when: `result.${to}` }));
  const nodes = [KEEP, node('a', 201), node('b', 202), node('c', 500)];
  await using shop = await start({ nodes, edges, respondWith: ['a', 'b'] });
  const taken = { a: way.includes('a'), b: way.includes('b'), c: way === 'c' };
  expect(await shop.post(taken)).toMatchObject({ status, text });
});

test('a listed sub-DAG does not turn its own data into a response', async () => {
  await using shop = await start({
    nodes: [{ id: 'inner', dag: 'inner' }],
    respondWith: ['inner'],
  });
  expect(await shop.post({ statusCode: 404 })).toMatchObject({
    status: 200,
    json: { statusCode: 404 },
  });
});

test('a repeat of a forgotten run gets the status that its first request got', async () => {
  await using shop = await start({ nodes: [KEEP], respondWith: [] });
  const post = () => shop.post({ statusCode: 404 }, { 'idempotency-key': 'a' });
  const invocations = [(await post()).headers['x-invocation-id']];
  await shop.settled();
  expect((await shop.send('POST', '/api/v1/forget', { invocations })).statusCode).toBe(200);
  expect(await post()).toMatchObject({ status: 200, text: '' });
});

test.each(['missing', 'keep'])('%s, which is not a sink, is refused', async (name) => {
  await using shop = await start({ nodes: [KEEP] });
  const dag = {
    nodes: [KEEP, node('a', 200)],
    edges: [{ from: 'keep', to: 'a' }],
    respondWith: [name],
  };
  await expect(shop.put('/dags/hook', dag)).rejects.toThrow(`names ${name}, which is not a sink`);
});

test('an empty list is exported, and a save without the list removes it', async () => {
  await using shop = await start({ nodes: [KEEP, node('a', 200)], respondWith: [] });
  expect((await shop.get('bundle')).dags).toMatchObject([{ respondWith: [] }, { respondWith: [] }]);
  expect(await shop.put('/dags/hook', { nodes: [KEEP] })).not.toHaveProperty('respondWith');
});
