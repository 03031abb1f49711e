// The routes while every message to a role of the server takes a turn and is copied, as between machines.
import { expect, test, vi } from 'vitest';
import { makeTestClass } from '../../testkit/test-class.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';

const ONE = { source: 'export default () => 1', timeoutMs: 60_000 };

test('[GATE1] definitions, usage and status reach the routes by messages, even after a restart', async () => {
  await using before = await makeTestClass(await startTestCluster({ isDistant: true, workers: 0 }));
  await before.owner.send('PUT', '/spaces/class/functions/one', ONE);
  await before.owner.send('PUT', '/spaces/class/keys/k', { value: 12 });
  const path = '/spaces/class/functions/one/invocations';
  const { invocation } = await before.owner.json('POST', path, {}, { prefer: 'respond-async' });

  const cluster = await startTestCluster({ isDistant: true, restarts: before.cluster });
  await using room = await makeTestClass(cluster);
  const get = (of: string) => room.owner.json('GET', of);
  expect(await get(`/spaces/class/invocations/${String(invocation)}?wait=20000`)).toMatchObject({
    result: 1,
  });
  expect(await get('/spaces')).toMatchObject([
    { space: 'main', functions: 0, keys: 0 },
    { space: 'class', functions: 1, keys: 1, bytes: 3 },
  ]);
  expect(await get('/spaces/class/cluster')).toMatchObject({
    storage: [{ id: 's1', keys: 1, bytes: 3 }],
    schedulers: [{ running: 0, completed: 1 }],
  });
  expect(await get('/class/export')).toMatchObject({
    spaces: [{ space: 'class', functions: [{ name: 'one', timeoutMs: 2_000 }] }],
  });
});

test('of two requests that create one space, the refused one is told how much it holds', async () => {
  await using room = await makeTestClass(await startTestCluster({ isDistant: true, workers: 0 }));
  const create = () => room.owner.send('PUT', '/spaces/team', {}, { 'if-none-match': '*' });
  const [first, second] = await Promise.all([create(), create()]);
  expect([first.statusCode, second.statusCode]).toEqual([201, 412]);
  expect(second.json()).toMatchObject({ current: { space: 'team', keys: 0 } });
});

test('a space that was shared while storage was asked for its keys stays when its holder leaves', async () => {
  await using room = await makeTestClass(await startTestCluster({ isDistant: true, workers: 0 }));
  const { owner, cluster } = room;
  const [ann, ben] = [await room.join('edit'), await room.join('edit')];
  const path = `/spaces/${ann.space}`;
  await ann.send('GET', `${path}/keys`);
  const usageOfAll = cluster.client.usageOfAll.bind(cluster.client);
  vi.spyOn(cluster.client, 'usageOfAll').mockImplementationOnce(async (spaces) => {
    await owner.send('PUT', path, { people: [ben.person] });
    return usageOfAll(spaces);
  });
  await owner.send('DELETE', `/people/${ann.person}`);
  expect(await ben.json('GET', path)).toMatchObject({ people: [ben.person] });
});
