// What functions get of secrets and of callers' credentials, and what the server records of them.
import { createHmac } from 'node:crypto';
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, test } from 'vitest';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';
import { call, endpointsOf, postJson } from '../../testkit/test-endpoints.ts';

const VALUE = 'tok_9f8e7d6c5b4a';

const invoke = async ({ send }: TestApp, name: string, args = {}) =>
  (await send('POST', `/api/v1/functions/${name}/invocations`, { arguments: args })).json();

/** The records and traces of all runs, and the log of events. */
async function recordedBy({ send, cluster }: TestApp): Promise<string> {
  await cluster.whenLogged();
  const list = await send('GET', '/api/v1/invocations');
  const texts = [list.body];
  for (const { invocation } of list.json().invocations)
    for (const part of ['', '/trace'])
      texts.push((await send('GET', `/api/v1/invocations/${invocation}${part}`)).body);
  return texts.join('\n');
}

test('cloud.hmac takes an algorithm, encodings and bytes, and no other option', async () => {
  await using server = await makeTestApp();
  const key = Buffer.from([0, 255, 254, 1, 2, 3]);
  await server.send('PUT', '/api/v1/secrets/K', {
    value: `whsec_${key.toString('base64')}`,
    hosts: [],
  });
  await server.send('PUT', '/api/v1/functions/sign', {
    source: `export default (options, cloud) =>
      cloud.hmac('K', Uint8Array.of(1, 200, 3).subarray(1), options).catch((error) => error.message)`,
  });
  const sign = async (options: unknown) => (await invoke(server, 'sign', { options })).result;
  expect(await sign({ algorithm: 'SHA-1', keyEncoding: 'base64', encoding: 'base64' })).toBe(
    createHmac('sha1', key).update(Buffer.of(200, 3)).digest('base64'),
  );
  expect(await sign({ keyEncoding: 'hex' })).toContain('the secret K is not hex');
  for (const options of ['sha1', { hash: 'sha1' }, { algorithm: 'crc' }])
    expect(await sign(options)).toMatch(/^cloud\.hmac: .*algorithm/u);
});

test('a value in a request compares equal to its placeholder, and is not recorded', async () => {
  await using server = await makeTestApp();
  for (const [name, value] of Object.entries({ K: VALUE, PIN: '4711' }))
    await server.send('PUT', `/api/v1/secrets/${name}`, { value, hosts: [] });
  const base = await endpointsOf(server.send).serve(
    'hook',
    `async (request, cloud) => { const { headers, body, text, query } = request; return {
      equal: [headers['x-token'], body.token, query.t, atob(headers.authorization.slice(6)).slice(2)]
        .map((one) => one === cloud.secret('K')),
      isPin: headers['x-pin-key'] === cloud.secret('PIN'), order: body.order,
      hmac: await cloud.hmac('K', text), placeholder: cloud.secret('K') }; }`,
  );
  const body = JSON.stringify({ token: VALUE, order: '4711' });
  const post = (token: string) =>
    call(`${base}/hook?t=${VALUE}`, {
      method: 'POST',
      body,
      headers: {
        'content-type': 'application/json',
        'x-token': token,
        'x-pin-key': '4711',
        authorization: `Basic ${btoa(`u:${VALUE}`)}`,
      },
    });
  const { placeholder, ...answer } = JSON.parse((await post(VALUE)).text);
  expect(answer).toEqual({
    equal: [true, true, true, true],
    isPin: true,
    order: '4711',
    hmac: createHmac('sha256', VALUE).update(body).digest('hex'),
  });
  expect((await post(placeholder)).status).toBe(400);
  for (const first of ['s', '%73', '\\u0073']) {
    const forged = `{"token":"${first}${placeholder.slice(1)}"}`;
    expect((await call(`${base}/hook`, { ...postJson({}), body: forged })).status).toBe(400);
  }
  expect(await recordedBy(server)).not.toContain(VALUE);
});

test('a function gets its caller’s credentials, and the history does not', async () => {
  await using server = await makeTestApp();
  const source = `(request) => { console.log(request.headers.authorization.slice(7), request.headers.cookie); return [request.headers.authorization, request.headers.cookie, request.body]; }`;
  const { serve } = endpointsOf(server.send);
  const base = await serve('kept', source);
  await serve('login', source, { keepBodies: false });
  const headers = { authorization: 'Bearer own-token', cookie: 'sid=own-session; a=1' };
  for (const name of ['kept', 'login']) {
    const init = postJson({ password: `${name}-password` });
    const { text } = await call(`${base}/${name}`, {
      ...init,
      headers: { 'content-type': 'application/json', ...headers },
    });
    expect(JSON.parse(text)).toEqual([...Object.values(headers), { password: `${name}-password` }]);
  }
  const cookie = Array.from({ length: 101 }, (_none, index) => `c${index}=own-session`).join('; ');
  await call(`${base}/kept`, { method: 'POST', headers: { ...headers, cookie } });
  const recorded = await recordedBy(server);
  expect(recorded.match(/"text":"[^"]*"/gu)).toContain('"text":"[masked] [masked]"');
  expect(recorded).not.toMatch(/own-token|own-session|login-password|kept-password/u);
});

test('a readable secret is the newest value in a function, and a mark in all records', async () => {
  const mock = await startMockService();
  await using server = await makeTestApp();
  const { send } = server;
  await send('PUT', '/api/v1/outbound-hosts', { hosts: [mock.host] });
  await send('PUT', '/api/v1/functions/tell', {
    env: { K: { $secret: 'K' } },
    source: `const key = process.env.K;
      export default async (url, cloud) => {
        console.log({ key });
        if (url === '') throw new Error('Wrong key ' + key);
        return [key, cloud.secret('K'), (await (await fetch(url + '/' + key)).json()).url.slice(1)];
      }`,
  });
  for (const [value, readable] of [
    [VALUE, false],
    [VALUE, true],
    [`${VALUE}2`, true],
    [VALUE, false],
  ]) {
    await send('PUT', '/api/v1/secrets/K', { value, hosts: [mock.host], readable });
    const expected = readable ? value : expect.stringMatching(/^secret-K--/u);
    expect((await invoke(server, 'tell', { url: mock.url })).result).toEqual([
      expected,
      expected,
      expected,
    ]);
    expect(JSON.stringify(await invoke(server, 'tell', { url: '' }))).not.toContain(VALUE);
  }
  const recorded = await recordedBy(server);
  expect(recorded).toContain('Wrong key [secret K]');
  expect(recorded).not.toContain(VALUE);
});

test('an accepted run gets a readable value after a restart, although the queue lacks it', async () => {
  const first = await makeTestApp();
  await first.send('PUT', '/api/v1/secrets/K', { value: VALUE, hosts: [], readable: true });
  await first.send('PUT', '/api/v1/functions/same', {
    source: `export default (token, cloud) => [token === cloud.secret('K'), token]`,
  });
  for (const worker of ['w1', 'w2']) first.cluster.supervisor.killWorker(worker);
  const accepted = await first.app.inject({
    method: 'POST',
    url: '/api/v1/functions/same/invocations',
    headers: { prefer: 'respond-async' },
    payload: { arguments: { token: VALUE } },
  });
  const stored = await first.cluster.ownStore.scan({ prefix: '', limit: 1_000 });
  const text = stored.map(({ bytes }) => Buffer.from(bytes).toString()).join();
  expect([text.includes('[secret K '), text.includes(VALUE)]).toEqual([true, false]);
  await first.app.close();
  await using second = await makeTestApp({
    cluster: await startTestCluster({ restarts: first.cluster }),
  });
  const path = `/api/v1/invocations/${accepted.json().invocation}`;
  await second.settled();
  expect((await second.send('GET', path)).json().result).toEqual([true, '[secret K]']);
});
