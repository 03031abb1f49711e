/**
 * Copies of DAGs and lessons, over HTTP.
 */
import { StoreRefusal } from '@stormglass/runtime';
import { expect, test, vi } from 'vitest';
import { makeTestClass } from '../testkit/test-class.ts';
import { startTestCluster } from '../testkit/test-cluster.ts';
import { startWithHotel, VISIT } from '../testkit/test-hotel.ts';

const from = { space: 'class', dag: 'hotel' };
const inputs = { arguments: { desk: { who: 'ann' } } };

test("a copy has the functions, the inputs and the DAG's own keys, and continues by itself", async () => {
  await using room = await startWithHotel();
  const { owner, send, copy } = room;
  await owner.send('POST', '/spaces/class/dags/hotel/invocations', inputs);
  const preview = (await copy({ from, data: true }, '?dryRun=true')).json();
  expect(preview).toEqual({ dag: 'hotel', functions: ['visit'], keys: 5, bytes: 46, ...inputs });
  const made = await copy({ from, data: true });
  expect([made.statusCode, made.json()]).toEqual([201, preview]);
  expect((await send('POST', '/dags/hotel/invocations', inputs)).json().result).toEqual([
    'Ann',
    1,
    2,
  ]);
  expect((await send('GET', '/keys/other')).statusCode).toBe(404);
  expect((await owner.send('GET', '/spaces/class/keys/visits')).json().value).toBe(1);
});

test('a copy does not take its inputs from a dry run', async () => {
  await using room = await startWithHotel();
  const run = '/spaces/class/dags/hotel/invocations';
  await room.owner.send('POST', run, inputs);
  await room.owner.send('POST', `${run}?dryRun=true`, {
    arguments: { other: { who: 'ben' } },
    draft: { dag: { nodes: [{ id: 'other', function: 'visit' }] } },
  });
  expect((await room.copy({ from })).json().arguments).toEqual(inputs.arguments);
});

test('a copy overwrites nothing', async () => {
  await using room = await startWithHotel();
  const { send, copy } = room;
  await send('PUT', '/keys/ann', { value: 'mine' });
  expect((await copy({ from })).json().keys).toBe(0);
  expect((await copy({ from, data: true })).json()).toMatchObject({
    dag: 'hotel-2',
    functions: ['visit-2'],
    keys: 3,
    changedKeys: ['ann'],
  });
  expect((await send('GET', '/dags/hotel-2')).json().nodes[0].function).toBe('visit-2');
  expect((await send('GET', '/keys/ann')).json().value).toBe('mine');
  const long = { from, name: 'x'.repeat(64) };
  const both = await Promise.all([copy(long), copy(long)]);
  expect(both.map((made) => made.json().dag)).toEqual([long.name, `${'x'.repeat(62)}-2`]);
});

test('a copy needs an original that the caller may read', async () => {
  await using room = await startWithHotel();
  const { copy } = room;
  for (const [body, type] of [
    [{ from: { ...from, space: 'main' } }, 'role-needed'],
    [{ from: { ...from, space: 'none' } }, 'space-not-found'],
    [{ from: { ...from, dag: 'none' } }, 'dag-not-found'],
    [{ from: { lesson: 'none' } }, 'lesson-not-found'],
    [{ from, name: 'a b' }, 'invalid-name'],
    [{ from: {} }, 'invalid-request'],
  ] as const)
    expect((await copy(body)).json().type).toBe(type);
});

test('a copy that does not fit adds nothing', async () => {
  await using room = await startWithHotel();
  const { send, space, copy } = room;
  await Promise.all(
    Array.from({ length: 998 }, (_none, value) => send('PUT', `/keys/${value}`, { value })),
  );
  expect((await copy({ from, data: true })).json()).toMatchObject({ status: 429, limit: 'keys' });
  expect((await send('GET', `/spaces/${space}`)).json()).toMatchObject({
    functions: 0,
    dags: 0,
    keys: 998,
  });
});

test.each(['a full disk', 'a crash'])(
  'a copy that ends at its last step by %s is undone',
  async (fault) => {
    await using before = await startWithHotel();
    await before.owner.send('POST', '/spaces/class/dags/hotel/invocations', inputs);
    const { nodeStore } = before.cluster;
    const save = nodeStore.save.bind(nodeStore);
    const crashed = Promise.withResolvers<void>();
    const saveAllButDags: typeof save = (entries, removed) => {
      if (!entries.some(({ key }) => key.startsWith('dags/'))) return save(entries, removed);
      Object.assign(nodeStore, { save });
      if (fault === 'a full disk')
        return Promise.reject(new StoreRefusal({ type: 'storage-full', detail: 'No room.' }));
      crashed.resolve();
      return Promise.withResolvers<void>().promise;
    };
    Object.assign(nodeStore, { save: saveAllButDags });
    await Promise.race([before.copy({ from, data: true }), crashed.promise]);
    await using room =
      fault === 'a crash'
        ? await makeTestClass(await startTestCluster({ restarts: before.cluster }))
        : before;
    expect(await room.owner.json('GET', `/spaces/${before.space}`)).toMatchObject({
      functions: 0,
      keys: 0,
    });
    for (const kind of ['functions', 'dags', 'keys'])
      expect((await room.owner.send('GET', `/spaces/${before.space}/${kind}`)).json()).toEqual({
        [kind]: [],
      });
  },
);

test('without a trace, a copy from main takes only the keys that its sources and inputs name', async () => {
  await using room = await makeTestClass();
  const { send } = room.owner;
  await send('PUT', '/functions/visit', { source: VISIT });
  await send('PUT', '/dags/hotel', { nodes: [{ id: 'desk', function: 'visit' }] });
  for (const key of ['room/ann', 'who', 'private'])
    await send('PUT', `/keys/${key}`, { value: 'ann' });
  await send('POST', '/dags/hotel/invocations', {
    references: { desk: { who: 'who' } },
    trace: 'off',
  });
  await send('POST', '/spaces/class/copies', { from: { ...from, space: 'main' }, data: true });
  expect((await send('GET', '/spaces/class/keys')).json().keys).toMatchObject(
    ['guests', 'room/ann', 'visits', 'who'].map((key) => ({ key })),
  );
});

test.each(['a restart', 'the next copy'])(
  'a refused undo is finished by %s, and spares later writes',
  async (trigger) => {
    await using before = await startWithHotel();
    const { nodeStore } = before.cluster;
    const { save } = nodeStore;
    let isFull = false;
    const disk = vi.spyOn(nodeStore, 'save').mockImplementation((entries, removed) => {
      isFull ||= entries.some(({ key }) => key.startsWith('dags/'));
      return isFull
        ? Promise.reject(new StoreRefusal({ type: 'storage-full', detail: 'No room.' }))
        : save(entries, removed);
    });
    expect((await before.copy({ from, data: true })).json().type).toBe('storage-full');
    disk.mockRestore();
    await before.send('PUT', '/keys/ann', { value: 'Ann' });
    await before.send('PUT', '/functions/visit', { source: 'export default () => 1' });
    if (trigger === 'the next copy') await before.copy({ from });
    await using room =
      trigger === 'a restart'
        ? await makeTestClass(await startTestCluster({ restarts: before.cluster }))
        : before;
    const get = (path: string) => room.owner.json('GET', `/spaces/${before.space}/${path}`);
    expect(await get('keys')).toMatchObject({ keys: [{ key: 'ann' }] });
    expect(await get('functions/visit')).toMatchObject({ source: 'export default () => 1' });
  },
);
