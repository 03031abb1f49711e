/**
 * Deploys over HTTP, with real builds and a real load check: what is refused, pruned and rolled back.
 */
import { StoreRefusal } from '@stormglass/runtime';
import { expect, test, vi } from 'vitest';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';
import { makeTestClass } from '../../testkit/test-class.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';

const DEPLOY = { stormglass: 1, deploy: true, onConflict: 'replace', enableTriggers: true };
const code = (name: string, source: string, more = {}) => ({ name, source, project: {}, ...more });
const giving = (name: string, value: number) => code(name, `export default () => ${value}`);
const running = (name: string, callee: object) => ({ name, nodes: [{ id: 'n', ...callee }] });
const at = (name: string, target: object) => ({
  name,
  ...target,
  http: { method: 'GET', path: '/order' },
});

function apiOf({ send }: TestApp) {
  const json = async (...[method, path, body]: Parameters<TestApp['send']>) =>
    (await send(method, `/api/v1/${path}`, body)).json();
  return {
    json,
    deploy: (bundle: object, query = '') =>
      json('POST', `bundles${query}`, { ...DEPLOY, ...bundle }),
    rollBack: (query = '') => json('POST', `bundles/rollback${query}`),
    state: () => json('GET', 'bundle?data=true'),
  };
}

test('a rollback deletes what another function invokes, and warns of it', async () => {
  await using app = await makeTestApp();
  const { deploy, rollBack } = apiOf(app);
  await deploy({ functions: [giving('first', 1)] });
  await deploy({ functions: [giving('first', 1), giving('helper', 1)] });
  const caller = code('caller', 'export default (cloud) => cloud.invoke("helper")');
  await deploy({ functions: [caller], deploy: false });
  expect(await rollBack()).toMatchObject({
    deleted: ['functions/helper'],
    warnings: [{ function: 'caller', detail: expect.stringContaining('helper') }],
  });
});

test('an exclusive project neither takes nor gives', async () => {
  await using app = await makeTestApp();
  const { json, deploy, rollBack, state } = apiOf(app);
  await json('PUT', 'functions/one', { source: 'export default () => 1' });
  const as = (project: string | undefined, timeoutMs: number, more = {}) =>
    deploy({ project, dags: [{ ...running('notify', { function: 'one' }), timeoutMs }], ...more });
  const exclusive = { exclusive: true };
  const refused = { type: 'names-taken', names: ['dags/notify'] };
  await as('shop', 1_000, exclusive);
  const before = await state();
  for (const project of ['blog', undefined])
    expect(await as(project, 2_000)).toMatchObject(refused);
  // Equal content is no way to take the name first, and to change it then.
  expect(await as('blog', 1_000)).not.toHaveProperty('takenOver');
  expect(await as('blog', 2_000)).toMatchObject(refused);
  expect(await state()).toEqual(before);
  expect(await as('blog', 2_000, { takeOver: true })).toMatchObject({ updated: ['dags/notify'] });
  expect(await as('shop', 3_000, exclusive)).toMatchObject(refused);
  // The owner of a name cannot change it under an exclusive project that shares it.
  await as('shop', 2_000, exclusive);
  expect(await as('blog', 4_000)).toMatchObject(refused);
  await as('shop', 5_000, { ...exclusive, takeOver: true });
  expect(await rollBack('?project=shop')).toMatchObject({ updated: ['dags/notify'] });
  expect(await as('blog', 4_000)).toMatchObject({ updated: ['dags/notify'] });
});

test('a project lists its names as they are now, and an exclusive one also those it shares', async () => {
  await using app = await makeTestApp();
  const { json, deploy } = apiOf(app);
  await json('PUT', 'functions/one', { source: 'export default () => 1' });
  expect(await json('GET', 'projects')).toEqual({ projects: [] });
  const [order, notify] = ['order', 'notify'].map((name) => running(name, { function: 'one' }));
  await deploy({ project: 'blog', dags: [notify], functions: [giving('post', 1)] });
  const triggers = [at('buy', { dag: 'order' })];
  await deploy({ project: 'shop', exclusive: true, dags: [order, notify], triggers });
  await json('PATCH', 'dags/order', { name: 'sale' });
  const shop = { name: 'shop', exclusive: true, functions: [], triggers: ['buy'] };
  expect((await json('GET', 'projects')).projects).toEqual([
    { name: 'blog', exclusive: false, functions: ['post'], dags: ['notify'], triggers: [] },
    { ...shop, dags: ['notify', 'sale'] },
  ]);
  for (const path of ['dags/notify', 'functions/post']) await app.send('DELETE', `/api/v1/${path}`);
  expect((await json('GET', 'projects')).projects).toEqual([{ ...shop, dags: ['sale'] }]);
});

test('prune keeps what a function starts', async () => {
  await using app = await makeTestApp();
  const { json, deploy } = apiOf(app);
  const hook = { name: 'hook', source: 'export default (cloud) => cloud.start("worker")' };
  await deploy({
    functions: [hook, { name: 'worker', source: 'export default () => 1' }],
  });
  expect(await deploy({ functions: [hook], prune: true })).toMatchObject({
    type: 'function-in-use',
    detail: expect.stringContaining('cloud.start'),
  });
  expect(await json('GET', 'functions/worker')).toMatchObject({ version: 1 });
});

test(
  'a function that does not load is refused at its place, and nothing is saved',
  { timeout: 180_000 },
  async () => {
    await using app = await makeTestApp();
    const { json, deploy, state } = apiOf(app);
    const throwing = 'const a = 1;\nconst b = missing.b;\nexport default () => b';
    expect(await json('PUT', 'functions/put', { source: throwing })).toMatchObject({ version: 1 });
    await json('PUT', 'secrets/KEY', {
      value: '{"id": "hidden-value"}',
      hosts: [],
      readable: true,
    });
    const before = await state();
    const env = { KEY: { $secret: 'KEY' } };
    const reading = code('a', 'JSON.parse(process.env.KEY);\nexport default () => 1', { env });
    const files = { 'lib.js': 'await 1;\n\nthrow new Error(process.env.KEY)' };
    const late = code('b', 'import "./lib.js"; export default () => 1', { files, env });
    const refusal = await deploy({ functions: [reading, late] });
    expect(refusal).toMatchObject({ status: 400, function: 'b', file: 'lib.js', line: 3 });
    expect(JSON.stringify(refusal)).not.toContain('hidden-value');
    expect(await deploy({ functions: [code('a', throwing)] })).toMatchObject({
      line: 2,
      column: 11,
    });
    expect(await state()).toEqual(before);

    const never = code('never', 'export default () => { throw new Error("called") }');
    const asks = code('asks', 'await fetch("http://localhost/"); export default () => 1');
    expect(await deploy({ functions: [never, asks, code('put', throwing)] })).toEqual({
      created: ['functions/never', 'functions/asks'],
      updated: [],
      unchanged: ['functions/put'],
      partlyLoaded: ['asks'],
      warnings: [{ function: 'put', line: 2, column: 11, detail: 'missing does not exist here.' }],
    });
  },
);

const FIRST = {
  functions: [giving('kept', 1), giving('old', 1)],
  dags: [running('outer', { dag: 'inner' }), running('inner', { function: 'old' })],
  triggers: [
    at('order', { dag: 'outer' }),
    { name: 'night', function: 'kept', schedule: { cron: '@daily' } },
  ],
  data: [{ key: 'stays', value: 1 }],
};
const SECOND = {
  functions: [giving('kept', 2), giving('new', 2)],
  triggers: [at('renamed', { function: 'new' }), FIRST.triggers[1]],
  prune: true,
};
const GONE = ['functions/old', 'dags/inner', 'dags/outer', 'triggers/order'];

test('a prune deletes what the bundle lacks, and a rollback after a restart brings it back', async () => {
  await using app = await makeTestApp();
  const first = apiOf(app);
  await first.deploy(FIRST);
  await first.json('POST', 'api-keys', { name: 'shop', triggers: ['order'], functions: ['old'] });
  const before = await first.state();
  const { triggers, data } = FIRST;
  expect(
    await first.deploy({ functions: [giving('kept', 1)], triggers: [triggers[1]] }),
  ).toMatchObject({ stale: GONE });
  expect(
    await first.deploy({ ...FIRST, functions: [giving('kept', 1)], prune: true }),
  ).toMatchObject({
    type: 'function-in-use',
    dag: 'inner',
  });
  expect(await first.deploy(SECOND)).toMatchObject({ updated: ['functions/kept'], deleted: GONE });
  expect(await first.state()).toMatchObject({ dags: [], data, functions: [{}, { name: 'new' }] });
  expect(await first.deploy(SECOND)).toMatchObject({ created: [], updated: [] });

  await using again = await makeTestApp({
    cluster: await startTestCluster({ restarts: app.cluster }),
  });
  const { json, rollBack, state } = apiOf(again);
  await json('PUT', 'dags/mine', running('mine', { function: 'new' }));
  expect(await rollBack()).toMatchObject({ type: 'function-in-use', dag: 'mine' });
  await again.send('DELETE', '/api/v1/dags/mine');
  const planned = await rollBack('?dryRun=true');
  expect(planned).toMatchObject({ deleted: ['functions/new', 'triggers/renamed'] });
  expect(await rollBack()).toEqual(planned);
  expect(await state()).toEqual(before);
  expect(await json('POST', 'dags/outer/invocations', {})).toMatchObject({ result: 1 });
  expect(Object.values(await json('GET', 'api-keys'))).toMatchObject([
    [{ triggers: ['order'], functions: ['old'] }],
  ]);
  expect(await rollBack()).toMatchObject({ type: 'version-not-found' });
});

test('a prune and a rollback keep to their project', async () => {
  await using app = await makeTestApp();
  const { json, deploy, rollBack } = apiOf(app);
  const nodes = [{ id: 'n', wait: {} }];
  const as = (
    project: string | undefined,
    values: Record<string, number>,
    prune = false,
    takeOver = false,
  ) =>
    deploy({
      project,
      prune,
      takeOver,
      dags: Object.entries(values).map(([name, n]) => ({ name, nodes, timeoutMs: n })),
    });
  const valueOf = async (name: string) => (await json('GET', `dags/${name}`)).timeoutMs;
  await as(undefined, { cart: 1, pay: 1 });
  await as(undefined, { cart: 2, pay: 1 });
  // The first deploy under a name changes nothing, and still takes its functions.
  expect(await as('shop', { cart: 2, pay: 1 })).toMatchObject({ updated: [] });
  await json('PATCH', 'dags/pay', { name: 'charge' });
  await json('PUT', 'dags/loose', { nodes });
  expect(await as('blog', { post: 1, old: 1 })).not.toHaveProperty('stale');
  expect(await rollBack('?project=blog')).toMatchObject({ type: 'version-not-found' });
  expect(await as('blog', { post: 2 }, true)).toMatchObject({
    deleted: ['dags/old'],
  });
  expect(await as(undefined, { cart: 2 }, true)).not.toHaveProperty('deleted');
  expect(await rollBack('?project=')).toMatchObject({ type: 'version-not-found' });
  expect(await rollBack('?project=shop')).toMatchObject({ updated: ['dags/cart'] });
  expect([await valueOf('cart'), await valueOf('post')]).toEqual([1, 2]);

  await as('shop', { cart: 3, charge: 3 });
  expect(await as('blog', { post: 2, cart: 4 })).toMatchObject({ type: 'names-taken' });
  expect(await as('blog', { post: 2, cart: 4 }, false, true)).toMatchObject({
    takenOver: [{ name: 'dags/cart', project: 'shop' }],
  });
  expect(await rollBack('?project=shop')).toMatchObject({
    updated: ['dags/charge'],
    kept: ['dags/cart'],
  });
  expect(await rollBack()).toMatchObject({ project: 'blog', updated: ['dags/cart'] });
  expect(await rollBack()).toMatchObject({ created: ['dags/old'] });
  expect(await as('shop', {})).toMatchObject({
    stale: ['dags/cart', 'dags/charge'],
  });
});

test('a rollback does not count the runs whose code it brings back', async () => {
  await using app = await makeTestApp();
  const { json, deploy, rollBack } = apiOf(app);
  const nodes = [
    { id: 'ok', wait: {} },
    { id: 'after', function: 'after' },
  ];
  const dags = [{ name: 'order', nodes, edges: [{ from: 'ok', to: 'after' }] }];
  const start = async () => {
    await json('POST', 'dags/order/invocations', {});
    await app.settled();
  };
  await deploy({ functions: [giving('after', 1)], dags });
  await start();
  await start();
  expect(await deploy({ functions: [giving('after', 2)] })).toMatchObject({
    waitingRuns: [{ suspended: 2 }],
  });
  await start();
  expect(await rollBack()).toMatchObject({ waitingRuns: [{ name: 'dags/order', suspended: 1 }] });
});

test('a prune spares what a function invokes, and a deploy counts the runs that wait', async () => {
  await using app = await makeTestApp();
  const { json, deploy, rollBack } = apiOf(app);
  const helper = (value: number) => giving('helper', value);
  const after = code('after', `export default (cloud) => cloud.invoke('helper')`);
  const remind = (parameters: string) => code('remind', `export default (${parameters}) => 1`);
  const later = code(
    'later',
    `export default (cloud, values) => cloud.start('remind', values, { at: new Date(Date.now() + 1e9).toISOString() })`,
  );
  const nodes = [
    { id: 'ok', wait: {} },
    { id: 'after', function: 'after' },
  ];
  const dags = [{ name: 'order', nodes, edges: [{ from: 'ok', to: 'after' }] }];
  await deploy({
    functions: [helper(1), after, remind('who, note = ""'), later],
    dags,
  });
  await json('POST', 'dags/order/invocations', {});
  for (const values of [{ who: 1 }, { who: 1, note: 1 }, { who: 'long'.repeat(1_000) }])
    await json('POST', 'functions/later/invocations', { arguments: { values } });
  await app.settled();
  expect(await json('GET', 'invocations?status=suspended')).toMatchObject({
    invocations: [{}, {}, {}, {}],
  });
  expect(await deploy({ functions: [after, later], dags, prune: true })).toMatchObject({
    type: 'function-in-use',
    function: 'helper',
  });
  expect(await deploy({ dags: [running('new', { function: 'helper' })] })).not.toHaveProperty(
    'waitingRuns',
  );
  const order = { name: 'dags/order', suspended: 1, starts: 0, unfitStarts: 0 };
  const starts = { name: 'functions/remind', suspended: 0 };
  expect(await deploy({ functions: [helper(2), remind('who')] })).toMatchObject({
    waitingRuns: [order, { ...starts, starts: 2, unfitStarts: 1 }],
  });
  // The run has fixed no version of a function that it invokes by name.
  expect(await rollBack()).toMatchObject({ waitingRuns: [order, { ...starts, starts: 3 }] });
  expect(await deploy({ prune: true })).toMatchObject({
    waitingRuns: [order, { ...starts, starts: 0, unfitStarts: 3 }],
  });
});

test.each([
  ['a full disk', 'functions/old'],
  ['a full disk', 'deploy/0000000002'],
  ['a crash', 'deploy/0000000002'],
])('a prune that %s ends at %s is undone', async (fault, step) => {
  await using app = await makeTestApp();
  await apiOf(app).deploy(FIRST);
  const before = await apiOf(app).state();
  const store = step.startsWith('deploy') ? app.cluster.ownStore : app.cluster.nodeStore;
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
  const pruning = {
    functions: [FIRST.functions[0]],
    triggers: [at('renamed', { function: 'kept' })],
    prune: true,
  };
  const answer = await Promise.race([apiOf(app).deploy(pruning), crashed.promise]);
  expect(answer?.type).toBe(fault === 'a crash' ? undefined : 'storage-full');
  await using after =
    fault === 'a crash'
      ? await makeTestApp({ cluster: await startTestCluster({ restarts: app.cluster }) })
      : app;
  expect(await apiOf(after).state()).toEqual(before);
  expect(await apiOf(after).rollBack()).toMatchObject({ type: 'version-not-found' });
});

test('a space names the settings that it lowers, and takes the same deploy as unchanged', async () => {
  await using room = await makeTestClass();
  const deploy = () =>
    room.owner.json('POST', '/spaces/class/bundles', {
      ...DEPLOY,
      functions: [{ ...giving('f', 1), timeoutMs: 60_000, memoryMb: 128 }],
      dags: [running('d', { function: 'f', timeoutMs: 5_000 })],
    });
  await deploy();
  expect(await room.owner.json('POST', '/spaces/class/bundles/rollback')).toMatchObject({
    type: 'version-not-found',
  });
  expect(await deploy()).toMatchObject({
    updated: [],
    lowered: [
      { name: 'functions/f', setting: 'timeoutMs', from: 60_000, to: 2_000 },
      { name: 'functions/f', setting: 'memoryMb', from: 128, to: 32 },
      { name: 'dags/d', from: 5_000, to: 2_000 },
    ],
  });
});
