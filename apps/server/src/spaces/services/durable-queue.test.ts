/**
 * Accepted invocations: recovery after a restart, and waiting for capacity.
 */
import { Dispatch } from '@stormglass/control';
import { type InvocationId, MAIN_SPACE, succeed } from '@stormglass/core';
import { acceptedIdentity, type ArgumentMap, StoreRefusal } from '@stormglass/runtime';
import { pino } from 'pino';
import { assert, expect, test, vi } from 'vitest';
import type { Cluster } from '../../adapters/cluster/cluster.ts';
import { clusterOfSpace } from '../../adapters/cluster/space-cluster.ts';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';
import { startTestCluster, type TestCluster } from '../../testkit/test-cluster.ts';
import { makeTestService, requestFor } from '../../testkit/test-service.ts';

const path = '/api/v1/functions/add/invocations';
const LATER = { prefer: 'respond-async' };
const BODY = { arguments: { x: 1 } };
const source = 'export default (x) => x + 1';

const statusOf = async ({ send }: TestApp, id: string) =>
  (await send('GET', `/api/v1/invocations/${id}?wait=30000`)).json();

async function acceptWithoutWorkers(): Promise<{ cluster: TestCluster; id: string }> {
  const cluster = await startTestCluster({ workers: 0 });
  await using server = await makeTestApp({ cluster });
  await server.send('PUT', '/api/v1/functions/add', { source });
  const accepted = await server.send('POST', path, BODY, LATER);
  expect(accepted.statusCode).toBe(202);
  return { cluster, id: accepted.json().invocation };
}

async function restart(restarts: TestCluster) {
  const cluster = await startTestCluster({ restarts });
  const invoke = vi.spyOn(cluster.gateway, 'invokeUnlocked');
  return { ...(await makeTestApp({ cluster })), invoke };
}

test('an unfinished invocation runs after a restart, and not again after the next', async () => {
  const { cluster, id } = await acceptWithoutWorkers();
  await using second = await restart(cluster);
  const status = await statusOf(second, id);
  expect(status).toMatchObject({ status: 'succeeded', result: 2 });
  expect(second.invoke.mock.calls).toMatchObject([
    [{ invocation: id, target: { function: 'add' }, trace: true }],
  ]);
  await using third = await restart(second.cluster);
  expect(await statusOf(third, id)).toEqual(status);
  expect(third.invoke).not.toHaveBeenCalled();
});

test('an invocation that committed just before the crash does not run again', async () => {
  const { cluster, id } = await acceptWithoutWorkers();
  const saving = Promise.withResolvers<void>();
  vi.spyOn(cluster.ownStore, 'save').mockImplementationOnce(() => {
    saving.resolve();
    return new Promise(() => undefined);
  });
  await cluster.supervisor.addWorker();
  await saving.promise;
  await using server = await restart(cluster);
  expect(await statusOf(server, id)).toMatchObject({ status: 'succeeded', result: 2 });
  expect(server.invoke).not.toHaveBeenCalled();
});

test('an invocation is accepted only with a session token that it can continue', async () => {
  await using server = await makeTestApp();
  await server.send('PUT', '/api/v1/functions/add', { source });
  const { session } = (await server.send('POST', path, BODY)).json();
  const send = (token: string) =>
    server.send('POST', path, { ...BODY, session: token }, { ...LATER, 'idempotency-key': 'k' });
  expect((await send(`${session}A`)).json()).toMatchObject({ type: 'invalid-session' });
  expect((await send(session)).statusCode).toBe(202);
});

test('an invocation that cannot be stored is not accepted', async () => {
  const cluster = await startTestCluster();
  const full = async () => {
    throw new Error('no space left on device');
  };
  Object.assign(cluster, { ownStore: { ...cluster.ownStore, save: full } });
  await using server = await makeTestApp({ cluster });
  await server.send('PUT', '/api/v1/functions/add', { source });
  const key = { 'idempotency-key': 'k' };
  const refused = await server.send('POST', path, BODY, { ...LATER, ...key });
  expect(refused.json()).toMatchObject({ status: 500, type: 'internal' });
  // The refusal has released the idempotency key.
  expect((await server.send('POST', path, BODY, key)).json()).toMatchObject({ result: 2 });
});

/** Accepts an invocation without a key, and records an answer under its default identity. */
async function endWithDefaultIdentity(cluster: Cluster) {
  const { service, table } = await makeTestService(undefined, {}, cluster);
  const identity = acceptedIdentity('i1');
  const target = { kind: 'function', name: 'one' } as const;
  await service.recordFailed(
    'i1',
    { target, consistency: 'lww' },
    { type: 'cancelled', detail: '' },
  );
  const { gateway } = cluster;
  const request = { target: { function: 'one' }, arguments: new Map(), trace: false };
  const ended = gateway.invoke({ ...request, invocation: 'i1', identity });
  gateway.cancel('i1');
  await ended;
  const isRecorded = async (): Promise<boolean> => {
    const found = await gateway.idempotency.runOnce(identity, 'i1', {
      run: async () => succeed(false),
      replay: () => true,
    });
    gateway.idempotency.release(identity.key);
    return found.ok && found.value;
  };
  return { forget: () => table.send('i1', { type: 'forgotten' }), isRecorded };
}

test.each([MAIN_SPACE, 'a'])(
  'in %s, the answer under a default identity stays until the queue has durably forgotten it',
  async (space) => {
    const main = await startTestCluster({ workers: 0 });
    const logger = pino({ level: 'silent' });
    const cluster = space === MAIN_SPACE ? main : clusterOfSpace(main, space, logger);
    const { forget, isRecorded } = await endWithDefaultIdentity(cluster);
    const records = await main.nodeStore.count('');
    const durable = Promise.withResolvers<void>();
    vi.spyOn(main.ownStore, 'remove').mockReturnValueOnce(durable.promise);
    const forgotten = forget();
    expect(await isRecorded()).toBe(true);
    durable.resolve();
    await forgotten;
    await expect.poll(isRecorded).toBe(false);
    expect(await main.nodeStore.count('')).toBe(records - 1);
  },
);

test('the answer under a default identity stays if the disk keeps the queued request', async () => {
  const cluster = await startTestCluster({ workers: 0 });
  const { forget, isRecorded } = await endWithDefaultIdentity(cluster);
  const full = new StoreRefusal({ type: 'storage-full', detail: 'The disk is full.' });
  vi.spyOn(cluster.ownStore, 'remove').mockRejectedValueOnce(full);
  await forget();
  expect(await isRecorded()).toBe(true);
});

test("a client's idempotency key outlives the queue's record", async () => {
  const { table, submit, accept, end } = await smallCluster();
  const id = await accept('a');
  await end('a');
  await table.send(id, { type: 'forgotten' });
  expect(await submit('a', true)).toMatchObject({ value: { status: 'replayed' } });
});

/** A scheduler with room for four. Invocations are named by their idempotency keys. */
async function smallCluster() {
  const { cluster, queue, table, store, service } = await makeTestService(4);
  const invoke = vi.spyOn(cluster.gateway, 'invokeUnlocked');
  const requests = () => invoke.mock.calls.map(([request]) => request);
  const submit = (key: string, isAsync: boolean, args?: ArgumentMap) =>
    service.submit(requestFor('one', args), { key, digests: new Map() }, isAsync);
  const accept = async (key: string, args?: ArgumentMap): Promise<InvocationId> => {
    const submitted = await submit(key, true, args);
    assert(submitted.ok && submitted.value.status === 'accepted');
    return submitted.value.invocation;
  };
  const running = () =>
    requests()
      .filter(({ invocation }) => service.whenSettled(invocation) !== undefined)
      .map(({ identity }) => identity?.key);
  const cancel = async (id: InvocationId) => {
    service.cancel(id);
    const answer = await service.whenSettled(id);
    await new Promise((resolve) => void setImmediate(resolve));
    return answer;
  };
  const end = (key: string) =>
    cancel(requests().find(({ identity }) => identity?.key === key)!.invocation);
  return { queue, table, store, submit, accept, running, cancel, end };
}

test('the queue takes half of the capacity, and starts the next invocation when one ends', async () => {
  const { accept, running, end } = await smallCluster();
  for (const key of ['a', 'b', 'c', 'd']) await accept(key);
  expect(running()).toEqual(['a', 'b']);
  await end('b');
  expect(running()).toEqual(['a', 'c']);
  await end('a');
  await end('c');
  expect(running()).toEqual(['d']);
});

test('an accepted invocation waits while synchronous ones fill the scheduler', async () => {
  const { submit, accept, running, end } = await smallCluster();
  for (const key of ['1', '2', '3', '4']) void submit(key, false);
  await accept('a');
  expect(running()).toEqual(['1', '2', '3', '4']);
  await end('3');
  expect(running()).toEqual(['1', '2', '4', 'a']);
});

test('cancelling a queued invocation is durable and frees its key', async () => {
  const { store, accept, running, cancel } = await smallCluster();
  for (const key of ['a', 'b']) await accept(key);
  const id = await accept('c');
  await accept('d');
  expect(await cancel(id)).toMatchObject({ failure: { type: 'cancelled' }, attempts: 0 });
  expect(running()).toEqual(['a', 'b']);
  expect(await accept('c')).not.toBe(id);
  const records = await store.loadAll();
  expect(records.find((record) => record.id === id)?.answer?.failure?.type).toBe('cancelled');
});

test('with a full queue, the next request is refused and leaves nothing behind', async () => {
  await using server = await makeTestApp();
  await server.send('PUT', '/api/v1/functions/add', { source });
  vi.spyOn(Dispatch.prototype, 'admits').mockReturnValueOnce(false);
  const key = { 'idempotency-key': 'k' };
  const refused = await server.send('POST', path, BODY, { ...LATER, ...key });
  expect(refused.json()).toMatchObject({ status: 503, type: 'overloaded' });
  expect(refused.headers['retry-after']).toBe('1');
  expect((await server.send('GET', '/api/v1/invocations')).json()).toMatchObject({
    invocations: [],
  });
  expect((await server.send('POST', path, BODY, key)).json()).toMatchObject({ result: 2 });
});

test('a duplicate of a refused request is not accepted in its place', async () => {
  const { queue, submit } = await smallCluster();
  vi.spyOn(queue, 'admits').mockReturnValueOnce(false);
  expect(await Promise.allSettled([submit('a', true), submit('a', true)])).toMatchObject([
    { value: { failure: { type: 'overloaded' } } },
    { reason: { failure: { type: 'unavailable' } } },
  ]);
});

test('large arguments fill the queue until their invocations start', async () => {
  const { queue, accept, end } = await smallCluster();
  for (const id of ['a', 'b']) await accept(id);
  const large = { value: 'x'.repeat(128 * 1024 * 1024) };
  const args = new Map([['one', new Map([['x', large]])]]);
  await accept('c', args);
  expect(queue.isFull).toBe(false);
  await accept('d', args);
  expect(queue.isFull).toBe(true);
  await end('a');
  await expect.poll(() => queue.isFull).toBe(false);
});
