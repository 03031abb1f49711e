// A bundle so large that a thread reads it.
import { expect, test } from 'vitest';
import { ALL, code, KEYS, OLD } from '../../testkit/test-bundle.ts';
import { makeTestClass } from '../../testkit/test-class.ts';

test('a space takes a bundle within its limits, from those who may change it', async () => {
  await using room = await makeTestClass();
  const { send, space } = await room.join('edit', 'Ann');
  const post = async (bundle: object, into = space) =>
    (await send('POST', `/spaces/${into}/bundles`, { stormglass: 1, ...bundle })).json();
  const large = 'x'.repeat(300_000);
  const many = Array.from({ length: 49 }, (_none, at) => code(`f${at}`, '() => 1'));
  expect(await post(OLD, 'class')).toMatchObject({ type: 'role-needed' });
  expect(await post({ ...OLD, data: [{ key: 'large', value: large }] })).toMatchObject({
    created: ALL,
  });
  expect(await post({ functions: [code('f', `() => '${large}'`)] })).toMatchObject({
    limit: 'body',
  });
  expect(await post({ functions: many, data: KEYS })).toMatchObject({ limit: 'functions' });
  expect((await send('GET', `/spaces/${space}`)).json()).toMatchObject({ functions: 2, keys: 1 });
  expect((await send('GET', '/spaces/main/bundle')).json().type).toBe('role-needed');
  expect((await room.owner.send('GET', '/bundle')).json().functions).toEqual([]);
});
