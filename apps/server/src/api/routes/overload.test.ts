// What callers see when the scheduler has no room for their calls.
import { once } from 'node:events';
import { request } from 'node:http';
import { expect, test, vi } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';

const PATH = '/api/v1/dags/composition/invocations';
const BODY = { arguments: { inc: { x: 1 } } };

/** Calls wait until the test adds a worker. */
async function startWithoutWorkers() {
  const cluster = await startTestCluster({ workers: 0, queueMs: 0.001 });
  const server = await makeTestApp({ cluster });
  await server.registerComposition();
  const untilWaiting = (waiting) =>
    vi.waitUntil(async () => (await cluster.client.schedulerStatus()).waiting === waiting, {
      interval: 1,
    });
  return { ...server, untilWaiting };
}

test('a refused call names its target, leaves no run, and does not use up its idempotency key', async () => {
  await using server = await startWithoutWorkers();
  const { send, cluster, untilWaiting } = server;
  const waiting = Array.from({ length: 10 }, () =>
    send('POST', PATH, BODY).then((answer) => answer.statusCode),
  );
  await untilWaiting(10);
  const key = { 'idempotency-key': 'k' };
  const refused = await send('POST', PATH, BODY, key);
  expect([refused.statusCode, refused.headers['retry-after']]).toEqual([503, '1']);
  expect(refused.json()).toMatchObject({ type: 'overloaded', dag: 'composition' });
  expect(refused.json()).not.toHaveProperty('invocation');
  expect((await send('GET', '/api/v1/invocations')).json().invocations).toHaveLength(10);
  const { body: metrics } = await send('GET', '/metrics');
  expect(metrics).toContain('stormglass_invocations_waiting 10\n');
  expect(metrics).toContain('stormglass_invocations_refused_total{reason="queue"} 1\n');
  await cluster.supervisor.addWorker();
  expect(new Set(await Promise.all(waiting))).toEqual(new Set([200]));
  expect((await send('POST', PATH, BODY, key)).json()).toMatchObject({ result: 4 });
});

test('a call whose caller hangs up while it waits is dropped', async () => {
  await using server = await startWithoutWorkers();
  const headers = { 'content-type': 'application/json', 'idempotency-key': 'k' };
  const call = request(`${await server.listen()}${PATH}`, { method: 'POST', headers });
  call.end(JSON.stringify(BODY));
  await server.untilWaiting(1);
  await once(call.destroy(), 'error');
  await server.untilWaiting(0);
  await server.cluster.supervisor.addWorker();
  const again = await server.send('POST', PATH, BODY, headers);
  expect([again.json().result, again.headers['idempotent-replayed']]).toEqual([4, undefined]);
});
