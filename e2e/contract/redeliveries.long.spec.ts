/**
 * Retries and redeliveries of a webhook on real processes: across a kill, and across the expiry of the
 * idempotency record.
 */
import { expect, test } from '@playwright/test';
import { ApiDriver } from '../drivers/api-driver.ts';
import { MockBank } from '../drivers/mock-bank.ts';
import { clockMovedBy } from '../drivers/moved-clock.ts';
import { ONE_WORKER, ServerProcess } from '../drivers/server-process.ts';
import { findRuns, read } from './history-requests.ts';

const HTTP = { method: 'POST', path: '/order', auth: 'none', idempotencyKey: 'request.body.id' };

async function openShop(api: ApiDriver, bank: MockBank, http: object) {
  await api.http.send('PUT', '/api/v1/outbound-hosts', { hosts: [bank.host] });
  await api.putFunction(
    'ship',
    `export default async (id, fails, cloud, workMs = 0) => {
      const headers = { 'idempotency-key': cloud.invocation.key };
      await fetch('http://${bank.host}/' + id, { method: 'POST', headers, body: '1' });
      if (fails) throw new Error('The carrier has acted, and then failed.');
      await cloud.sleep(workMs);
      await cloud.merge('shipped:' + id, cloud.lattice.counter(1));
    }`,
  );
  await api.putDag('order', { nodes: [{ id: 'ship', function: 'ship' }], edges: [] });
  await api.http.send('PUT', '/api/v1/triggers/order', {
    dag: 'order',
    http: { ...HTTP, ...http },
  });
}

/** Like a sender of webhooks, it repeats a request that the platform refuses with 503. */
async function deliver(api: ApiDriver, id: string, fails: boolean, isOk = !fails): Promise<string> {
  const { url } = await read(api, 'triggers/order');
  const response = await fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ id, fails }),
  });
  if (response.status === 503) return deliver(api, id, fails, isOk);
  expect(response.ok, await response.text()).toBe(isOk);
  return response.headers.get('x-invocation-id') ?? '';
}

async function retry(api: ApiDriver, invocation: string, ship: object = { fails: false }) {
  const response = await fetch(`${api.url}/api/v1/dags/order/invocations`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', prefer: 'respond-async' },
    body: JSON.stringify({ rerun: { invocation }, arguments: { ship } }),
  });
  return response.json();
}

test('each event ships once across a kill, and stays superseded when its record has expired', async () => {
  using bank = await MockBank.start();
  await using server = await ServerProcess.start({ env: ONE_WORKER });
  const api = new ApiDriver(server.url);
  await openShop(api, bank, { stableKeys: true });
  const unseen = await deliver(api, 'unseen', true);
  const killed = await deliver(api, 'killed', true);
  await api.settled(unseen, killed);
  const { invocation: retried } = await retry(api, killed, { fails: false, workMs: 2_000 });
  await api.event(retried, { kind: 'fetch.finished' });
  await server.killEverything();
  await server.start();
  // Another body under an id that has succeeded would enter To do, as an event that may be lost.
  expect(await deliver(api, 'killed', true, true)).toBe(retried);

  // Nobody looks at the failed run before the record of this redelivery has expired.
  const redelivery = await deliver(api, 'unseen', false);
  await server.stop();
  await server.start({ env: clockMovedBy(3 * 86_400_000) });
  expect(await findRuns(api, { status: 'failed', retried: 'false' })).toEqual([]);
  expect(await read(api, `invocations/${unseen}`)).toMatchObject({ supersededBy: redelivery });
  for (const id of ['unseen', 'killed']) {
    expect((await api.key(`shipped:${id}`)).value).toBe(1);
    expect(bank.entriesOf(`/${id}`)).toHaveLength(1);
  }
});
