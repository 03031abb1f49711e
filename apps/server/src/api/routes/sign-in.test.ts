/**
 * The cookie: who gets one, what it opens, and when it ends.
 */
import { once } from 'node:events';
import { afterEach, expect, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { SIGN_IN_LIFETIME_MS } from '../../access/sign-ins.ts';
import { WRONG_TRIES_MAX } from '../../access/wrong-tries.ts';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';

const token = 'correct horse battery';
const security = { allowedHosts: undefined, allowedOrigins: [], token };
const host = 'class.test:4600';

const trySecret = (server: TestApp, secret: string, headers = {}) =>
  server.send('POST', '/api/v1/sign-in', { secret }, { host, ...headers });

async function signIn(server: TestApp) {
  const { headers } = await trySecret(server, token);
  return { host, cookie: `other=1; ${String(headers['set-cookie']).split(';')[0]}` };
}

const statusOfMe = async (server: TestApp, headers: Record<string, string>) =>
  (await server.send('GET', '/api/v1/me', undefined, headers)).statusCode;

afterEach(() => vi.useRealTimers());

test('the token gets a cookie, and nothing else does', async () => {
  await using server = await makeTestApp({ security });
  const answer = await trySecret(server, token);
  expect(answer.statusCode).toBe(201);
  expect(answer.json()).toMatchObject({ role: 'owner', space: 'main', until: expect.any(String) });
  expect(answer.headers['set-cookie']).toMatch(
    /^stormglass-4600=[\w-]{43}; Max-Age=2592000; Path=\/; HttpOnly; SameSite=Strict$/u,
  );
  const secure = await trySecret(server, token, { origin: `https://${host}` });
  expect(secure.headers['set-cookie']).toContain('; Secure');
  for (const secret of ['', 'wrong', `${token}x`]) {
    const refused = await trySecret(server, secret);
    expect(refused.json()).toMatchObject({ type: 'wrong-secret', status: 401 });
    expect(refused.headers['set-cookie']).toBeUndefined();
    expect(await statusOfMe(server, { host, cookie: `stormglass-4600=${secret}` })).toBe(401);
  }
});

test('another page can neither sign in nor use the cookie', async () => {
  await using server = await makeTestApp({ security });
  const origin = 'http://class.test:8080';
  expect((await trySecret(server, token, { origin })).statusCode).toBe(403);
  const own = await signIn(server);
  expect(await statusOfMe(server, { ...own, referer: `http://${host}/runs` })).toBe(200);
  for (const foreign of [{ origin }, { referer: origin }, { 'sec-fetch-site': 'same-site' }])
    expect(await statusOfMe(server, { ...own, ...foreign })).toBe(403);
});

test('a cookie outlasts the server, but not its token, its lifetime or a sign-out', async () => {
  await using first = await makeTestApp({ security });
  const { cluster } = first;
  const [valid, revoked] = [await signIn(first), await signIn(first)];
  await first.send('DELETE', '/api/v1/me', undefined, revoked);
  await using second = await makeTestApp({ security, cluster });
  expect(await statusOfMe(second, valid)).toBe(200);
  expect(await statusOfMe(second, revoked)).toBe(401);
  await using third = await makeTestApp({ security: { ...security, token: 'another' }, cluster });
  expect(await statusOfMe(third, valid)).toBe(401);
  vi.setSystemTime(Date.now() + SIGN_IN_LIFETIME_MS);
  expect(await statusOfMe(second, valid)).toBe(401);
});

test('the stream takes the cookie of the own page, until it signs out', async () => {
  await using server = await makeTestApp({ security });
  const address = `${await server.listen()}/api/v1/events`;
  const headers = await signIn(server);
  const connect = (origin = `http://${host}`) => new WebSocket(address, { headers, origin });
  await expect(once(connect('http://other.test'), 'open')).rejects.toThrow('403');
  const socket = connect();
  await once(socket, 'message');
  const closed = once(socket, 'close');
  const answer = await server.send('DELETE', '/api/v1/me', undefined, headers);
  expect(answer.statusCode).toBe(204);
  expect(answer.headers['set-cookie']).toContain('stormglass-4600=; Max-Age=0');
  expect((await closed)[0]).toBe(1008);
  await expect(once(connect(), 'open')).rejects.toThrow('401');
});

test('too many wrong tries stop sign-ins for the rest of a minute, and nothing else', async () => {
  await using server = await makeTestApp({ security });
  const inside = await signIn(server);
  vi.useFakeTimers({ toFake: ['performance'] });
  for (let tries = 0; tries < WRONG_TRIES_MAX; tries += 1)
    expect((await trySecret(server, 'wrong')).statusCode).toBe(401);
  vi.advanceTimersByTime(40_000);
  const refused = await trySecret(server, token);
  expect(refused.json()).toMatchObject({ type: 'too-many-tries', status: 429 });
  expect(refused.headers['retry-after']).toBe('20');
  expect(await statusOfMe(server, inside)).toBe(200);
  vi.advanceTimersByTime(20_000);
  expect((await trySecret(server, token)).statusCode).toBe(201);
});

test('without a token whoever asks is the owner', async () => {
  await using server = await makeTestApp();
  expect((await server.send('GET', '/api/v1/me')).json()).toMatchObject({
    role: 'owner',
    until: null,
  });
});
