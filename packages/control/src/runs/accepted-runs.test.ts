// Accepted invocations that wait for capacity.
import type { InvocationId } from '@stormglass/core';
import type { ArgumentMap } from '@stormglass/runtime';
import { assert, expect, test, vi } from 'vitest';
import { untilIdle } from '../testkit/manual-clock.ts';
import { makeTestPorts } from '../testkit/test-ports.ts';
import { makeTestService, requestFor, startWithoutWorkers } from '../testkit/test-service.ts';

/** A scheduler with room for four. Invocations are named by their idempotency keys. */
async function smallCluster() {
  const cluster = await startWithoutWorkers();
  // V8's codec copies large arguments many times faster.
  Object.assign(cluster.ports, { codecOf: makeTestPorts().ports.codecOf });
  const { queue, table, store, service } = await makeTestService(cluster, 4);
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
    await untilIdle();
    return answer;
  };
  const end = (key: string) =>
    cancel(requests().find(({ identity }) => identity?.key === key)!.invocation);
  return { queue, table, store, submit, accept, running, cancel, end };
}

test("a client's idempotency key outlives the queue's record", async () => {
  const { table, submit, accept, end } = await smallCluster();
  const id = await accept('a');
  await end('a');
  await table.send(id, { type: 'forgotten' });
  expect(await submit('a', true)).toMatchObject({ value: { status: 'replayed' } });
});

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
  expect(queue.isFull).toBe(false);
});
