// The handler of an accepted run that began before a restart, and cannot begin again after it.
import { expect, onTestFinished, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';

const BOOK = `export default async (cloud, token) => {
  await cloud.put('seat', 'booked');
  await cloud.flush();
  await cloud.sleep(60_000);
}`;
const UNDO = `export default (cloud) => cloud.put('seat', 'free')`;
const VALUE = 'first-value-0123';
const secret = (value: string) => ({ value, hosts: [], readable: true });

async function start(restarts?) {
  const cluster = await startTestCluster({ restarts });
  const server = await makeTestApp({ cluster });
  onTestFinished(() => server.app.close());
  const send = async (method, path: string, body?: unknown, headers?) => {
    const answer = await server.send(method, `/api/v1/${path}`, body, headers);
    return answer.body === '' ? {} : answer.json();
  };
  return { cluster, server, send };
}

test.each([
  ['secret-not-found', [['PUT', 'secrets/K', secret('second-value-0123')]]],
  ['dag-not-found', [['DELETE', 'dags/order']]],
])('[SVC21] a run that fails with %s after a restart starts its handler', async (type, changes) => {
  const first = await start();
  await first.send('PUT', 'secrets/K', secret(VALUE));
  await first.send('PUT', 'functions/undo', { source: UNDO });
  await first.send('PUT', 'functions/book', { source: BOOK, consistency: 'lww' });
  const nodes = [{ id: 'book', function: 'book' }];
  await first.send('PUT', 'dags/order', { nodes, edges: [], onFailure: { function: 'undo' } });
  const body = { arguments: { book: { token: VALUE } } };
  const { invocation } = await first.send('POST', 'dags/order/invocations', body, {
    prefer: 'respond-async',
  });
  await expect.poll(() => first.send('GET', 'keys/seat')).toMatchObject({ value: 'booked' });
  for (const change of changes) expect(await first.send(...change)).not.toHaveProperty('detail');
  await first.server.app.close();

  const { server, send } = await start(first.cluster);
  await server.settled();
  const run = await send('GET', `invocations/${invocation}`);
  expect(run).toMatchObject({ error: { type }, handledBy: expect.any(String) });
  expect(await send('GET', 'keys/seat')).toMatchObject({ value: 'free' });
});
