/**
 * Requests as reverse proxies pass them on: with another `Host`, a path taken off, or a token of their own.
 */
import { once } from 'node:events';
import { expect, test } from 'vitest';
import { WebSocket } from 'ws';
import { makeTestApp } from '../../testkit/test-app.ts';
import { makeTestClass, TOKEN } from '../../testkit/test-class.ts';

const page = 'https://studio.test:8443';
const below = { 'x-forwarded-prefix': '/sg/' };

test('an invitation links to where the presenter has the page', async () => {
  const allowedOrigins = [page, 'https://shop.test'];
  const security = { allowedHosts: undefined, allowedOrigins, token: TOKEN };
  await using server = await makeTestApp({ security });
  const cases: [Record<string, string>, string][] = [
    [{ host: 'studio.test', origin: page }, page],
    [{ host: '127.0.0.1:4600', origin: page }, page],
    [{ host: '127.0.0.1:4600', 'x-page-origin': page, ...below }, `${page}/sg`],
    [{ 'x-forwarded-host': 'studio.test:8443, inner', 'x-forwarded-proto': 'https' }, page],
    [{ host: 'api.test', origin: 'https://shop.test' }, 'http://api.test'],
    [{ host: 'localhost', origin: page, 'sec-fetch-site': 'cross-site' }, 'http://localhost'],
    [
      { host: 'api.test', 'x-page-origin': 'file:///', 'x-forwarded-prefix': '//evil' },
      'http://api.test',
    ],
  ];
  for (const [headers, address] of cases) {
    const made = await server.send(
      'POST',
      '/api/v1/invitations',
      { role: 'follow' },
      { authorization: `Bearer ${TOKEN}`, ...headers },
    );
    expect(made.json().link.split('#')[0]).toBe(`${address}/join`);
  }
});

test('the forwarded prefix is in every address that the server gives out', async () => {
  await using server = await makeTestApp();
  await server.registerComposition();
  const get = (path: string, headers = below) => server.send('GET', path, undefined, headers);
  const path = '/api/v1/spaces/main/functions/square/invocations';
  const accepted = await server.send(
    'POST',
    path,
    { arguments: { x: 2 } },
    { ...below, prefer: 'respond-async' },
  );
  expect(accepted.headers.location).toMatch(/^\/sg\/api\/v1\/spaces\/main\/invocations\/\w/u);
  expect((await get('/api/v1/keys/none')).json().help).toBe('/sg/docs/errors/key-not-found');
  expect((await get('/openapi.json')).json().servers).toEqual([{ url: '/sg' }]);
  expect((await get('/docs/errors/not-found')).body).toContain('href="/sg/docs"');
  const hostile = { 'x-forwarded-prefix': '/"><script>' };
  expect((await get('/docs/errors/not-found', hostile)).body).toContain('href="../../docs"');
});

test('no forwarded header admits a page of another origin', async () => {
  await using server = await makeTestApp();
  const headers = { origin: page, 'x-page-origin': page, 'x-forwarded-host': 'studio.test:8443' };
  const refused = await server.send('PUT', '/api/v1/keys/k', { value: 1 }, headers);
  expect(refused.json()).toMatchObject({
    type: 'forbidden-origin',
    detail: expect.stringContaining(`ALLOWED_ORIGINS=${page}`),
  });
});

test("a proxy's own token voids neither a cookie nor the token in a subprotocol", async () => {
  await using room = await makeTestClass();
  const authorization = 'Bearer of-the-proxy';
  const me = (headers = {}) =>
    room.send('GET', '/api/v1/me', undefined, { ...headers, authorization });
  expect((await me((await room.join('edit')).headers)).json().role).toBe('edit');
  expect((await me()).statusCode).toBe(401);

  const security = { allowedHosts: undefined, allowedOrigins: [], token: TOKEN };
  await using server = await makeTestApp({ security });
  const address = `${await server.listen()}/api/v1/events`;
  const connect = (token: string, origin?: string) =>
    new WebSocket(address, ['stormglass', `bearer.${Buffer.from(token).toString('hex')}`], {
      headers: { authorization },
      ...(origin && { origin }),
    });
  await expect(once(connect('wrong'), 'open')).rejects.toThrow('401');
  await expect(once(connect(TOKEN, page), 'open')).rejects.toThrow('403');
  const socket = connect(TOKEN);
  await once(socket, 'message');
  expect(socket.protocol).toBe('stormglass');
  socket.close();
});

test('a key in the query is the key in the path', async () => {
  await using server = await makeTestApp();
  for (const key of ['https://a.test//x/', 'a/history', '1+1 %2F&']) {
    const name = encodeURIComponent(key);
    const get = async (path: string) => (await server.send('GET', `/api/v1/${path}`)).json();
    await server.send('PUT', `/api/v1/key?name=${name}`, { value: 1 });
    expect(await get(`keys/${name}`)).toMatchObject({ key, value: 1 });
    expect(await get(`spaces/main/key?name=${name}`)).toMatchObject({ key, value: 1 });
    expect(await get(`key/history?name=${name}&limit=1`)).toMatchObject({ key, versions: [{}] });
    await server.send('DELETE', `/api/v1/key?name=${name}`);
    expect(await get(`key?name=${name}`)).toMatchObject({ type: 'key-not-found', key });
  }
  for (const query of ['', '?name=', '?name=a&name=b'])
    expect((await server.send('PUT', `/api/v1/key${query}`, { value: 1 })).statusCode).toBe(400);
});
