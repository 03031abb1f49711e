import { type ApiKeyBody, apiKeyCreated, apiKeyList } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';
import { makeTestClass, TOKEN } from '../../testkit/test-class.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';
import { call, endpointsOf } from '../../testkit/test-endpoints.ts';

const CLOSED = { auth: 'api-key' } as const;
const bearer = (secret: string) => ({ authorization: `Bearer ${secret}` });
const statusOf = async (url: string, headers: Record<string, string>) =>
  (await call(url, { headers })).status;

function keysOf(send: TestApp['send'], root = '/api/v1') {
  const post = (body: ApiKeyBody) => send('POST', `${root}/api-keys`, body);
  return {
    post,
    create: async (body: ApiKeyBody) => apiKeyCreated.parse((await post(body)).json()),
    list: async () => apiKeyList.parse((await send('GET', `${root}/api-keys`)).json()).apiKeys,
  };
}

test('an API key opens its endpoints and nothing else, until it is revoked', async () => {
  await using server = await makeTestClass();
  const send: TestApp['send'] = (method, path, body) =>
    server.owner.send(method, path.slice('/api/v1'.length), body);
  const { serve, trigger } = endpointsOf(send);
  await serve('f', '(request) => request.headers', CLOSED);
  await trigger('other', CLOSED, { function: 'f' });
  const { secret, ...shown } = await keysOf(send).create({ name: 'Shop', triggers: ['f', 'f'] });
  expect(await keysOf(send).list()).toEqual([{ ...shown, triggers: ['f'] }]);

  const url = `${shown.url}/f`;
  for (const headers of [bearer(secret), { 'x-api-key': secret, ...bearer('of the function') }]) {
    const answer = await call(url, { headers });
    expect(answer.status).toBe(200);
    expect(answer.text).not.toContain(secret);
  }
  for (const wrong of [TOKEN, shown.id, secret.slice(0, -1), secret.toUpperCase()])
    expect(await statusOf(url, bearer(wrong))).toBe(401);
  expect(await statusOf(`${shown.url}/other`, bearer(secret))).toBe(401);
  expect(
    (await server.anonymous.send('GET', '/functions', undefined, bearer(secret))).statusCode,
  ).toBe(401);

  expect((await send('DELETE', `/api/v1/api-keys/${shown.id}`)).statusCode).toBe(204);
  expect(await statusOf(url, bearer(secret))).toBe(401);
  expect((await send('DELETE', `/api/v1/api-keys/${shown.id}`)).json()).toMatchObject({
    type: 'api-key-not-found',
  });
});

test('an API key follows a rename, and never opens what takes a name later', async () => {
  await using server = await makeTestApp();
  const { serve, trigger, put } = endpointsOf(server.send);
  const { post, create, list } = keysOf(server.send);
  expect((await post({ functions: ['f'] })).json()).toMatchObject({ type: 'unknown-function' });
  expect((await post({ triggers: ['f'] })).json()).toMatchObject({ type: 'trigger-not-found' });
  await serve('f', '() => 1', CLOSED);
  const { url, secret } = await create({ triggers: ['f'], functions: ['f'] });

  await trigger('f', { ...CLOSED, path: '/moved' });
  await server.send('PATCH', '/api/v1/functions/f', { name: 'g' });
  await put('/functions/f', { source: 'export default () => 2' });
  expect(await list()).toMatchObject([{ triggers: ['f'], functions: ['g'] }]);
  expect(await statusOf(`${url}/moved`, bearer(secret))).toBe(200);

  for (const path of ['triggers/f', 'functions/g']) await server.send('DELETE', `/api/v1/${path}`);
  await put('/functions/g', { source: 'export default () => 3' });
  await trigger('f', CLOSED);
  expect(await list()).toMatchObject([{ triggers: [], functions: [] }]);
  expect(await statusOf(`${url}/f`, bearer(secret))).toBe(401);
});

test('a space has ten API keys of its own, which outlast a restart and are not stored in the clear', async () => {
  const root = '/api/v1/spaces/class';
  await using server = await makeTestApp();
  await endpointsOf(server.send).serve('f', '() => 1', CLOSED);
  await endpointsOf(server.send, root).serve('f', '() => 2', CLOSED);
  const { post, create } = keysOf(server.send, root);
  const { secret } = await create({ triggers: ['f'] });
  const answers = await Promise.all(Array.from({ length: 10 }, () => post({})));
  expect(
    answers.filter(({ statusCode }) => statusCode !== 201).map((answer) => answer.json()),
  ).toMatchObject([{ status: 429, type: 'space-full', limit: 'api-keys' }]);
  const stored = await server.cluster.ownStore.scan({ prefix: '', limit: 1_000 });
  expect(stored.filter(({ bytes }) => Buffer.from(bytes).includes(secret.slice(4)))).toEqual([]);

  await using again = await makeTestApp({
    cluster: await startTestCluster({ restarts: server.cluster }),
  });
  const url = (await keysOf(again.send, root).list())[0]?.url ?? '';
  expect(url).toMatch(/:\d+\/s\/class$/u);
  expect(await call(`${url}/f`, { headers: bearer(secret) })).toMatchObject({ json: 2 });
  expect(await statusOf(url.replace('/s/class', '/f'), bearer(secret))).toBe(401);
  expect(await keysOf(again.send).list()).toEqual([]);
});
