/**
 * Accepted invocations: recovery after a restart, and refusals.
 */
import { Dispatch } from '@stormglass/control';
import { makeTestService, untilIdle } from '@stormglass/control/testkit';
import { MAIN_SPACE, succeed } from '@stormglass/core';
import { acceptedIdentity, StoreRefusal } from '@stormglass/runtime';
import { pino } from 'pino';
import { expect, test, vi } from 'vitest';
import type { Cluster } from '../../adapters/cluster/cluster.ts';
import { clusterOfSpace } from '../../adapters/cluster/space-cluster.ts';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';
import { startTestCluster, type TestCluster } from '../../testkit/test-cluster.ts';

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
  const { service, table } = await makeTestService(cluster);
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
    const records = await main.nodeStore.count('!answer');
    const durable = Promise.withResolvers<void>();
    vi.spyOn(main.ownStore, 'remove').mockReturnValueOnce(durable.promise);
    const forgotten = forget();
    expect(await isRecorded()).toBe(true);
    durable.resolve();
    await forgotten;
    await untilIdle();
    expect(await isRecorded()).toBe(false);
    expect(await main.nodeStore.count('!answer')).toBe(records - 2);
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
