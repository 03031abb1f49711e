import { pino } from 'pino';
import { expect, test, vi } from 'vitest';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';
import { startTestMachines } from '../../testkit/test-machines.ts';
import { Compactions } from './compactions.ts';
import { serveMachineCalls } from './machine-calls.ts';

type Send = TestApp['send'];

const ADD = `export default async function add(cloud) {
  await cloud.merge('total', cloud.lattice.counter(1));
  return cloud.get('kept');
}`;

const compact = (send: Send) => send('POST', '/api/v1/cluster/compactions');

const add = (send: Send, session?: string) =>
  send('POST', '/api/v1/functions/add/invocations', { consistency: 'causal', session });

async function tombstonesOf(send: Send): Promise<number> {
  const { storage } = (await send('GET', '/api/v1/cluster')).json();
  return storage.reduce((sum: number, node: { tombstones: number }) => sum + node.tombstones, 0);
}

async function leaveTombstones(send: Send, count: number): Promise<void> {
  const paths = Array.from({ length: count }, (_, index) => `/api/v1/keys/gone${index}`);
  await Promise.all(paths.map((path) => send('PUT', path, { value: 1 })));
  await Promise.all(paths.map((path) => send('DELETE', path)));
}

/** C14. `other` is another machine, if there is one. */
async function expectCompactionUnderLoad(send: Send, other: Send): Promise<void> {
  await send('PUT', '/api/v1/functions/add', { source: ADD });
  await send('PUT', '/api/v1/keys/kept', { value: 'kept' });
  const { session } = (await add(other)).json();
  const { etag } = (await send('GET', '/api/v1/keys/kept')).headers;
  await leaveTombstones(send, 20);
  expect(await tombstonesOf(send)).toBe(20);
  const answers: number[] = [];
  const load = { isOn: true };
  const callers = [send, other].map(async (through, index) => {
    for (let token: string | undefined; load.isOn;) {
      const added = await add(through, token);
      const put = await through('PUT', `/api/v1/keys/busy${index}`, { value: answers.length });
      token = added.json().session;
      answers.push(Math.max(added.statusCode, put.statusCode));
    }
  });
  const [first, second] = await Promise.all([compact(send), compact(send)]);
  load.isOn = false;
  await Promise.all(callers);
  expect(first.json()).toEqual({ generation: 2, pausedMs: expect.any(Number) });
  expect(second.json()).toEqual(first.json());
  expect(answers.filter((status) => status >= 300)).toEqual([]);
  expect(await tombstonesOf(send)).toBe(0);
  const resumed = (await add(other, session)).json();
  expect(resumed.result).toBe('kept');
  expect((await add(send, resumed.session)).statusCode).toBe(200);
  expect((await send('GET', '/api/v1/keys/kept')).headers.etag).toBe(etag);
  const total = (await send('GET', '/api/v1/keys/total')).json();
  expect(total.value).toBe(answers.length + 3);
  expect(total.version).toMatchObject({ former: 2 });
  expect((await send('GET', '/api/v1/cluster')).json().generation).toBe(2);
}

test('C14: a single server forgets its tombstones, and no request fails', async () => {
  await using server = await makeTestApp();
  await expectCompactionUnderLoad(server.send, server.send);
});

test('C14: machines forget their tombstones, and no request fails', async () => {
  const machines = await startTestMachines(2, { hasHistory: false });
  for (const { cluster } of machines) serveMachineCalls(cluster);
  await Promise.all(machines.map(({ cluster }) => cluster.supervisor.addWorker()));
  await expectCompactionUnderLoad(machines[0]!.send, machines[1]!.send);
});

test('it begins by itself when tombstones exceed both the minimum and the live keys', async () => {
  await using server = await makeTestApp();
  const { cluster, send } = server;
  const keysOfSpaces = vi.fn(async () => 4);
  const options = { cluster, logger: pino({ level: 'silent' }), nowMs: Date.now, keysOfSpaces };
  const generationAfterCheck = async (tombstonesMin: number): Promise<number> => {
    await new Compactions({ ...options, tombstonesMin }).check();
    return cluster.compactor.generation();
  };
  await send('PUT', '/api/v1/keys/kept', { value: 1 });
  await leaveTombstones(send, 5);
  expect(await generationAfterCheck(4)).toBe(1);
  keysOfSpaces.mockResolvedValue(3);
  expect(await generationAfterCheck(5)).toBe(1);
  expect(await generationAfterCheck(4)).toBe(2);
});

test('a call that outlasts the grace runs again, and takes effect once', async () => {
  await using server = await makeTestApp();
  const { cluster, send } = server;
  const source = `export default async function slow(cloud) {
    await cloud.merge('total', cloud.lattice.counter(1));
    if (cloud.invocation.attempt === 1) await cloud.recv({ timeoutMs: 20000 });
  }`;
  await send('PUT', '/api/v1/functions/slow', { source });
  const run = send('POST', '/api/v1/functions/slow/invocations', { consistency: 'causal' });
  await vi.waitUntil(() => cluster.compactor.longestAttemptMs(false) > 0);
  expect((await compact(send)).statusCode).toBe(200);
  expect((await run).statusCode).toBe(200);
  expect((await send('GET', '/api/v1/keys/total')).json().value).toBe(1);
});
