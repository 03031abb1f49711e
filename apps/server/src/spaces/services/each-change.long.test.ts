// Kept expiries, and key triggers with `on`, through the API.
import { allLevels, SPACE_LIMITS } from '@stormglass/core';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { makeTestClass } from '../../testkit/test-class.ts';

const NOTING = `export default (cloud, change) => cloud.put('seen:' + cloud.invocation.id, change)`;
const ALL = ['write', 'delete', 'expiry'];

async function start() {
  const app = await makeTestApp();
  const send = async (method, path: string, body?: unknown) => {
    const answer = await app.send(method, `/api/v1/${path}`, body);
    return answer.body === '' ? {} : answer.json();
  };
  const run = async (code: string, consistency = 'lww') => {
    await send('PUT', 'functions/f', { source: `export default async (cloud) => { ${code} }` });
    return send('POST', 'functions/f/invocations', { consistency });
  };
  const seen = async () => {
    await app.settled();
    const { rows } = await send('POST', 'query', { prefix: 'seen:' });
    return rows.map(({ value }) => value);
  };
  await send('PUT', 'functions/noting', { source: NOTING });
  return { ...app, send, run, seen };
}

test('[NOTE8] an update keeps the moment of expiry at every level', async () => {
  await using app = await start();
  for (const level of allLevels) {
    await app.send('PUT', `keys/${level}`, { value: 1, ttlMs: 3_600_000 });
    const { expiresAt } = await app.send('GET', `keys/${level}`);
    const { result } = await app.run(
      `const before = await cloud.expiresAt('${level}');
      for (const _ of [1, 2]) await cloud.update('${level}', (n) => n + 1);
      return [before, await cloud.expiresAt('${level}'), await cloud.expiresAt('none')];`,
      level,
    );
    expect(result).toEqual([expiresAt, expiresAt, null]);
    expect(await app.send('GET', `keys/${level}`)).toMatchObject({ value: 3, expiresAt });
  }
  await app.run(`await cloud.update('lww', (n) => n + 1, { keepTtl: false })`);
  expect(await app.send('GET', 'keys/lww')).not.toHaveProperty('expiresAt');
});

test('[NOTE7] a trigger with `on` runs once for each change, with its cause and the value before', async () => {
  await using app = await start();
  await app.send('PUT', 'triggers/t', { function: 'noting', key: { prefix: 'cart:', on: ALL } });
  await app.send('PUT', 'keys/cart:a', { value: null });
  // It expires immediately, by a sweep or by the next write.
  await app.send('PUT', 'keys/cart:a', { value: 2, ttlMs: 1 });
  await expect.poll(async () => (await app.send('GET', 'keys/cart:a')).type).toBe('key-not-found');
  const { invocation: by } = await app.run(
    `await cloud.put('cart:a', 3); await cloud.put('cart:a', 4)`,
  );
  for (const _ of [1, 2]) await app.send('DELETE', 'keys/cart:a');
  const key = 'cart:a';
  const wanted = [
    { key, cause: 'write', value: null },
    { key, cause: 'write', before: null, value: 2 },
    { key, cause: 'expiry', before: 2 },
    { key, cause: 'write', value: 4, by },
    { key, cause: 'delete', before: 4 },
  ];
  expect(await app.seen()).toEqual(expect.arrayContaining(wanted));
  expect(await app.seen()).toHaveLength(wanted.length);

  await app.send('PUT', 'triggers/t', {
    function: 'noting',
    key: { prefix: 'cart', on: ['delete'] },
  });
  await app.send('PUT', 'keys/cart:b', { value: 1 });
  await app.send('DELETE', 'keys/cart:b');
  expect((await app.seen()).filter((one) => one.key === 'cart:b')).toEqual([
    { key: 'cart:b', cause: 'delete', before: 1 },
  ]);
  const none = await app.send('PUT', 'triggers/t', {
    function: 'noting',
    key: { prefix: '', on: [] },
  });
  expect(none.type).toBe('invalid-request');
});

test('[NOTE7] in a space, more changes than may wait as runs all get theirs', async () => {
  const { owner } = await makeTestClass();
  const count = 3 * SPACE_LIMITS.waitingRuns;
  const put = (path: string, body: object) => owner.send('PUT', `/spaces/team${path}`, body);
  await put('', {});
  await put('/functions/sum', {
    source: `export default (cloud, change) => cloud.merge('sum', cloud.lattice.counter(change.value))`,
  });
  await put('/functions/fill', {
    source: `export default async (cloud) => { for (let i = 0; i < ${count}; i += 1) await cloud.put('n:' + i, 1) }`,
  });
  await put('/triggers/t', { function: 'sum', key: { prefix: 'n:', on: ['write'] } });
  await owner.send('POST', '/spaces/team/functions/fill/invocations', {});
  await expect
    .poll(async () => (await owner.json('GET', '/spaces/team/keys/sum'))['value'])
    .toBe(count);
});
