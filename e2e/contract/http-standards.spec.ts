/**
 * HTTP behaviour that client libraries, code generators and Prometheus rely on.
 */
import { once } from 'node:events';
import { request } from 'node:http';
import { problemTypes } from '@stormglass/contract';
import { keyPath } from '../drivers/raw-http.ts';
import { expect, test } from '../fixtures/shared-server-fixture.ts';

test('a request with an unsupported Upgrade is served normally', async ({ api, unique }) => {
  for (const upgrade of ['h2c', 'TLS/1.2']) {
    const key = unique('upgrade');
    const headers = {
      connection: 'Upgrade, HTTP2-Settings',
      upgrade,
      'content-type': 'application/json',
    };
    const [answer] = await once(
      request(api.url + keyPath(key), { method: 'PUT', headers }).end('{"value":1}'),
      'response',
    );
    expect(answer.resume().statusCode).toBe(200);
    expect((await api.key(key)).value).toBe(1);
  }
});

test('MessagePack has long integers as integers, and text only as UTF-8', async ({
  api,
  unique,
}) => {
  const key = unique('packed');
  const headers = { accept: 'application/msgpack', 'content-type': 'application/msgpack' };
  await api.putKey(key, [2 ** 32, -(2 ** 31) - 1]);
  const packed = await (await fetch(api.url + keyPath(key), { headers })).arrayBuffer();
  expect(Buffer.from(packed).toString('hex')).toContain('92d30000000100000000d3ffffffff7fffffff');
  for (const value of ['a2fffe', '81a1ff01', `d940${'61'.repeat(63)}c3`, 'a3eda080']) {
    const body = new Uint8Array(Buffer.from(`81a576616c7565${value}`, 'hex'));
    expect((await api.http.request('PUT', keyPath(key), { headers, body })).body.detail).toContain(
      'not UTF-8',
    );
  }
});

test('Prefer and Accept are parsed, not searched', async ({ api, unique }) => {
  const name = unique('preferred');
  await api.putFunction(name, 'export default () => 1');
  const call = (headers: Record<string, string>) =>
    api.http.send('POST', `/api/v1/functions/${name}/invocations`, {}, headers);
  const statuses = {
    'Respond-Async': 202,
    'wait=5, respond-async; a=b': 202,
    'x="no, respond-async, no"': 200,
    'not-respond-async': 200,
    'x; respond-async': 200,
  };
  for (const [prefer, status] of Object.entries(statuses))
    expect((await call({ prefer })).status, prefer).toBe(status);
  const types = {
    'application/msgpack;q=0': 'json',
    'application/msgpack; q=0.5, */*': 'json',
    'text/x;a="application/msgpack"': 'json',
    'application/json;q=0.2, Application/MsgPack;Q=0.3, */*': 'msgpack',
  };
  for (const [accept, type] of Object.entries(types)) {
    const { headers } = await call({ accept });
    expect(headers.get('content-type'), accept).toContain(type);
    expect(headers.get('vary')).toContain('Accept');
  }
});

test('a problem leads to a page, and every type has one', async ({ api }) => {
  expect((await api.http.get(keyPath('never written'))).body['help']).toBe(
    '/docs/errors/key-not-found',
  );
  for (const type of Object.keys(problemTypes)) {
    expect((await api.http.get<string>(`/docs/errors/${type}`)).body).toMatch(
      new RegExp(`<h1>${type}</h1>.*What to do`, 'su'),
    );
  }
  expect((await api.http.get('/docs/errors/none')).status).toBe(404);
  expect((await api.http.get('/openapi.json')).body).toMatchObject({
    paths: { '/api/v1/keys/{key}': { put: { requestBody: { required: true } } } },
    components: { securitySchemes: { token: { scheme: 'bearer' } } },
  });
});
