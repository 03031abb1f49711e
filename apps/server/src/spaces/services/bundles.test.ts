/**
 * Bundles, over HTTP.
 */
import { StoreRefusal } from '@stormglass/runtime';
import { expect, test, vi } from 'vitest';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';
import { ALL, chain, code, daily, KEYS, OLD } from '../../testkit/test-bundle.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';

/** Neither the new `second` nor the new DAG fits the other's old version. */
const NEW = {
  functions: [code('first', '() => 1'), code('second', '(y) => y * 10'), code('third', '() => 3')],
  dags: [chain('y')],
  triggers: [{ ...daily, consistency: 'causal' }],
  data: [
    { key: 'a/counter', kind: 'counter', value: 7 },
    { key: 'new', value: 1 },
    { key: 'null', kind: 'set', value: [2, 1, 1] },
    { key: 'set', value: 'a register now' },
  ],
};

function apiOf({ send }: TestApp) {
  return {
    post: async (bundle: object, query = '') =>
      (await send('POST', `/api/v1/bundles${query}`, { stormglass: 1, ...bundle })).json(),
    get: async (path: string) => (await send('GET', `/api/v1/${path}`)).json(),
    text: async () => (await send('GET', '/api/v1/bundle?data=true')).body,
    run: async (dag = 'chain') =>
      (await send('POST', `/api/v1/dags/${dag}/invocations`, {})).json(),
  };
}

async function startWithOld() {
  const app = await makeTestApp();
  const api = apiOf(app);
  expect(await api.post(OLD)).toMatchObject({ created: ALL, keys: { written: KEYS.length } });
  return { ...app, ...api };
}

test('a space comes out as it went in, and a second import makes no version', async () => {
  await using space = await startWithOld();
  await using empty = await makeTestApp();
  const text = await space.text();
  expect(JSON.parse(text)).toMatchObject({ ...OLD, triggers: [{ enabled: false }], secrets: [] });
  await apiOf(empty).post(JSON.parse(text));
  expect(await apiOf(empty).text()).toBe(text);
  expect((await apiOf(empty).run()).result).toBe(2);
  for (const again of [OLD, JSON.parse(text), { ...OLD, triggers: [{ ...daily, enabled: true }] }])
    expect(await space.post(again)).toEqual({ created: [], updated: [], unchanged: ALL });
  expect((await space.get('functions/second')).version).toBe(1);
});

test("a DAG's bundle has its functions, their secrets and its last arguments", async () => {
  await using space = await startWithOld();
  const first = code('first', `(n, cloud) => cloud.secret('PAY') && n`);
  await space.post({ functions: [first, code('other', '() => 0')], onConflict: 'replace' });
  await space.send('POST', '/api/v1/dags/chain/invocations', { arguments: { a: { n: 4 } } });
  const bundle = await space.get('dags/chain/bundle');
  expect(bundle).toMatchObject({
    dag: chain('x'),
    functions: [first, { name: 'second' }],
    arguments: { a: { n: 4 } },
    secrets: ['PAY'],
  });
  expect(await space.post(bundle)).toMatchObject({ updated: [], missingSecrets: ['PAY'] });
  expect((await space.get('dags/none/bundle')).type).toBe('dag-not-found');
});

test('a bundle has what its sources invoke, and the list names what code invokes', async () => {
  await using space = await startWithOld();
  const first = code('first', `(cloud) => cloud.invoke("helper") // cloud.invoke('noted')`);
  const helper = code('helper', '(cloud, n) => n && cloud.invoke(`twin`)');
  const twin = code('twin', `(cloud) => cloud.invoke('helper')`);
  const functions = [first, helper, code('noted', '() => 0'), code('other', '() => 0'), twin];
  await space.post({ functions, onConflict: 'replace' });
  const names = (await space.get('dags/chain/bundle')).functions.map(({ name }) => name);
  expect(names).toEqual(['first', 'helper', 'noted', 'second', 'twin']);
  expect((await space.get('functions')).functions).toContainEqual(
    expect.objectContaining({ name: 'first', invokes: ['helper'] }),
  );
  expect((await space.send('DELETE', '/api/v1/functions/helper')).statusCode).toBe(204);
});

test('other content is refused without a choice, and a dry run changes nothing', async () => {
  await using space = await startWithOld();
  const before = await space.text();
  expect(await space.post(NEW)).toMatchObject({ status: 409, names: ALL.slice(1) });
  const preview = await space.post({ ...NEW, onConflict: 'replace' }, '?dryRun=true');
  expect(await space.text()).toBe(before);
  expect(await space.post({ ...NEW, onConflict: 'replace' })).toEqual(preview);
  expect(preview).toEqual({
    created: ['functions/third'],
    updated: ALL.slice(1),
    unchanged: ['functions/first'],
    keys: { written: 4, replaced: 3, kept: 0 },
    settingChanges: [{ name: 'triggers/daily', setting: 'consistency', to: 'causal' }],
  });
  expect((await space.run()).result).toBe(10);
  expect(await space.get('keys/a/counter')).toMatchObject({ kind: 'counter', value: 7 });
  expect(await space.get('keys/null')).toMatchObject({ kind: 'set', value: [1, 2] });
  expect(await space.get('keys/set')).toMatchObject({ kind: 'register' });
});

test('keep and copy overwrite nothing', async () => {
  await using space = await startWithOld();
  expect(await space.post({ ...NEW, onConflict: 'keep' })).toMatchObject({
    created: ['functions/third'],
    kept: ALL.slice(1),
    keys: { written: 1, kept: 3 },
  });
  expect(await space.post({ ...NEW, onConflict: 'copy' })).toMatchObject({
    created: ['functions/second-2', 'dags/chain-2', 'triggers/daily-2'],
    updated: [],
  });
  expect([(await space.run()).result, (await space.run('chain-2')).result]).toEqual([2, 10]);
  expect(await space.get('triggers/daily-2')).toMatchObject({ dag: 'chain-2', enabled: false });
  expect((await space.get('keys/a/counter')).value).toBe(-2.5);
});

test('a layout and the state of a trigger stay unless the bundle has its own', async () => {
  await using space = await startWithOld();
  const layout = { a: { x: 1, y: 2 } };
  await space.send('PUT', '/api/v1/dags/chain', { ...chain('x'), layout });
  const deploy = { onConflict: 'replace', enableTriggers: true };
  expect((await space.post({ ...OLD, ...deploy })).unchanged).toEqual(ALL);
  const triggers = [
    ...NEW.triggers,
    { ...daily, name: 'on' },
    { ...daily, name: 'off', enabled: false },
  ];
  await space.post({ ...NEW, triggers, ...deploy });
  expect((await space.get('dags/chain')).layout).toEqual(layout);
  expect((await space.get('triggers')).triggers).toMatchObject([
    { name: 'daily', enabled: false },
    { name: 'off', enabled: false },
    { name: 'on', enabled: true },
  ]);
});

test('a problem names its part, and changes nothing', async () => {
  await using space = await startWithOld();
  const before = await space.text();
  const invalid = 'invalid-request';
  for (const [part, problem] of [
    [{ functions: [code('bad', '\n(x) =>')] }, { type: 'syntax-error', function: 'bad', line: 2 }],
    [{ functions: [code('a b', '() => 1')] }, { type: 'invalid-name', function: 'a b' }],
    [{ functions: [{ ...NEW.functions[1], memoryMb: 1 }] }, { type: invalid, function: 'second' }],
    [{ dag: chain('y') }, { type: invalid, dag: 'chain' }],
    [{ dags: [chain('x')] }, { type: 'unknown-parameter', dag: 'chain' }],
    [{ dags: [{ name: 'none', nodes: [] }] }, { type: 'dag-empty', dag: 'none' }],
    [{ triggers: [{ ...daily, dag: 'none' }] }, { type: 'unknown-dag', trigger: 'daily' }],
    [{ data: [{ key: 'k', kind: 'set', value: 1 }] }, { type: invalid, key: 'k' }],
    [{ data: [NEW.data[0], NEW.data[0]] }, { type: invalid, key: 'a/counter' }],
    [{ stormglass: 3 }, { type: invalid }],
  ] as const)
    expect(await space.post({ ...NEW, onConflict: 'replace', ...part })).toMatchObject(problem);
  expect(await space.text()).toBe(before);
  expect(await space.post({ functions: NEW.functions, onConflict: 'replace' })).toMatchObject({
    breaks: ['chain'],
  });
});

test('no run meets the new function with the old DAG', async () => {
  await using space = await startWithOld();
  const { nodeStore } = space.cluster;
  const save = nodeStore.save.bind(nodeStore);
  let between: unknown;
  vi.spyOn(nodeStore, 'save').mockImplementation(async (entries, removed) => {
    if (entries.some(({ key }) => key.startsWith('dags/'))) between ??= await space.run();
    return save(entries, removed);
  });
  await space.post({ ...NEW, onConflict: 'replace' });
  expect([between, await space.run()]).toMatchObject([{ result: 2 }, { result: 10 }]);
});

const STEPS = ['user/new', 'functions/third', 'dags/chain', 'table/triggers/daily'];

test.each(['a full disk', 'a crash'].flatMap((fault) => STEPS.map((step) => [fault, step])))(
  'an import that %s ends at %s is undone',
  async (fault, step) => {
    await using space = await startWithOld();
    const before = await space.text();
    const store = step.startsWith('table') ? space.cluster.ownStore : space.cluster.nodeStore;
    const save = store.save.bind(store);
    const crashed = Promise.withResolvers<void>();
    const disk = vi.spyOn(store, 'save').mockImplementation((entries, removed) => {
      if (!entries.some(({ key }) => key.endsWith(step))) return save(entries, removed);
      disk.mockRestore();
      if (fault === 'a full disk')
        return Promise.reject(new StoreRefusal({ type: 'storage-full', detail: 'No room.' }));
      crashed.resolve();
      return Promise.withResolvers<void>().promise;
    });
    const answer = await Promise.race([
      space.post({ ...NEW, onConflict: 'replace' }),
      crashed.promise,
    ]);
    expect(answer?.type).toBe(fault === 'a crash' ? undefined : 'storage-full');
    await using after =
      fault === 'a crash'
        ? await makeTestApp({ cluster: await startTestCluster({ restarts: space.cluster }) })
        : space;
    expect(await apiOf(after).text()).toBe(before);
  },
);

test('a crash after the last step leaves the whole import', async () => {
  await using space = await startWithOld();
  const crashed = Promise.withResolvers<void>();
  vi.spyOn(space.cluster.ownStore, 'remove').mockImplementationOnce(() => {
    crashed.resolve();
    return Promise.withResolvers<void>().promise;
  });
  await Promise.race([space.post({ ...NEW, onConflict: 'replace' }), crashed.promise]);
  const whole = await space.text();
  await using after = await makeTestApp({
    cluster: await startTestCluster({ restarts: space.cluster }),
  });
  expect([await apiOf(after).text(), (await apiOf(after).run()).result]).toEqual([whole, 10]);
});

test('a key’s expiry may have an offset without a colon, but needs an offset', async () => {
  await using app = await makeTestApp();
  const api = apiOf(app);
  const post = (expiresAt: string) => api.post({ data: [{ key: 'link', value: 1, expiresAt }] });
  expect(await post('2999-01-01T05:30:00+0530')).toMatchObject({ keys: { written: 1 } });
  expect(await api.get('keys/link')).toMatchObject({ expiresAt: '2999-01-01T00:00:00.000Z' });
  for (const wrong of ['2999-01-01T05:30:00', '2999-02-30T00:00:00+0000', '2999-01-01'])
    expect(await post(wrong)).toMatchObject({ detail: expect.stringContaining('with an offset') });
});
