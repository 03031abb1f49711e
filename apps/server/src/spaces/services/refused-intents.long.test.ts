// A full disk refuses the intent of a request, and the run's next try makes another request in its place.
import { startMockService } from '@stormglass/outbound/testkit';
import { memoryStore, StoreRefusal } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { startTestCluster } from '../../testkit/test-cluster.ts';
import { startShop } from '../../testkit/test-shop.ts';

test.each(['POST', 'GET'])(
  'a request that was never sent does not get the response to a later %s',
  async (method) => {
    const disk = memoryStore();
    let isFull = true;
    const save = (entries, ...more) =>
      isFull && entries.some(({ key }) => key.includes('/intent '))
        ? Promise.reject(new StoreRefusal({ type: 'storage-full', detail: 'The disk is full.' }))
        : disk.save(entries, ...more);
    const restarts = { ownStore: { ...disk, save }, close: () => undefined };
    const { put, define, accept, advance, find, send } = await startShop({
      cluster: await startTestCluster({ restarts }),
    });
    const bank = await startMockService(({ url }, response) => response.end(url));
    await put('outbound-hosts', { hosts: [bank.host] });
    const ask = `async (name, method) => {
      const headers = { 'idempotency-key': name };
      return (await fetch('${bank.url}/' + name, { method, headers })).text();
    }`;
    await define('first', `async (cloud) => (${ask})(...(await cloud.get('first')))`);
    await define('second', `() => (${ask})('ben', 'POST')`);
    await put('dags/d', {
      nodes: [
        { id: 'first', function: 'first' },
        { id: 'checkpoint', wait: { timeoutMs: 0 } },
        { id: 'second', function: 'second' },
      ],
      edges: [
        { from: 'first', to: 'checkpoint' },
        { from: 'checkpoint', to: 'second' },
      ],
    });
    await put('keys/first', { value: ['ben', 'POST'] });
    const id = await accept('dags/d');
    await put('keys/first', { value: ['eve', method] });
    isFull = false;
    await advance(60_000);
    expect(await find(id)).toMatchObject({ status: 'succeeded', result: '/ben' });
    expect(bank.received.map(({ url }) => url)).toEqual(['/eve', '/ben']);
    const toDo = await send('GET', 'invocations/groups?needsPerson=true&with=concerns');
    expect(toDo.groups).toEqual([]);
  },
);
