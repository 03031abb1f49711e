import { once } from 'node:events';
import { createServer } from 'node:net';
import { PassThrough } from 'node:stream';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { allLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { portOf } from '../../startup/serve.ts';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';
import { makeTestClass, TOKEN } from '../../testkit/test-class.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';
import { call, endpointsOf, postJson } from '../../testkit/test-endpoints.ts';
import { openWatch } from '../../testkit/test-watch.ts';
import { EndpointsPort } from './endpoints-port.ts';
import { WatchConnection } from './watch-connection.ts';

const COUNT = `async (cloud) => {
  await cloud.merge('count', cloud.lattice.counter(1));
  return cloud.get('count');
}`;

const WATCH = `async (keys, cloud, result = null) => {
  await cloud.watch(keys.split(','));
  return result && { ...result };
}`;

async function watchesIn({ send }: TestApp): Promise<number> {
  const { body } = await send('GET', '/metrics');
  return Number(/^stormglass_watch_connections (\d+)$/mu.exec(body)?.[1]);
}

test('a watch shows the committed states of every kind of value, even after a compaction', async () => {
  await using server = await makeTestApp();
  const { serve } = endpointsOf(server.send);
  const cors = { origins: ['https://app.example'] };
  const base = await serve('w', WATCH, { stream: true, cors });
  const run = async (code: string) => {
    await serve('f', `async (cloud) => { ${code} }`);
    return (await call(`${base}/f`)).status;
  };
  const watch = await openWatch(`${base}/w?keys=k`, { origin: 'https://app.example' });
  expect(watch.headers).toMatchObject({
    'content-type': 'text/event-stream; charset=utf-8',
    'access-control-allow-origin': 'https://app.example',
  });
  expect(await watch.next()).toEqual({ key: 'k' });
  const traceOf = async () =>
    (await server.send('GET', `/api/v1/invocations/${watch.headers['x-invocation-id']}/trace`))
      .body;
  await server.settled();
  expect(await traceOf()).toContain('"watched":["k"]');
  expect(await run("await cloud.put('k', 'never'); throw new Error('no')")).toBe(500);
  const many = Array.from({ length: 3_000 }, (_, n) => `e${1_000 + n}`);
  const steps: [string, unknown][] = [
    ["put('k', 'a\\nb')", 'a\nb'],
    ["put('k', null)", null],
    ["put('k', new Uint8Array([104, 105]))", { $bytes: 'aGk=' }],
    ["put('k', 'x'.repeat(1e6))", 'x'.repeat(1e6)],
    ["delete('k')", undefined],
    [`merge('k', cloud.lattice.set(${JSON.stringify(many)}))`, many],
    ["merge('k', cloud.lattice.set(['z']))", [...many, 'z']],
    ["delete('k')", undefined],
    ["merge('k', cloud.lattice.counter(2))", 2],
  ];
  for (const [step, value] of steps) {
    expect(await run(`await cloud.${step}`)).toBe(204);
    expect(await watch.next()).toEqual({ key: 'k', value });
  }
  expect((await server.cluster.compactor.compact()).ok).toBe(true);
  await run("await cloud.merge('k', cloud.lattice.counter(1))");
  expect(await watch.next()).toEqual({ key: 'k', value: 3 });
  await server.send('DELETE', '/api/v1/keys/k');
  expect(await watch.next()).toEqual({ key: 'k' });
  // The value may expire before it is shown.
  await run("await cloud.put('brief', 1, { ttlMs: 50 })");
  const brief = await openWatch(`${base}/w?keys=brief`);
  await expect.poll(brief.next).toEqual({ key: 'brief' });
});

test('a watch begins with the writes of its run, and has only the keys of calls that succeed', async () => {
  await using server = await makeTestApp();
  const { serve, put } = endpointsOf(server.send);
  await serve('denied', "async (cloud) => { await cloud.watch('secret'); throw new Error('no') }");
  await serve('granted', "(cloud) => cloud.watch('more')");
  const code = `async (n, cloud) => {
    await cloud.watch('own');
    await Promise.all([cloud.put('own', n), cloud.invoke('denied').catch(() => 0), cloud.invoke('granted')]);
  }`;
  let base = '';
  for (const consistency of allLevels) {
    base = await serve('own', code, { stream: true }, { consistency });
    const watch = await openWatch(`${base}/own?n=${consistency}`);
    const first = [await watch.next(), await watch.next()];
    expect(first).toContainEqual({ key: 'own', value: consistency });
    expect(first).toContainEqual({ key: 'more' });
    await server.send('DELETE', '/api/v1/triggers/own');
    expect(await watch.next()).toBeUndefined();
  }
  await serve('reads', "async (cloud) => { await cloud.get('own'); await cloud.watch('more') }", {
    stream: true,
  });
  expect(await (await openWatch(`${base}/reads`)).next()).toEqual({ key: 'more' });
  await serve('plain', WATCH);
  await serve('w', WATCH, { stream: true });
  expect(await call(`${base}/plain?keys=own`)).toMatchObject({ text: 'null' });
  expect(
    await call(`${base}/w`, postJson({ keys: 'own', result: { statusCode: 403 } })),
  ).toMatchObject({ status: 403 });
  const keys = (count: number) => Array.from({ length: count }, (_, n) => n).join(',');
  expect(await call(`${base}/w?keys=${keys(101)}`)).toMatchObject({
    status: 500,
    json: { type: 'value-too-large' },
  });
  const halves = ['a', 'b'].map((id) => ({ id, function: 'w' }));
  await put('/dags/both', { nodes: halves, edges: [] });
  const joined = await server.send('POST', '/api/v1/dags/both/invocations', {
    arguments: { a: { keys: keys(100) }, b: { keys: 'other' } },
  });
  expect(joined.json()).toMatchObject({ type: 'value-too-large' });
});

test('a watch stays in its space, and ends with its caller, its API key, its space or the server', async () => {
  await using server = await makeTestApp();
  await server.send('PUT', '/api/v1/spaces/team', {});
  const team = await endpointsOf(server.send, '/api/v1/spaces/team').serve('w', WATCH, {
    stream: true,
  });
  const main = await endpointsOf(server.send).serve('w', WATCH, { stream: true, auth: 'api-key' });
  const { id, secret } = (
    await server.send('POST', '/api/v1/api-keys', { triggers: ['w'] })
  ).json();
  await server.send('PUT', '/api/v1/keys/k', { value: 'of main' });
  await server.send('PUT', '/api/v1/spaces/team/keys/k', { value: 'of team' });
  const open = async (base: string, value: string) => {
    const watch = await openWatch(`${base}/w?keys=k`, { 'x-api-key': secret });
    expect(await watch.next()).toEqual({ key: 'k', value });
    return watch;
  };
  const ofMain = await open(main, 'of main');
  const ofTeam = [];
  while (ofTeam.length < 20) ofTeam.push(await open(team, 'of team'));
  expect((await call(`${team}/w?keys=k`)).json).toMatchObject({
    type: 'space-full',
    limit: 'watches',
  });
  expect(await watchesIn(server)).toBe(21);
  await ofTeam.pop()!.close();
  await expect.poll(() => watchesIn(server)).toBe(20);
  await server.send('DELETE', `/api/v1/api-keys/${id}`);
  expect(await ofMain.next()).toBeUndefined();
  await server.send('DELETE', '/api/v1/spaces/team');
  for (const watch of ofTeam) expect(await watch.next()).toBeUndefined();
  await endpointsOf(server.send).trigger('w', { stream: true });
  const last = await open(main, 'of main');
  server.app.endpoints.watches.stop();
  expect(await last.next()).toBeUndefined();
  expect(await call(`${main}/w?keys=k`)).toMatchObject({ status: 200, text: '' });
  expect(await watchesIn(server)).toBe(0);
});

test('a slow reader of a watch skips states, and a watch has 60 comments in its 15 minutes', async () => {
  const response = new PassThrough({ highWaterMark: 1, encoding: 'utf8' });
  const wakes: (() => void)[] = [];
  let nowMs = 0;
  const after = (delayMs: number, wake: () => void) => {
    wakes.push(() => {
      nowMs += delayMs;
      wake();
    });
    return () => undefined;
  };
  const connection = new WatchConnection(response as never, { after }, () => undefined);
  for (const value of ['1', '2', '3'])
    for (const key of ['a', 'b']) connection.onState({ key, value });
  let text = '';
  response.on('data', (chunk) => (text += chunk));
  const eventOf = (key: string) => `event: change\ndata: {"key":"${key}","value":3}\n\n`;
  await expect.poll(() => text).toBe(`:\n\n${eventOf('a')}${eventOf('b')}`);
  for (const wake of wakes) {
    await new Promise((resolve) => setImmediate(resolve));
    wake();
  }
  expect([nowMs, response.writableEnded, text.match(/^:$/gmu)?.length]).toEqual([
    900_000,
    true,
    60,
  ]);
});

test('a port gets the first of the fixed argument, the path, the body and the query', async () => {
  await using server = await makeTestApp();
  const { serve } = endpointsOf(server.send);
  await server.send('PUT', '/api/v1/keys/kept', { value: 'stored' });
  const base = await serve(
    'f',
    '(a, b, c, d, e = 5) => [a, b, c, d, e]',
    { path: '/f/{a}/{b}' },
    {
      arguments: { a: { $ref: 'kept' } },
    },
  );
  const url = `${base}/f/path/caf%C3%A9%2F1?a=q&b=q&c=q&d=1&d=2&other=1`;
  const ofBody = async (init: RequestInit) => (await call(url, init)).json;
  const expected = (c: unknown) => ['stored', 'café/1', c, ['1', '2'], 5];
  const ref = { $ref: 'kept' };
  expect(await ofBody(postJson({ a: 0, b: 0, c: ref, other: 0 }))).toEqual(expected(ref));
  expect(await ofBody(postJson('{"c": 820982911946154508}'))).toEqual(
    expected('820982911946154508'),
  );
  const long = 'x'.repeat(100_000);
  expect(await ofBody(postJson({ c: long }))).toEqual(expected(long));
  expect(await ofBody({ method: 'POST', body: new URLSearchParams({ c: 'a b&' }) })).toEqual(
    expected('a b&'),
  );
  const form = new FormData();
  form.set('c', new File(['hi'], 'a.txt', { type: 'text/plain' }));
  expect(await ofBody({ method: 'POST', body: form })).toEqual(
    expected({ name: 'a.txt', type: 'text/plain', bytes: { $bytes: 'aGk=' } }),
  );
  expect(await call(`${base}/f/1/2?c=3`)).toMatchObject({
    status: 400,
    json: { type: 'missing-argument', parameter: 'd' },
  });
  expect(await call(url, postJson('{"c":'))).toMatchObject({
    status: 400,
    json: { type: 'malformed-json' },
  });
  expect(await call(`${base}/f/1/%E0`)).toMatchObject({
    status: 400,
    json: { type: 'invalid-request' },
  });
});

test('one value fills all open ports of its name, and the run names its trigger', async () => {
  await using server = await makeTestApp();
  const { put, trigger } = endpointsOf(server.send);
  await server.registerComposition();
  const nodes = ['a', 'b', 'c', 'd'].map((id) => ({ id, function: 'increment' }));
  await put('/dags/wide', { nodes, edges: [{ from: 'a', to: 'b', parameter: 'x' }] });
  const base = await trigger(
    't',
    {},
    { dag: 'wide', arguments: { d: { x: 10 } }, consistency: 'causal' },
  );
  const { json, headers } = await call(`${base}/t`, postJson({ x: 1 }));
  expect(json).toEqual({ b: 3, c: 2, d: 11 });
  await server.send('POST', '/api/v1/functions/increment/invocations', { arguments: { x: 1 } });
  expect((await server.send('GET', '/api/v1/invocations?trigger=t')).json()).toMatchObject({
    invocations: [{ invocation: headers['x-invocation-id'], trigger: 't', consistency: 'causal' }],
  });
});

test("a function gets the whole request, without the server's credentials", async () => {
  await using room = await makeTestClass();
  const { serve } = endpointsOf(room.owner.send, '');
  const base = await serve('f', '(request) => request', { path: '/f/{rest+}' });
  const sent = {
    authorization: `Bearer ${TOKEN}`,
    cookie: 'stormglass-4600=s; cart=1; stormglass=s',
    'X-Own': 'yes',
  };
  const echoed = await call(`${base}/f/a/b%20c?q=1`, postJson('{ "request": 1 }', sent));
  expect(echoed.json).toMatchObject({
    method: 'POST',
    path: '/f/a/b%20c',
    params: { rest: 'a/b c' },
    query: { q: '1' },
    headers: { cookie: 'cart=1', 'x-own': 'yes' },
    body: { request: 1 },
    text: '{ "request": 1 }',
  });
  expect(echoed.text).not.toMatch(/authorization|stormglass/u);
  const binary = {
    method: 'PUT',
    body: Uint8Array.of(255),
    headers: { authorization: 'Bearer own' },
  };
  expect((await call(`${base}/f/a`, binary)).json).toMatchObject({
    headers: binary.headers,
    body: { $bytes: '/w==' },
  });
  await serve('locked', '() => 1', { auth: 'api-key' });
  expect(await call(`${base}/locked`, { headers: sent })).toMatchObject({ status: 401 });
  expect(await call(`${base}/api/v1/functions`, { headers: sent })).toMatchObject({ status: 404 });
});

test("a handler gets API Gateway's event, and parses the body itself", async () => {
  await using server = await makeTestApp();
  const code = 'export const handler = async (event) => event';
  const base = await endpointsOf(server.send).serve('f', code, { method: 'POST', path: '/f/{id}' });
  const sent = postJson('{', { cookie: 'a=1; stormglass=s; b=2', 'user-agent': 'test' });
  const { json, text } = await call(`${base}/f/a%20b?q=1&q=2`, sent);
  expect(json).toMatchObject({
    version: '2.0',
    routeKey: 'POST /f/{id}',
    rawPath: '/f/a%20b',
    rawQueryString: 'q=1&q=2',
    cookies: ['a=1', 'b=2'],
    headers: { 'content-type': 'application/json' },
    queryStringParameters: { q: '1,2' },
    pathParameters: { id: 'a b' },
    requestContext: { http: { method: 'POST', sourceIp: '127.0.0.1', userAgent: 'test' } },
    body: '{',
    isBase64Encoded: false,
  });
  expect(text).not.toContain('"cookie"');
  const image = { method: 'POST', body: 'hi', headers: { 'content-type': 'image/png' } };
  expect((await call(`${base}/f/1`, image)).json).toMatchObject({
    body: 'aGk=',
    isBase64Encoded: true,
  });
});

test('a result becomes the response, and a failure tells nothing of the code', async () => {
  await using server = await makeTestApp();
  const base = await endpointsOf(server.send).serve(
    'f',
    `(value = undefined) => {
    if (value === 'throw') throw new Error('hidden');
    return value?.statusCode ? { ...value } : value;
  }`,
  );
  const of = (value: unknown) => call(`${base}/f`, postJson({ value }));
  const typed = (type: string, text: string) => ({
    headers: { 'content-type': expect.stringContaining(type) },
    text,
  });
  expect(await of(undefined)).toMatchObject({ status: 204 });
  expect(await of('é')).toMatchObject(typed('text/plain', 'é'));
  expect(await of({ $bytes: 'aGk=' })).toMatchObject(typed('application/octet-stream', 'hi'));
  expect(await of({ a: { statusCode: 1 } })).toMatchObject(typed('json', '{"a":{"statusCode":1}}'));
  expect(
    await of({
      statusCode: '302',
      headers: { Location: '/é', 'content-length': 9, 'Set-Cookie': ['a=1', '=stormglass-4600=x'] },
      cookies: ['stormglass=x', 'b=2'],
      body: 'aGk=',
      isBase64Encoded: true,
    }),
  ).toMatchObject({
    status: 302,
    headers: { location: '/%C3%A9' },
    cookies: ['a=1', 'b=2'],
    text: 'hi',
  });
  for (const value of [
    'throw',
    { statusCode: 101 },
    { statusCode: 200, headers: { a: 'hidden\n' } },
  ]) {
    const { status, json, text, headers } = await of(value);
    expect({ status, json }).toMatchObject({
      status: 500,
      json: { type: 'function-failed', invocation: headers['x-invocation-id'] },
    });
    expect(text).not.toMatch(/hidden|stack/u);
  }
});

test('a literal path wins, and other methods, pages and disabled endpoints are refused', async () => {
  await using server = await makeTestApp();
  const { serve, trigger } = endpointsOf(server.send);
  const origin = 'https://shop.example';
  const cors = { origins: [`${origin}/`] };
  const base = await serve('one', '(id) => id', { method: 'GET', path: '/{kind}/{id}' });
  await serve('add', COUNT, { method: 'POST', path: '/orders/{id}', cors, auth: 'api-key' });
  await serve('form', '() => "form"', { method: 'GET', path: '/orders/new' });
  expect((await call(`${base}/orders/new/`)).text).toBe('form');
  expect((await call(`${base}/orders/7`)).text).toBe('7');
  expect(await call(`${base}/orders/17`, { method: 'HEAD' })).toMatchObject({
    headers: { 'content-length': '2' },
    text: '',
  });
  for (const path of ['/resume/7', '/s/7', '/orders//', '/orders'])
    expect((await call(base + path)).status, path).toBe(404);

  const allowed = { 'access-control-allow-origin': origin };
  const from = (page: string, method: string, headers = {}) =>
    call(`${base}/orders/7`, { method, headers: { origin: page, ...headers } });
  expect(await from(origin, 'PUT')).toMatchObject({
    status: 405,
    headers: { allow: 'POST, GET, HEAD', ...allowed },
  });
  expect(await from(origin, 'POST')).toMatchObject({ status: 401, headers: allowed });
  const asks = {
    'access-control-request-method': 'POST',
    'access-control-request-headers': 'x-api-key',
  };
  expect(await from(origin, 'OPTIONS', asks)).toMatchObject({
    status: 204,
    headers: { ...allowed, 'access-control-allow-headers': 'x-api-key' },
  });
  expect((await from('https://other.example', 'OPTIONS', asks)).headers).not.toHaveProperty(
    'access-control-allow-origin',
  );
  expect((await server.send('GET', '/api/v1/keys/count')).statusCode).toBe(404);

  await trigger(
    'form',
    { method: 'GET', path: '/orders/new' },
    { function: 'form', enabled: false },
  );
  expect((await call(`${base}/orders/new`)).status).toBe(404);
});

test('the same idempotency key gets the first response, immediately and after a restart', async () => {
  const cluster = await startTestCluster();
  const first = await makeTestApp({ cluster });
  const { serve, trigger } = endpointsOf(first.send);
  const base = await serve('hook', COUNT, { idempotencyKey: 'request.body.event.id' });
  await trigger('plain', {}, { function: 'hook' });
  const hook = (at: string, id: unknown, more = 0) =>
    call(`${at}/hook`, postJson({ event: { id }, more }));
  const answers = await Promise.all([1, 2, 3].map((more) => hook(base, 7, more)));
  expect(answers.map(({ json }) => json)).toEqual([1, 1, 1]);
  expect((await hook(base, 8)).json).toBe(2);
  expect((await hook(base, undefined)).status).toBe(400);
  const keyed = { 'idempotency-key': '7' };
  expect((await call(`${base}/plain`, postJson({}, keyed))).json).toBe(3);
  expect((await call(`${base}/plain`, postJson('{', keyed))).status).toBe(422);
  await first.app.close();

  await using second = await makeTestApp({
    cluster: await startTestCluster({ restarts: cluster }),
  });
  const { url } = (await second.send('GET', '/api/v1/triggers/hook')).json<{ url: string }>();
  expect(await hook(new URL(url).origin, '7')).toMatchObject({
    json: 1,
    headers: {
      'x-invocation-id': answers[0]?.headers['x-invocation-id'],
      'idempotent-replayed': 'true',
    },
  });
});

test('a space serves its endpoints below its name, within its limits, until it is deleted', async () => {
  const cluster = await startTestCluster();
  const first = await makeTestApp({ cluster });
  await first.send('PUT', '/api/v1/spaces/team', {});
  const { serve, trigger } = endpointsOf(first.send, '/api/v1/spaces/team');
  await serve('f', "(request) => request.headers['x-forwarded-prefix'] + request.path");
  for (let n = 1; n < 10; n += 1) await trigger(`t${n}`, {}, { function: 'f' });
  await expect(trigger('t10', {}, { function: 'f' })).rejects.toThrow('"limit":"triggers"');
  await first.app.close();

  const endpoints = new EndpointsPort({ host: '127.0.0.1', port: 0 });
  await using server = await makeTestApp({
    cluster: await startTestCluster({ restarts: cluster }),
    endpoints,
  });
  endpoints.serve(server.app.endpoints.route);
  const base = `http://127.0.0.1:${portOf(endpoints.server)}`;
  expect((await call(`${base}/s/team/f`)).text).toBe('/s/team/f');
  expect((await call(`${base}/f`)).status).toBe(404);
  expect(await call(`${base}/s/team/f`, postJson({ long: 'x'.repeat(300_000) }))).toMatchObject({
    status: 429,
    json: { limit: 'body' },
  });
  await server.send('DELETE', '/api/v1/spaces/team');
  expect((await call(`${base}/s/team/f`)).status).toBe(404);
  endpoints.close();
});

test('a port that is taken refuses the endpoint, and opens once it is free', async () => {
  const other = createServer().listen(0, '127.0.0.1');
  await once(other, 'listening');
  const endpoints = new EndpointsPort({ host: '127.0.0.1', port: portOf(other) });
  await using server = await makeTestApp({ endpoints });
  const { serve } = endpointsOf(server.send);
  await expect(serve('f', '() => 1')).rejects.toThrow('"type":"unavailable"');
  expect((await server.send('GET', '/api/v1/triggers')).json()).toEqual({ triggers: [] });
  await once(other.close(), 'close');
  await serve('f', '() => 1');
  expect(endpoints.server.listening).toBe(true);
  endpoints.close();
});

test.each([
  ['127.0.0.1', { host: 'localhost:4600' }, 'http://localhost:4601'],
  ['0.0.0.0', { host: '192.168.1.7:4600' }, 'http://192.168.1.7:4601'],
  ['::', { host: '[::1]:4600' }, 'http://[::1]:4601'],
  [
    '0.0.0.0',
    { host: 'm2:4600', 'x-forwarded-host': 'studio.example' },
    'http://studio.example:4601',
  ],
  ['127.0.0.1', { host: 'studio.example' }, 'http://127.0.0.1:4601'],
])('on %s, a request with %j is told %s', (host, headers, url) => {
  expect(new EndpointsPort({ host, port: 4_601 }).urlOf(headers)).toBe(url);
  const publicUrl = 'https://hooks.example';
  expect(new EndpointsPort({ host, port: 4_601, publicUrl }).urlOf(headers)).toBe(publicUrl);
  const warns = (more = {}) =>
    new EndpointsPort({ host, port: 4_601, ...more }).warnOfLink() !== undefined;
  expect([warns(), warns({ publicUrl })]).toEqual([host !== '127.0.0.1', false]);
});

test('a compressed body is unpacked within the limit, and other labels are passed over', async () => {
  await using server = await makeTestApp();
  const source = "(a, request) => [a, request.headers['content-encoding'] ?? null]";
  const base = await endpointsOf(server.send).serve('f', source, { path: '/f' });
  const send = async (encoding: string, body: Uint8Array | string) => {
    const headers = { 'content-type': 'application/json', 'content-encoding': encoding };
    return (await call(`${base}/f`, { method: 'POST', headers, body })).json;
  };
  const json = '{"a":1}';
  expect(await send('gzip', gzipSync(json))).toEqual([1, null]);
  expect(await send('identity, BR', brotliCompressSync(json))).toEqual([1, null]);
  expect(await send('UTF-8', json)).toEqual([1, 'UTF-8']);
  for (const broken of [json, gzipSync(json).subarray(0, 15)])
    expect(await send('gzip', broken)).toMatchObject({
      status: 400,
      detail: expect.stringContaining('Content-Encoding, gzip'),
    });
  expect(await send('gzip', gzipSync(Buffer.alloc(17 << 20)))).toMatchObject({ status: 413 });
  expect(await send('compress', json)).toMatchObject({ status: 415 });
});
