// Hosts and secrets as functions use them: in `main`, in the spaces of a class, and on several machines.
import { createHmac } from 'node:crypto';
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { makeTestClass } from '../../testkit/test-class.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';
import { startTestMachines } from '../../testkit/test-machines.ts';

const VALUE = 'sk_live_9f8e7d6c';
const CALL = {
  source: `export default async (url, cloud, key = cloud.secret('PAY')) => {
    try {
      const answer = await fetch(url, { headers: { authorization: key } });
      return { key, echo: (await answer.json()).headers.authorization, hmac: await cloud.hmac('PAY', 'é') };
    } catch (error) {
      return { key, error: error.name + ' ' + error.code };
    }
  }`,
};
const INVOKE = '/functions/call/invocations';

interface Called {
  readonly result: { readonly key: string; readonly echo?: string; readonly error?: string };
}

test('a function sends a secret that it never has, even after a restart', async () => {
  const mock = await startMockService();
  const first = await makeTestApp();
  await first.send('PUT', '/api/v1/functions/call', CALL);
  await first.send('PUT', '/api/v1/outbound-hosts', { hosts: [mock.host] });
  const call = async ({ send } = first) =>
    (await send('POST', `/api/v1${INVOKE}`, { arguments: { url: mock.url } })).json<Called>()
      .result;
  const { key, error } = await call();
  expect([key, error]).toEqual([
    expect.stringMatching(/^[a-z\d-]+$/iu),
    'TypeError secret-not-found',
  ]);
  await first.send('PUT', '/api/v1/secrets/PAY', { value: VALUE, hosts: [mock.host] });
  await first.app.close();

  await using second = await makeTestApp({
    cluster: await startTestCluster({ restarts: first.cluster }),
  });
  const hmac = createHmac('sha256', VALUE).update('é').digest('hex');
  expect(await call(second)).toEqual({ key, echo: key, hmac });
  expect(mock.received).toMatchObject([{ headers: { authorization: VALUE } }]);
  const stored = await second.cluster.ownStore.scan({ prefix: '', limit: 1_000 });
  expect(stored.filter(({ bytes }) => Buffer.from(bytes).includes(VALUE))).toEqual([]);
});

test('a refusal changes nothing, and repeats nothing of a secret', async () => {
  await using server = await makeTestApp();
  const bodies = [
    `{"value": ${VALUE}, "hosts": []}`,
    `{"value": "${VALUE}\\x", "hosts": []}`,
    ...[
      VALUE,
      { value: VALUE },
      { value: VALUE.repeat(600), hosts: [] },
      { value: 'x', hosts: VALUE },
      { value: 'x', hosts: [`${VALUE}/`] },
      { value: 'x', hosts: [], [VALUE]: 1 },
      { value: ' ', hosts: [] },
    ].map((body) => JSON.stringify(body)),
  ];
  for (const payload of bodies) {
    const headers = { 'content-type': 'application/json' };
    const answer = await server.app.inject({
      method: 'PUT',
      url: '/api/v1/secrets/PAY',
      headers,
      payload,
    });
    expect(answer.statusCode, payload).toBe(400);
    expect(answer.body).not.toContain('sk_');
  }
  const refused = await server.send('PUT', '/api/v1/outbound-hosts', {
    hosts: ['a.example', 'https://b'],
  });
  expect(refused.json()).toMatchObject({
    type: 'invalid-request',
    errors: [{ field: '/hosts/1' }],
  });
  expect((await server.send('GET', '/api/v1/secrets')).json()).toEqual({ secrets: [] });
  expect((await server.send('GET', '/api/v1/outbound-hosts')).json()).toEqual({
    hosts: [],
    harmless: [],
  });
});

test('a space has the hosts of the class and ten secrets of its own, until the class closes', async () => {
  const mock = await startMockService();
  await using room = await makeTestClass();
  const { owner } = room;
  const tern = await room.join('edit');
  const call = async (who: typeof owner, more = {}) =>
    (await who.send('POST', INVOKE, { arguments: { url: mock.url, ...more } })).json<Called>()
      .result;
  const ownHost = new URL(room.url).host;
  await owner.send('PUT', '/outbound-hosts', { hosts: [mock.host, ownHost] });
  for (const [who, value] of [
    [owner, VALUE],
    [tern, 'the value of Tern'],
  ] as const) {
    await who.send('PUT', '/functions/call', CALL);
    await who.send('PUT', '/secrets/PAY', { value, hosts: [mock.host, ownHost] });
  }
  expect((await call(owner, { url: room.url })).error).toBe('TypeError host-not-allowed');
  const { key } = await call(owner);
  expect((await call(tern)).error).toBe('TypeError host-not-allowed');
  await owner.send('PUT', '/spaces/class/outbound-hosts', { hosts: [mock.host] });
  await call(tern);
  await call(tern, { key });
  expect(mock.received.map(({ headers }) => headers.authorization)).toEqual([
    VALUE,
    'the value of Tern',
    key,
  ]);

  const put = (name: string) => tern.json('PUT', `/secrets/${name}`, { value: 'x', hosts: [] });
  const answers = await Promise.all(Array.from({ length: 10 }, (_, index) => put(`S${index}`)));
  expect(answers.filter(({ type }) => type)).toMatchObject([{ status: 429, limit: 'secrets' }]);
  expect(await put('PAY')).toEqual({ name: 'PAY', hosts: [] });
  await owner.send('DELETE', '/class');
  expect(await room.cluster.ownStore.count('space-data/')).toBe(0);
});

test('every machine sends with the newest value, also under the next controller', async () => {
  const mock = await startMockService();
  const [first, second] = await startTestMachines(2, { hasHistory: false });
  const { send, cluster } = second!;
  await cluster.supervisor.addWorker();
  await send('PUT', '/api/v1/functions/call', CALL);
  await send('PUT', '/api/v1/outbound-hosts', { hosts: [mock.host] });
  const call = async () =>
    (await send('POST', `/api/v1${INVOKE}`, { arguments: { url: mock.url } })).json<Called>()
      .result;
  for (const value of ['first value', 'second value']) {
    await send('PUT', '/api/v1/secrets/PAY', { value, hosts: [mock.host] });
    await call();
  }
  await first!.end();
  await send('GET', '/api/v1/secrets');
  await call();
  await send('DELETE', '/api/v1/secrets/PAY');
  expect((await call()).error).toBe('TypeError secret-not-found');
  expect(mock.received.map(({ headers }) => headers.authorization)).toEqual([
    'first value',
    'second value',
    'second value',
  ]);
});
