// The cluster as its controller reports and steers it. Two test clusters stand for two machines.
import { clusterStatus } from '@stormglass/contract';
import { type Machines, type Peers, PeerUnreachable } from '@stormglass/control';
import type { PeerHandler } from '@stormglass/node';
import type { ClusterView, MachineView } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { testCalls } from '../../testkit/test-calls.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';
import { serveMachineCalls, serveWhileStarting } from './machine-calls.ts';
import { emitMachineChanges } from './machine-events.ts';

const member = (id: string, more: Partial<MachineView> = {}): MachineView => ({
  ...{ id, incarnation: 1, address: `${id}:4700`, state: 'ready', release: '1.0.0' },
  ...{ running: 0, busy: 0, ...more },
});

const viewOf = (
  epoch: number,
  machines: MachineView[],
  holders: Record<string, [string, number]>,
): ClusterView => ({
  ...{ epoch, generation: 1, originMs: 0, protocol: 19, machines },
  holders: new Map(
    Object.entries(holders).map(([store, [machine, term]]) => [store, { machine, term }]),
  ),
});

function makeMembership(first: ClusterView) {
  let view = first;
  const listeners: Parameters<Machines['onChange']>[0][] = [];
  const handlers = new Map<string, PeerHandler>();
  const links = new Map<string, 'broken' | 'hanging'>();
  const ended: string[] = [];
  const peersOf = (self: string): Pick<Peers, 'call' | 'serve' | 'notify'> => ({
    notify: () => false,
    call: async (to, topic, body) => {
      if (links.get(to) === 'broken') throw new PeerUnreachable();
      if (links.get(to) === 'hanging') await Promise.withResolvers().promise;
      return structuredClone(await handlers.get(`${to} ${topic}`)!(body, self));
    },
    serve: (topic, handler) => {
      handlers.set(`${self} ${topic}`, handler);
      return () => undefined;
    },
  });
  const machinesOf = (self: string) =>
    ({
      self,
      view: () => view,
      onChange: (listener) => {
        listeners.push(listener);
        return () => undefined;
      },
      isLinked: (id) => links.get(id) !== 'broken',
      isQuiet: () => false,
      peers: peersOf(self),
      calls: testCalls(self, peersOf(self)),
      engine: () => ({ kind: 'postgres', version: '15', standbys: 1, saveMs: 2 }),
      stop: () => void ended.push(`stop ${self}`),
      kill: () => void ended.push(`kill ${self}`),
    }) as Machines;
  const change = (next: ClusterView): void => {
    const before = view;
    view = next;
    for (const listener of listeners) listener(next, before);
  };
  return { machinesOf, change, links, ended };
}

const BOTH = [member('m1'), member('m2')];

/** The routes run on m1, which has the worker w1. m2 has w17, and holds the only storage node. */
async function startTwo() {
  const membership = makeMembership(viewOf(1, BOTH, { controller: ['m1', 1], s1: ['m2', 3] }));
  const [first, second] = [await startTestCluster(), await startTestCluster({ firstWorker: 17 })];
  const [m1, m2] = [first, second].map((cluster, at) => ({
    ...cluster,
    machines: membership.machinesOf(`m${at + 1}`),
  }));
  for (const machine of [m1!, m2!]) serveMachineCalls(machine);
  await m2!.gateway.put('k', '1');
  // Only the routes on the cluster are to know of m2.
  const cluster = { ...first };
  const server = await makeTestApp({ cluster });
  Object.assign(cluster, m1);
  const send = async (...[method, path]: Parameters<typeof server.send>) =>
    (await server.send(method, `/api/v1${path}`)).json();
  const status = async () => clusterStatus.parse(await send('GET', '/cluster'));
  return {
    ...membership,
    m1: m1!,
    m2: m2!,
    send,
    status,
    [Symbol.asyncDispose]: () => server.app.close(),
  };
}

test('the status has the workers, schedulers, storage nodes and conditions of all machines', async () => {
  await using two = await startTwo();
  for (const { conditions } of [two.m1, two.m2])
    conditions.set('engine-not-replicated', 'Add one.');
  two.m2.conditions.set('worker-start-failed', 'No memory.');
  expect(await two.status()).toMatchObject({
    machines: [
      { id: 'm1', isController: true },
      { id: 'm2', isController: false, address: 'm2:4700' },
    ],
    engine: { kind: 'postgres' },
    workers: [
      { id: 'w1', machine: 'm1' },
      { id: 'w17', machine: 'm2' },
    ],
    schedulers: [{ machine: 'm1' }, { machine: 'm2' }],
    storage: [{ id: 's1', machine: 'm2', term: 3, keys: 1 }],
    conditions: [{ detail: 'Add one.' }, { detail: 'm2: No memory.' }],
  });

  two.m2.conditions.set('storage-backlog', 'Write less.');
  expect((await two.status()).conditions).toContainEqual({
    type: 'storage-backlog',
    detail: 'm2: Write less.',
  });
});

test.each(['broken', 'hanging'] as const)(
  'the status does without a machine whose link is %s',
  async (link) => {
    await using two = await startTwo();
    await two.status();
    two.links.set('m2', link);
    const { machines, workers, storage } = await two.status();
    expect(machines?.map(({ isSilent }) => isSilent)).toEqual([undefined, true]);
    expect(workers.map(({ id }) => id)).toEqual(['w1']);
    expect(storage).toMatchObject([{ machine: 'm2', keys: 1 }]);
    two.change(viewOf(2, [member('m1')], { controller: ['m1', 1] }));
    expect((await two.status()).storage[0]).not.toHaveProperty('machine');
  },
);

test('a member that has no workers to report yet is joining, not silent', async () => {
  await using two = await startTwo();
  serveWhileStarting(two.machinesOf('m2').calls);
  const [, starting] = (await two.status()).machines!;
  expect([starting?.state, starting?.isSilent]).toEqual(['joining', undefined]);
});

test('a new member that is too busy to answer is joining, unless its link is down', async () => {
  await using two = await startTwo();
  const second = async () => (await two.status()).machines![1];
  two.links.set('m2', 'broken');
  expect(await second()).toMatchObject({ state: 'ready', isSilent: true });
  two.links.set('m2', 'hanging');
  const starting = await second();
  expect([starting?.state, starting?.isSilent]).toEqual(['joining', undefined]);
});

test('a request about a worker or a machine reaches that machine', async () => {
  await using two = await startTwo();
  const { send, status, links, ended } = two;
  expect(await send('POST', '/cluster/workers?machine=m1')).toMatchObject({ id: 'w2' });
  expect(await send('POST', '/cluster/workers')).toMatchObject({ id: 'w18' });
  expect(await send('POST', '/cluster/workers/w17/kill')).toMatchObject({ state: 'killed' });
  expect((await status()).workers.map(({ id }) => id)).toEqual(['w1', 'w2', 'w18']);
  for (const worker of ['w17', 'w33', 'nobody'])
    expect((await send('DELETE', `/cluster/workers/${worker}`)).type).toBe('worker-not-found');
  await send('DELETE', '/cluster/machines/m2');
  await send('DELETE', '/cluster/machines/m1?signal=kill');
  expect(ended).toEqual(['stop m2', 'kill m1']);
  expect((await send('DELETE', '/cluster/machines/m3')).type).toBe('machine-not-found');
  expect((await send('POST', '/cluster/workers?machine=m3')).type).toBe('machine-not-found');
  links.set('m2', 'broken');
  expect((await send('DELETE', '/cluster/machines/m2')).type).toBe('unavailable');
});

test('a server without an engine is one machine, and refuses to stop', async () => {
  await using server = await makeTestApp();
  const status = (await server.send('GET', '/api/v1/cluster')).json();
  expect(status).toMatchObject({ machines: [{ id: 'm1', state: 'ready', isController: true }] });
  expect(status).not.toHaveProperty('engine');
  const refused = await server.send('DELETE', '/api/v1/cluster/machines/m1?signal=kill');
  expect([refused.statusCode, refused.json().type]).toEqual([409, 'no-engine']);
});

test('each change of the membership is emitted once, even if it took the controller', () => {
  const { machinesOf, change } = makeMembership(
    viewOf(1, BOTH, { controller: ['m1', 1], s1: ['m1', 1] }),
  );
  const emitted: string[] = [];
  for (const self of ['m1', 'm2', 'm3']) {
    emitMachineChanges(machinesOf(self), (event) =>
      emitted.push(`${self}: ${event.change} ${event.id} ${event.machine}`),
    );
  }
  const [m2, m3] = [member('m2'), member('m3')];
  change(
    viewOf(2, [...BOTH, member('m3', { state: 'joining' })], {
      controller: ['m1', 1],
      s1: ['m1', 1],
    }),
  );
  change(viewOf(3, [...BOTH, m3], { controller: ['m1', 1], s1: ['m1', 1] }));
  change(viewOf(4, [m2, m3], {}));
  const held = { controller: ['m2', 2], s1: ['m3', 2] } satisfies Parameters<typeof viewOf>[2];
  change(viewOf(5, [m2, m3], held));
  change(viewOf(6, [m2, { ...m3, state: 'draining' }], held));
  change(viewOf(7, [m2], { controller: ['m2', 2] }));
  expect(emitted).toEqual([
    'm1: machine-joined m3 m3',
    'm2: machine-lost m1 m1',
    'm2: controller-moved controller m2',
    'm2: storage-moved s1 m3',
    'm2: machine-left m3 m3',
  ]);
});
