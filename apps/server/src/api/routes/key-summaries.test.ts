import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

test('the prefixes skip a large one, and count the others', async () => {
  await using app = await makeTestApp();
  const keys = [
    'a/1',
    'a/2:x',
    'loose',
    'z:1',
    ...Array.from({ length: 1_100 }, (_, at) => `log:${at}`),
  ];
  await Promise.all(keys.map((key) => app.cluster.gateway.write({ key, value: '1' })));
  expect((await app.send('GET', '/api/v1/key-prefixes')).json()).toEqual({
    prefixes: [{ prefix: 'a/', keys: 2 }, { prefix: 'log:' }, { prefix: 'z:', keys: 1 }],
    others: 1,
  });
});

test('summaries have small values whole, and leave out absent keys', async () => {
  await using app = await makeTestApp();
  await app.send('PUT', '/api/v1/keys/small', { value: { text: 'x'.repeat(300) } });
  await app.send('PUT', '/api/v1/keys/large', { value: 'x'.repeat(20_000) });
  const { keys } = (
    await app.send('POST', '/api/v1/key-summaries', { keys: ['small', 'absent', 'large'] })
  ).json();
  expect(keys.map(({ key, value }) => [key, value])).toEqual([
    ['small', { text: 'x'.repeat(300) }],
    ['large', undefined],
  ]);
});
