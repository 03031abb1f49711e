// What an endpoint declares: that a refusal commits nothing, and that its runs queue.
import { startMockService } from '@stormglass/outbound/testkit';
import { allLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { call, endpointsOf, postJson } from '../../testkit/test-endpoints.ts';

const ORDER = `async (status, cloud) => {
  if (status === 401) {
    await cloud.put('refused', true);
    await cloud.flush();
  }
  await cloud.update('mugs', (mugs = 5) => mugs - 1);
  await cloud.start('ship', { status });
  return { statusCode: status, body: 'mugs' };
}`;

async function startShop() {
  const server = await makeTestApp();
  const endpoints = endpointsOf(server.send);
  await endpoints.put('/functions/ship', {
    source: `export default (status = 0, cloud) => cloud.merge('parcels', cloud.lattice.counter(status))`,
  });
  const get = async (path: string) => (await server.send('GET', `/api/v1/${path}`)).json();
  const warningsOf = async (id: string) =>
    (await get(`invocations/${id}/trace`)).events.flatMap((event) =>
      event.level === 'warn' ? event.text : [],
    );
  return { ...server, ...endpoints, get, warningsOf };
}

test.each(allLevels)(
  'with rollbackOn4xx a refusal succeeds and commits nothing, at %s',
  async (consistency) => {
    await using shop = await startShop();
    const base = await shop.serve('order', ORDER, { rollbackOn4xx: true }, { consistency });
    const order = (status: number) =>
      call(`${base}/order`, postJson({ status }, { 'idempotency-key': 'one' }));
    for (const status of [400, 409, 499]) {
      const answer = await order(status);
      expect(answer).toMatchObject({ status, text: 'mugs' });
      const id = answer.headers['x-invocation-id'];
      expect(await shop.get(`invocations/${id}`)).toMatchObject({ status: 'succeeded' });
      expect(await shop.get(`invocations/${id}/effects`)).toMatchObject({
        committed: [],
        dropped: [{ key: 'mugs' }],
      });
      expect(await shop.warningsOf(id)).toEqual([]);
    }
    expect((await order(201)).status).toBe(201);
    expect((await shop.get('keys/mugs')).value).toBe(4);
    await shop.settled();
    expect((await shop.get('keys/parcels')).value).toBe(201);
  },
);

test('a refusal keeps what the run has flushed, also where the response could stream', async () => {
  await using shop = await startShop();
  const base = await shop.serve('order', ORDER, { rollbackOn4xx: true }, { consistency: 'lww' });
  const { headers } = await call(`${base}/order`, postJson({ status: 401 }));
  expect(await shop.get(`invocations/${headers['x-invocation-id']}/effects`)).toMatchObject({
    committed: [{ key: 'refused' }],
    dropped: [{ key: 'mugs' }],
  });
  const streams = `async (cloud) => {
    await cloud.put('mugs', 0);
    return new Response(new Blob(['sold out']).stream(), { status: 409 });
  }`;
  await shop.serve('streams', streams, { rollbackOn4xx: true, stream: true });
  expect(await call(`${base}/streams`)).toMatchObject({ status: 409, text: 'sold out' });
  expect(await shop.get('keys/mugs')).toMatchObject({ type: 'key-not-found' });
});

test('cloud.commit() keeps what must stay under a refusal, and a request without it is warned of', async () => {
  await using shop = await startShop();
  const mail = await startMockService();
  await shop.put('/outbound-hosts', { hosts: [mail.host] });
  const signIn = `async (cloud) => {
    await cloud.update('failures', (count = 0) => count + 1);
    await fetch('${mail.url}', { method: 'POST' });
    await cloud.commit();
    await cloud.update('sessions', (count = 0) => count + 1);
    return { statusCode: 401 };
  }`;
  const base = await shop.serve('sign-in', signIn, { rollbackOn4xx: true });
  const post = (headers = {}) => call(`${base}/sign-in`, postJson({}, headers));
  const once = { 'idempotency-key': 'once' };
  const answers = [await post(), await post(once), await post(once)];
  expect(answers.map(({ status }) => status)).toEqual([401, 401, 401]);
  expect([(await shop.get('keys/failures')).value, (await shop.get('keys/sessions')).type]).toEqual(
    [2, 'key-not-found'],
  );
  await shop.serve('unrecorded', signIn.replace('await cloud.commit();', ''), {
    rollbackOn4xx: true,
  });
  const { headers } = await call(`${base}/unrecorded`, postJson({}));
  expect(await shop.warningsOf(answers[0].headers['x-invocation-id'])).toEqual([]);
  expect(await shop.warningsOf(headers['x-invocation-id'])).toEqual([
    expect.stringContaining('already sent an unsafe request'),
    expect.stringContaining('none of the calls that received its response committed'),
  ]);
});

const SMS = `export default async (id, request, cloud) => {
  await cloud.update('sent', (sent = []) => [...sent, id]);
  console.log(request.headers.authorization);
  return { statusCode: id === 'broken' ? 500 : 200 };
}`;

test('a forged delivery leaves the key of an endpoint with async to the true one', async () => {
  await using shop = await startShop();
  const arrived = Promise.withResolvers<() => void>();
  const service = await startMockService((_, response) => arrived.resolve(() => response.end()));
  await shop.put('/outbound-hosts', { hosts: [service.host] });
  const code = `async (id, request, cloud) => {
    const { signature } = request.headers;
    if (signature === 'slow') await fetch('${service.url}');
    if (signature === 'broken') throw new Error('No signature.');
    if (!signature.startsWith('true')) return { statusCode: 401 };
    await cloud.update('paid', (paid = []) => [...paid, id]);
  }`;
  const base = await shop.serve('hook', code, { async: true, idempotencyKey: 'request.body.id' });
  const deliver = (id: string, signature: string) =>
    call(`${base}/hook`, postJson({ id }, { signature }));
  const runOf = async (id: string, signature: string) => {
    const { status, json } = await deliver(id, signature);
    expect(status).toBe(202);
    await shop.settled();
    return json.invocation;
  };
  const runs = [await runOf('a', 'forged'), await runOf('a', 'broken'), await runOf('a', 'true')];
  expect(new Set(runs).size).toBe(3);
  expect([await runOf('a', 'true, again'), await runOf('a', 'other')]).toEqual([runs[2], runs[2]]);

  const slow = await deliver('b', 'slow');
  const answer = await arrived.promise;
  expect((await deliver('b', 'slow')).json).toEqual(slow.json);
  expect((await deliver('b', 'true')).status).toBe(503);
  answer();
  expect(await runOf('b', 'true')).not.toBe(slow.json.invocation);
  expect((await shop.get('keys/paid')).value).toEqual(['a', 'b']);
});

test('an endpoint with async queues what its limit would refuse, and runs each delivery once', async () => {
  await using shop = await startShop();
  await shop.put('/functions/sms', { source: SMS, limits: [{ concurrent: 1 }] });
  const base = await shop.trigger('sms', {
    async: true,
    rollbackOn5xx: true,
    idempotencyKey: 'request.body.id',
  });
  const deliver = (id?: string) =>
    call(`${base}/sms`, postJson({ id }, { authorization: 'Bearer very-secret-token' }));
  const ids = ['a', 'b', 'c', 'd', 'e', 'broken'];
  const first = await Promise.all(ids.map(deliver));
  expect(first.map(({ status }) => status)).toEqual(ids.map(() => 202));
  const runs = first.map(({ json }) => json.invocation);
  const ends = await Promise.all(runs.map((id) => shop.get(`invocations/${id}?wait=30000`)));
  expect(ends.map(({ status, error }) => error?.type ?? status)).toEqual([
    ...Array(5).fill('succeeded'),
    'rolled-back',
  ]);
  expect(await Promise.all(ids.slice(0, 5).map(deliver))).toMatchObject(
    first
      .slice(0, 5)
      .map(({ json }) => ({ status: 202, json, headers: { 'idempotent-replayed': 'true' } })),
  );
  expect((await shop.get('keys/sent')).value.toSorted()).toEqual(ids.slice(0, 5));
  const recorded = JSON.stringify([ends, await shop.get(`invocations/${runs[0]}/trace`)]);
  expect(recorded).toContain('authorization');
  expect(recorded).not.toContain('very-secret-token');
  expect((await deliver()).json).toMatchObject({ type: 'missing-argument' });
});

test('async is refused beside stream', async () => {
  await using shop = await startShop();
  await expect(shop.trigger('ship', { async: true, stream: true })).rejects.toThrow('either');
});
