/**
 * `If-Match` and `If-None-Match` on reads, on resources without a tag, and through proxies.
 */
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

const MSGPACK = { accept: 'application/msgpack' };

const resources = [
  ['/api/v1/keys/k', (n: number) => ({ value: n })],
  ['/api/v1/functions/f', (n: number) => ({ source: `export default () => ${n}` })],
] as const;

test.each(resources)('%s is not sent to who has it in that format', async (url, bodyOf) => {
  await using server = await makeTestApp();
  const { etag } = (await server.send('PUT', url, bodyOf(1))).json();
  const packedTag = String((await server.send('GET', url, undefined, MSGPACK)).headers.etag);
  const read = (held: string, more = {}, method: 'GET' | 'HEAD' = 'GET') =>
    server.app.inject({ method, url, headers: { 'if-none-match': held, ...more } });
  for (const held of [`"${etag}"`, `"old", W/"${etag}"`, `"${etag}-gzip"`, '*']) {
    for (const method of ['GET', 'HEAD'] as const) {
      const { statusCode, body, headers } = await read(held, {}, method);
      expect([statusCode, body, headers.etag, headers.vary]).toEqual([
        304,
        '',
        `"${etag}"`,
        'Accept',
      ]);
    }
  }
  expect((await read(packedTag, MSGPACK)).statusCode).toBe(304);
  expect((await read(packedTag)).statusCode).toBe(200);
  expect((await read(`"${etag}"`, MSGPACK)).statusCode).toBe(200);
  expect((await read('"old"', { 'if-match': `"${etag}"` })).statusCode).toBe(200);
  await server.send('PUT', url, bodyOf(2));
  expect((await read(`"${etag}"`)).statusCode).toBe(200);
  expect((await read('"old"', { 'if-match': `"${etag}"` })).statusCode).toBe(412);
  await server.send('DELETE', url);
  expect((await read('*')).statusCode).toBe(404);
});

test.each(resources)('a write of %s takes the tag of any representation', async (url, bodyOf) => {
  await using server = await makeTestApp();
  let { etag } = (await server.send('PUT', url, bodyOf(0))).json();
  const put = (tag: string) => server.send('PUT', url, bodyOf(1), { 'if-match': tag });
  for (const suffix of ['-gzip', '-br', '-msgpack', '-msgpack-gzip']) {
    const [first, second] = [await put(`"${etag}${suffix}"`), await put(`"${etag}${suffix}"`)];
    expect([suffix, first.statusCode, second.statusCode]).toEqual([suffix, 200, 412]);
    ({ etag } = first.json());
  }
  for (const weakened of [`W/"${etag}"`, `W/"${etag}-msgpack"`]) {
    expect((await put(weakened)).json()).toMatchObject({
      status: 412,
      detail: expect.stringMatching(/is weak.* proxy .* field "etag"/u),
    });
  }
  expect((await put('W/"old"')).json().detail).toContain('has changed');
});

test('a rename reaches a client that holds the tag', async () => {
  await using server = await makeTestApp();
  const [url, bodyOf] = resources[1];
  const { etag } = (await server.send('PUT', url, bodyOf(1))).json();
  await server.send('PATCH', url, { name: 'g' });
  const answer = await server.send('GET', url, undefined, { 'if-none-match': `"${etag}"` });
  expect([answer.json().name, answer.headers['cache-control']]).toEqual(['g', 'no-store']);
});

test('a space is created only if it is absent, and changed only if it is there', async () => {
  await using server = await makeTestApp();
  const url = '/api/v1/spaces/team';
  const put = async (title: string, headers: Record<string, string>) =>
    (await server.send('PUT', url, { title }, headers)).json();
  expect(await put('A', { 'if-match': '*' })).toMatchObject({ status: 412, current: null });
  expect(await put('B', { 'if-none-match': '*' })).toMatchObject({ title: 'B' });
  const unchanged = { status: 412, current: { title: 'B' } };
  expect(await put('C', { 'if-none-match': '*' })).toMatchObject(unchanged);
  expect(await put('D', { 'if-match': '"1"' })).toMatchObject(unchanged);
  const deleted = await server.send('DELETE', url, undefined, { 'if-match': '"1"' });
  expect(deleted.json()).toMatchObject(unchanged);
  expect(await put('E', { 'if-match': '*' })).toMatchObject({ title: 'E' });
});

test('an operation that cannot evaluate a precondition refuses it', async () => {
  await using server = await makeTestApp();
  await server.send('PUT', resources[1][0], resources[1][1](1));
  const run = await server.send(
    'POST',
    '/api/v1/functions/f/invocations',
    {},
    { 'if-match': '"1"' },
  );
  expect(run.json()).toMatchObject({ status: 400, detail: expect.stringContaining('If-Match') });
  expect((await server.send('GET', '/api/v1/invocations')).json().invocations).toEqual([]);
});

test.each(['/api/v1/keys/k/history?limit=5', '/api/v1/invocations'])(
  '%s is sent again only after a change',
  async (url) => {
    await using server = await makeTestApp();
    const source = "export default (cloud) => cloud.put('k', Math.random())";
    await server.send('PUT', '/api/v1/functions/f', { source });
    const run = async () => {
      await server.send('POST', '/api/v1/functions/f/invocations', {});
      await server.settled();
    };
    await run();
    const { headers } = await server.send('GET', url);
    const poll = () => server.send('GET', url, undefined, { 'if-none-match': headers.etag });
    expect(headers['cache-control']).toBe('private, no-cache');
    expect(await poll()).toMatchObject({ statusCode: 304, body: '' });
    await run();
    expect((await poll()).statusCode).toBe(200);
  },
);
