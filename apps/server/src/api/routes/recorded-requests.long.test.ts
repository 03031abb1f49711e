// The history's record of what a function has sent, held against what the service got.
import { EventEmitter } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, onTestFinished, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';
import { call, endpointsOf, postJson } from '../../testkit/test-endpoints.ts';
import { startTestMachines } from '../../testkit/test-machines.ts';

const VALUE = 'tok_9f8e7d6c5b4a';

const chargeAt = (url: string): string => `async (request, cloud) => {
  const headers = { authorization: 'Bearer ' + cloud.secret('PAY'), 'x-for': request.headers?.cookie ?? 'nobody' };
  const response = await fetch('${url}/charge?for=ann', { method: 'POST', headers, body: JSON.stringify(request.body) });
  return response.status;
}`;

async function startServer({ hasPreviews = true } = {}) {
  const folder = await mkdtemp(join(tmpdir(), 'stormglass-requests-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  const valueChanges = hasPreviews ? new EventEmitter() : undefined;
  return makeTestApp({
    cluster: Object.assign(await startTestCluster(), { valueChanges }),
    history: { path: join(folder, 'history.sqlite'), bytesMax: 16 * 2 ** 20 },
  });
}

async function prepare(send) {
  const service = await startMockService();
  await send('PUT', '/api/v1/outbound-hosts', { hosts: [service.host] });
  await send('PUT', '/api/v1/secrets/PAY', { value: VALUE, hosts: [service.host] });
  await send('PUT', '/api/v1/functions/charge', {
    source: `export default ${chargeAt(service.url)}`,
  });
  const get = async (path: string) => (await send('GET', `/api/v1/invocations${path}`)).json();
  return { service, get };
}

const ORDER = { arguments: { request: { body: { amount: 640 } } } };

test('a request is kept as it was sent, also one that a dry run has held', async () => {
  await using server = await startServer();
  const { service, get } = await prepare(server.send);
  const run = async (query = '') =>
    (await server.send('POST', `/api/v1/functions/charge/invocations${query}`, ORDER)).json();
  const { invocation } = await run();
  expect(service.received).toMatchObject([
    { headers: { authorization: `Bearer ${VALUE}` }, body: '{"amount":640}' },
  ]);
  const record = {
    method: 'POST',
    url: `${service.url}/charge?for=ann`,
    headers: [
      ['authorization', 'Bearer [secret PAY]'],
      ['content-type', service.received[0]?.headers['content-type']],
      ['x-for', 'nobody'],
    ],
    body: '{"amount":640}',
    bodyBytes: 14,
  };
  const kept = await get(`/${invocation}/requests/1`);
  expect({ ...kept, headers: kept.headers.toSorted() }).toEqual(record);

  const tried = await run('?dryRun=hold');
  await server.cluster.whenLogged();
  const { events } = await get(`/${tried.invocation}/trace`);
  const { sendAs } = events.find(({ kind }) => kind === 'fetch.finished');
  expect(await get(`/${tried.invocation}/requests/${encodeURIComponent(sendAs)}`)).toEqual(kept);
  expect(service.received).toHaveLength(1);
});

test('the record has no credential of the caller, and no body with keepBodies: false', async () => {
  await using server = await startServer();
  const { service, get } = await prepare(server.send);
  const { serve } = endpointsOf(server.send);
  const base = await serve('kept', chargeAt(service.url));
  await serve('login', chargeAt(service.url), { keepBodies: false });
  const recordOf = async (name: string) => {
    const headers = { 'content-type': 'application/json', cookie: 'sid=own-session' };
    await call(`${base}/${name}`, { ...postJson({ sku: '4711' }), headers });
    const { invocations } = await get(`?function=${name}`);
    return get(`/${invocations[0].invocation}/requests/1`);
  };
  expect(await recordOf('kept')).toMatchObject({
    headers: expect.arrayContaining([['x-for', '[masked]']]),
    body: '{"sku":"4711"}',
  });
  expect(await recordOf('login')).toEqual({
    ...{ method: 'POST', url: `${service.url}/charge`, headers: [] },
    ...{ bodyBytes: 14, isNotKept: true },
  });
});

test('PREVIEWS=off keeps no request', async () => {
  await using server = await startServer({ hasPreviews: false });
  const { service, get } = await prepare(server.send);
  const answer = await server.send('POST', '/api/v1/functions/charge/invocations', ORDER);
  expect(service.received).toHaveLength(1);
  expect(await get(`/${answer.json().invocation}/requests/1`)).toMatchObject({ type: 'not-found' });
});

test('the controller keeps the request of another machine', async () => {
  const [controller, other] = await startTestMachines(2);
  await other!.cluster.supervisor.addWorker();
  const { get } = await prepare(controller!.send);
  const answer = await other!.send('POST', '/api/v1/functions/charge/invocations', ORDER);
  const { invocation } = answer.json();
  expect(invocation).toMatch(/m2$/u);
  expect(await get(`/${invocation}/requests/1`)).toMatchObject({ body: '{"amount":640}' });
});
