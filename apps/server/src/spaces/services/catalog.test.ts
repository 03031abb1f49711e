// Versions and renames, through the routes.
import { expect, test, vi } from 'vitest';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';

const get = async ({ send }: TestApp, path: string) =>
  (await send('GET', `/api/v1/${path}`)).json();
const rename = ({ send }: TestApp, path: string, name: string) =>
  send('PATCH', `/api/v1/${path}`, { name });

test('every version is listed in pages, and a PUT of an old one restores it', async () => {
  await using server = await makeTestApp();
  for (const n of [1, 2, 3])
    await server.send('PUT', '/api/v1/functions/f', { source: `export default () => ${n}` });
  const first = await get(server, 'functions/f/versions?limit=2');
  expect(first.versions).toMatchObject([
    { version: 3, savedAt: expect.any(String) },
    { version: 2 },
  ]);
  expect((await get(server, `functions/f/versions?cursor=${first.cursor}`)).versions).toMatchObject(
    [{ version: 1 }],
  );
  await server.send('PUT', '/api/v1/functions/f', await get(server, 'functions/f/versions/1'));
  expect(await get(server, 'functions/f')).toMatchObject({
    version: 4,
    source: 'export default () => 1',
  });
  expect((await get(server, 'functions/f/versions/9')).type).toBe('version-not-found');
});

test('an old name leads to the renamed one until it is taken, and never deletes it', async () => {
  await using server = await makeTestApp();
  await server.registerComposition();
  const dag = await get(server, 'dags/composition');
  expect((await rename(server, 'dags/composition', 'chain')).json()).toEqual({
    ...dag,
    name: 'chain',
  });
  const ran = await server.send('POST', '/api/v1/dags/composition/invocations', {
    arguments: { inc: { x: 1 } },
  });
  expect(ran.json().result).toBe(4);
  expect((await server.send('DELETE', '/api/v1/dags/composition')).statusCode).toBe(404);
  expect((await server.send('PUT', '/api/v1/dags/composition', dag)).statusCode).toBe(201);
  expect((await rename(server, 'dags/chain', 'composition')).json().type).toBe('name-taken');
  expect((await rename(server, 'dags/chain', 'two words')).json().type).toBe('invalid-name');
  await server.send('DELETE', '/api/v1/dags/composition');
  expect((await get(server, 'dags/composition')).type).toBe('dag-not-found');
});

test('a version from before one of its functions was renamed can be restored', async () => {
  await using server = await makeTestApp();
  await server.registerComposition();
  await rename(server, 'functions/square', 'power');
  const restored = await server.send(
    'PUT',
    '/api/v1/dags/composition',
    await get(server, 'dags/composition/versions/1'),
  );
  expect(restored.json()).toMatchObject({ version: 3, nodes: [{}, { function: 'power' }] });
  await server.send('PUT', '/api/v1/functions/square', { source: 'export default (x) => 0' });
  expect((await get(server, 'dags/composition/versions/1')).nodes[1].function).toBe('power');
});

test.each(['put-function', 'put-dag', 'delete-function'] as const)(
  'a rename that ended at %s is finished by the next start',
  async (step) => {
    const cluster = await startTestCluster();
    await using first = await makeTestApp({ cluster });
    await first.registerComposition();
    const register = cluster.gateway.register.bind(cluster.gateway);
    vi.spyOn(cluster.gateway, 'register').mockImplementation((change) =>
      change.type === step ? Promise.reject(new Error('killed')) : register(change),
    );
    await using dying = await makeTestApp({ cluster });
    expect((await rename(dying, 'functions/square', 'power')).statusCode).toBe(500);
    await using server = await makeTestApp({
      cluster: await startTestCluster({ restarts: cluster }),
    });
    expect((await get(server, 'functions')).functions).toMatchObject([
      { name: 'increment' },
      { name: 'power' },
    ]);
    expect((await get(server, 'functions/square')).name).toBe('power');
    expect(await get(server, 'dags/composition')).toMatchObject({
      version: 2,
      nodes: [{}, { function: 'power' }],
    });
  },
);

const chain = (id: string) => ({ nodes: [{ id, function: 'one' }] });
const putOne = ({ send }: TestApp, value = 1) =>
  send('PUT', '/api/v1/functions/one', { source: `export default () => ${value}` });
const run = async ({ send }: TestApp, path: string) =>
  `invocations/${(await send('POST', `/api/v1/${path}/invocations`, {})).json().invocation}`;

test('saving the same again is a new version that no run is behind, and the list folds it', async () => {
  await using server = await makeTestApp();
  const deploy = async (id: string, value = 1) => {
    await putOne(server, value);
    return (await server.send('PUT', '/api/v1/dags/d', chain(id))).json().version;
  };
  await deploy('a');
  const first = await run(server, 'dags/d');
  const behind = async (path: string) => [
    (await get(server, path)).behind,
    (await get(server, `${path}/program`)).functions[0].current.behind,
  ];
  expect([await deploy('a'), await deploy('a')]).toEqual([2, 3]);
  expect(await behind(first)).toEqual([0, 0]);
  for (const id of ['b', 'b']) await deploy(id);
  const second = await run(server, 'dags/d');
  for (const id of ['b', 'a']) await deploy(id, 2);
  expect([await behind(second), await behind(first)]).toEqual([
    [1, 1],
    [2, 1],
  ]);
  const page = await get(server, 'dags/d/versions?limit=2');
  const rest = await get(server, `dags/d/versions?cursor=${page.cursor}`);
  expect(
    [...page.versions, ...rest.versions].map(({ version, firstVersion }) => [
      version,
      firstVersion,
    ]),
  ).toEqual([
    [7, undefined],
    [6, 4],
    [3, 1],
  ]);
  expect((await get(server, 'dags/d/versions/2')).version).toBe(2);
});

test('what was deleted is listed after a restart, and comes back with its versions', async () => {
  const cluster = await startTestCluster();
  await using first = await makeTestApp({ cluster });
  for (const value of [1, 2]) await putOne(first, value);
  for (const id of ['a', 'b']) await first.send('PUT', '/api/v1/dags/old', chain(id));
  await rename(first, 'dags/old', 'd');
  for (const path of ['dags/d', 'functions/one']) await first.send('DELETE', `/api/v1/${path}`);
  await using server = await makeTestApp({
    cluster: await startTestCluster({ restarts: cluster }),
  });
  expect((await get(server, 'deleted')).deleted).toMatchObject([
    { kind: 'dag', name: 'd', version: 2 },
    { kind: 'function', name: 'one', version: 2 },
  ]);
  expect((await get(server, 'dags/old/versions')).versions).toHaveLength(2);
  for (const path of ['functions/one', 'dags/d']) {
    expect(await get(server, `${path}/versions`)).toMatchObject({
      deleted: true,
      versions: [{ version: 2 }, { version: 1 }],
    });
    const put = await server.send(
      'PUT',
      `/api/v1/${path}`,
      await get(server, `${path}/versions/1`),
    );
    expect([put.statusCode, put.json().version]).toEqual([201, 3]);
    const { deleted, versions } = await get(server, `${path}/versions`);
    expect([deleted, versions.length]).toEqual([undefined, 3]);
  }
  expect((await get(server, await run(server, 'dags/d'))).result).toBe(1);
  expect((await get(server, 'deleted')).deleted).toEqual([]);
  expect((await get(server, 'dags/never/versions')).type).toBe('dag-not-found');
});

test('a new DAG under the name of a deleted one has its own versions, and hides none', async () => {
  await using server = await makeTestApp();
  await putOne(server);
  await server.send('PUT', '/api/v1/dags/d', chain('lost'));
  expect((await get(server, 'deleted')).deleted).toEqual([]);
  await server.send('DELETE', '/api/v1/dags/d');
  await server.send('PUT', '/api/v1/dags/d', { ...chain('new'), etag: '1-other' });
  expect((await get(server, 'dags/d/versions')).versions).toHaveLength(1);
  const [{ id }] = (await get(server, 'deleted')).deleted;
  expect(await get(server, `dags/d/versions/1?deleted=${id}`)).toMatchObject(chain('lost'));
});
