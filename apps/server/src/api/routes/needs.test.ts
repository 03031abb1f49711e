// The labels that a function needs, over HTTP, on a server that has none.
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

const PATH = '/api/v1/functions/infer';
const source = 'export default () => 1';

test('needs are checked, and stay through a source file and a bundle', async () => {
  await using server = await makeTestApp();
  const { app, send } = server;
  for (const needs of ['gpu', [''], ['a,b'], [1]])
    expect((await send('PUT', PATH, { source, needs })).statusCode).toBe(400);
  await send('PUT', PATH, { source, needs: ['gpu', 'big', 'gpu'] });
  const headers = { 'content-type': 'text/javascript' };
  await app.inject({ method: 'PUT', url: PATH, headers, payload: `${source} + 1` });
  expect((await send('GET', PATH)).json()).toMatchObject({ version: 2, needs: ['gpu', 'big'] });
  const bundle = (await send('GET', '/api/v1/bundle')).json<object>();
  expect((await send('PUT', PATH, { source, needs: [] })).json()).not.toHaveProperty('needs');
  await send('POST', '/api/v1/bundles', { ...bundle, onConflict: 'replace' });
  expect((await send('GET', PATH)).json()).toMatchObject({ needs: ['big', 'gpu'] });
});

test('no-placement is not recorded for the idempotency key, and ends an accepted invocation', async () => {
  await using server = await makeTestApp();
  const { send } = server;
  await send('PUT', PATH, { source, needs: ['gpu'] });
  const invoke = (headers: Record<string, string>) =>
    send('POST', `${PATH}/invocations`, {}, headers);
  const refused = await invoke({ 'idempotency-key': 'k' });
  expect([refused.statusCode, refused.json()]).toMatchObject([503, { type: 'no-placement' }]);
  const { location = '' } = (await invoke({ prefer: 'respond-async' })).headers;
  await server.settled();
  expect((await send('GET', location)).body).toContain('no-placement');
  await send('PUT', PATH, { source });
  expect((await invoke({ 'idempotency-key': 'k' })).json()).toMatchObject({ result: 1 });
});
