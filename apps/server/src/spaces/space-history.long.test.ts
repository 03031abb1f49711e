/**
 * The history of spaces, in real files and threads.
 */
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Worker } from 'node:worker_threads';
import { expect, onTestFinished, test, vi } from 'vitest';
import { makeTestApp } from '../testkit/test-app.ts';
import { startTestCluster } from '../testkit/test-cluster.ts';

const SPACE = '/api/v1/spaces/class';

async function startWithHistory() {
  const folder = await mkdtemp(join(tmpdir(), 'space-history-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const server = await makeTestApp({
    history: { path: join(folder, 'history', 'runs.db'), bytesMax: 8 * 1024 * 1024 },
  });
  const { send } = server;
  const whenLogged = vi.spyOn(server.cluster, 'whenLogged');
  const nextThread = new Promise<Worker>((resolve) => process.once('worker', resolve));
  await send('GET', `${SPACE}/keys`);
  await send('PUT', `${SPACE}/functions/one`, { source: 'export default () => 1' });
  const run = async () =>
    (await send('POST', `${SPACE}/functions/one/invocations`, {})).json<{ invocation: string }>()
      .invocation;
  const pin = async (id: string) =>
    (await send('PATCH', `${SPACE}/invocations/${id}`, { pinned: true })).statusCode;
  return { ...server, run, pin, whenLogged, thread: await nextThread };
}

test('parallel pins stop at the limit', async () => {
  await using server = await startWithHistory();
  const ids: string[] = [];
  while (ids.length < 23) ids.push(await server.run());
  // A pin waits for the workers' events, which here arrive after the history's pending searches.
  server.whenLogged.mockImplementation(async () => {
    await server.send('GET', `${SPACE}/invocations`);
  });
  const statuses = await Promise.all(ids.map(server.pin));
  server.whenLogged.mockReset();
  expect(statuses.filter((status) => status !== 200)).toEqual([429, 429, 429]);
  expect(await Promise.all(ids.map(server.pin))).toEqual(statuses);
});

test('a history is reopened after its shared thread has crashed', async () => {
  await using server = await startWithHistory();
  const { run, pin, thread } = server;
  const earlier = await run();
  await pin(earlier);
  // The thread throws on a message without settings.
  thread.postMessage(null, []);
  await once(thread, 'error');
  expect(await pin(earlier)).toBe(404);
  await expect.poll(() => pin(earlier)).toBe(200);
  expect(await pin(await run())).toBe(200);
});

test('a copy finds the keys of a run without parsing its trace on the main thread', async () => {
  await using server = await startWithHistory();
  const { send } = server;
  const source =
    'export default async (cloud) => { for (let n = 0; n < 100; n++) await cloud.put(String(n), n) }';
  await send('PUT', '/api/v1/functions/fill', { source });
  await send('PUT', '/api/v1/dags/fill', { nodes: [{ id: 'a', function: 'fill' }] });
  await send('POST', '/api/v1/dags/fill/invocations', {});
  const parse = vi.spyOn(JSON, 'parse');
  onTestFinished(() => parse.mockRestore());
  const body = { from: { space: 'main', dag: 'fill' }, data: true };
  expect((await send('POST', `${SPACE}/copies?dryRun=true`, body)).json().keys).toBe(100);
  expect(parse.mock.calls.filter(([text]) => text.includes('"cache.write"')).length).toBe(0);
});

test('a cancelled run that no history has received can be retried after later starts', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'space-history-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const history = { path: join(folder, 'history', 'runs.db'), bytesMax: 8 * 1024 * 1024 };
  let server = await makeTestApp();
  onTestFinished(() => server.app.close());
  const send = async (method, path: string, body?: object) =>
    (await server.send(method, `/api/v1/${path}`, body)).json();
  await send('PUT', 'dags/d', { nodes: [{ id: 'ok', wait: {} }], edges: [] });
  const { invocation } = await send('POST', 'dags/d/invocations', {});
  await server.send('DELETE', `/api/v1/invocations/${invocation}`);
  // The first start gives the history the last event, and the second finds it only there.
  for (let starts = 0; starts < 2; starts += 1) {
    await server.app.close();
    server = await makeTestApp({
      history,
      cluster: await startTestCluster({ restarts: server.cluster }),
    });
    await server.settled();
  }
  expect(await server.cluster.ownStore.count('accepted/')).toBe(0);
  const retry = await send('POST', 'dags/d/invocations', { rerun: { invocation } });
  await server.settled();
  expect(await send('GET', `invocations/${retry.invocation}`)).toMatchObject({
    status: 'suspended',
  });
});
