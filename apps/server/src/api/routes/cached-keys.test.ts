/**
 * The list of a worker's cached keys, over HTTP.
 */
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { makeTestClass } from '../../testkit/test-class.ts';

const CACHE = '/cluster/workers/w1/cache';
const GET = { source: 'export default (keys, cloud) => cloud.get(keys)' };

test('a cache is listed in order, page by page, whatever filled it', async () => {
  await using server = await makeTestApp();
  const send = async (method: 'GET' | 'PUT' | 'POST', path: string, body?: unknown) =>
    (await server.send(method, `/api/v1${path}`, body)).json();
  await send('PUT', '/functions/get', GET);
  await send('PUT', '/keys/uncached', { value: 0 });
  const { version, etag } = await send('PUT', '/keys/Price', { value: { eur: 3 } });
  const absent = Array.from({ length: 50 }, (_, n) => `k${(n * 37) % 50}`);
  const keys = [...absent, 'Price'];
  await send('POST', '/functions/get/invocations', { arguments: { keys }, trace: 'off' });

  const listed: string[] = [];
  for (let cursor: string | undefined = ''; cursor !== undefined;) {
    const page = await send('GET', `${CACHE}?limit=7${cursor && `&cursor=${cursor}`}`);
    expect(page.total).toBe(51);
    listed.push(...page.keys.map(({ key }) => key));
    ({ cursor } = page);
  }
  expect(listed).toEqual(keys.toSorted());
  expect(await send('GET', `${CACHE}?contains=pRI`)).toEqual({
    keys: [{ key: 'Price', version, etag, siblings: 1, preview: '{"eur":3}' }],
    total: 1,
  });
  expect((await send('GET', `${CACHE}?contains=k49`)).keys).toEqual([
    { key: 'k49', version: {}, siblings: 0 },
  ]);
  expect((await send('GET', '/cluster/workers/w9/cache')).type).toBe('worker-not-found');
});

test('a person sees and counts only the cached keys of a space that they may read', async () => {
  await using room = await makeTestClass();
  const { owner, join } = room;
  const [ann, ben] = [await join('edit', 'Ann'), await join('edit', 'Ben')];
  for (const [{ send }, key] of [
    [owner, 'of-main'],
    [ann, 'of-ann'],
  ] as const) {
    await send('PUT', '/functions/get', GET);
    await send('POST', '/functions/get/invocations', { arguments: { keys: [key] } });
  }
  const only = (key: string) => ({ keys: [expect.objectContaining({ key })], total: 1 });
  expect((await owner.send('GET', CACHE)).json()).toEqual(only('of-main'));
  expect((await ann.send('GET', CACHE)).json()).toEqual(only('of-ann'));
  expect((await owner.send('GET', `/spaces/${ann.space}${CACHE}`)).json()).toEqual(only('of-ann'));
  expect((await ben.send('GET', CACHE)).json()).toEqual({ keys: [], total: 0 });
  for (const space of ['main', ann.space])
    expect((await ben.send('GET', `/spaces/${space}${CACHE}`)).statusCode).toBe(403);
});
