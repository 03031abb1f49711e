/**
 * A cancellation that waits for a shielded node, over the death of the server.
 */
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';

test('a shield and its cancellation outlast kill -9, and the handler learns of both requests', async ({
  ownServer,
}) => {
  const api = new ApiDriver(ownServer.url);
  const held: ServerResponse[] = [];
  const service = createServer((_, response) => held.push(response));
  using cleanUp = new DisposableStack();
  cleanUp.defer(() => service.close().closeAllConnections());
  await once(service.listen(0, '127.0.0.1'), 'listening');
  const host = `127.0.0.1:${(service.address() as AddressInfo).port}`;
  await api.http.send('PUT', '/api/v1/outbound-hosts', { hosts: [host] });
  await api.putFunction(
    'book',
    `export default async (cloud) => {
      const headers = { 'idempotency-key': cloud.invocation.key };
      return (await fetch('http://${host}/parcels', { method: 'POST', headers })).text();
    }`,
  );
  await api.putFunction('undo', 'export default (results, requests) => ({ results, requests })');
  await api.http.send('PUT', '/api/v1/dags/order', {
    nodes: [
      { id: 'ship', function: 'book', shield: true, timeoutMs: 120_000 },
      { id: 'sent', wait: { timeoutMs: 0 } },
      { id: 'again', function: 'book' },
    ],
    edges: [
      { from: 'ship', to: 'sent' },
      { from: 'sent', to: 'again' },
    ],
    onFailure: { function: 'undo' },
  });

  const id = await api.startDag('order');
  await expect.poll(() => held.length).toBe(1);
  const cancelled = await api.http.send('DELETE', `/api/v1/invocations/${id}`);
  expect(cancelled.body).toMatchObject({ status: 'running' });
  await ownServer.stop('SIGKILL');
  await ownServer.start();
  await expect.poll(() => held.length).toBe(2);
  held[1]?.end('parcel');

  await expect.poll(() => api.awaitInvocation(id)).toHaveProperty('handledBy');
  const { status, handledBy } = await api.awaitInvocation(id);
  expect(status).toBe('cancelled');
  expect((await api.awaitInvocation(handledBy!)).result).toMatchObject({
    results: { ship: 'parcel' },
    requests: [{ node: 'ship', method: 'POST', count: 2, result: 'parcel' }],
  });
  expect(held).toHaveLength(2);
});
