// The parts of schedules that need a source or a space. `packages/control` tests their times.
import { ManualClock } from '@stormglass/control/testkit';
import { expect, onTestFinished, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startTestCluster, type TestCluster } from '../../testkit/test-cluster.ts';

const MINUTE = 60_000;
const MINUTELY = { everyMs: MINUTE };
const iso = (minutes: number): string =>
  new Date(Date.UTC(2030, 0) + minutes * MINUTE).toISOString();

async function startAt(minutes: number, root = '/api/v1', restarts?: TestCluster) {
  const clock = new ManualClock(Date.parse(iso(minutes)));
  const server = await makeTestApp({ cluster: await startTestCluster({ restarts }), clock });
  onTestFinished(() => server.app.close());
  const send = (method: 'GET' | 'PUT' | 'DELETE', path: string, body?: unknown) =>
    server.send(method, root + path, body);
  return {
    ...{ ...server, clock, send },
    put: async (schedule: object) =>
      (await send('PUT', '/triggers/t', { function: 'f', schedule })).json(),
    runs: async () => (await send('GET', '/invocations?trigger=t')).json().invocations,
  };
}

test('a handler gets the time, and a port without a value leaves a failed run', async () => {
  const server = await startAt(0.5);
  const source = 'export const handler = (event) => event.time';
  expect((await server.send('PUT', '/functions/f', { source })).statusCode).toBe(201);
  expect(await server.put(MINUTELY)).toMatchObject({ nextRunAt: iso(1) });
  await server.advance(MINUTE / 2);
  expect((await server.runs()).map(({ result }) => new Date(result).toISOString())).toEqual([
    iso(1),
  ]);
  await server.send('PUT', '/functions/f', { source: 'export default (x) => x' });
  for (let half = 0; half < 3; half += 1) await server.advance(MINUTE / 2);
  expect(await server.runs()).toMatchObject([
    { status: 'failed', trigger: 't', error: { type: 'missing-argument', parameter: 'x' } },
    { status: 'succeeded' },
  ]);
});

test('a space has a schedule at most every minute, which continues after a restart and ends with the space', async () => {
  const root = '/api/v1/spaces/class';
  const server = await startAt(0.5, root);
  await server.send('PUT', '/functions/f', {
    source: 'export default (scheduledAt) => scheduledAt',
  });
  expect(await server.put({ everyMs: MINUTE - 1 })).toMatchObject({ type: 'invalid-request' });
  expect(await server.put({ cron: 'often' })).toMatchObject({ type: 'invalid-request' });
  await server.put(MINUTELY);
  const again = await startAt(1, root, server.cluster);
  // No request has opened the space yet.
  await again.advance(1_000);
  expect(await again.runs()).toHaveLength(1);
  await again.send('DELETE', '');
  expect(again.clock.delaysMs).toEqual([]);
  expect(await again.cluster.ownStore.count('space-data/')).toBe(0);
});

test('startedAt is the planned time, even after a wait, a restart and a retry', async () => {
  const server = await startAt(0.5);
  const source = `export default async (cloud) => {
    if (cloud.invocation.node === 'last' && !(await cloud.get('ready'))) throw new Error('Not yet.');
    await cloud.put(cloud.invocation.node, cloud.invocation.startedAt);
  }`;
  await server.send('PUT', '/functions/f', { source });
  await server.send('PUT', '/dags/d', {
    nodes: [
      { id: 'first', function: 'f' },
      { id: 'pause', wait: { timeoutMs: MINUTE } },
      { id: 'last', function: 'f' },
    ],
    edges: [
      { from: 'first', to: 'pause' },
      { from: 'pause', to: 'last' },
    ],
  });
  await server.send('PUT', '/triggers/t', { dag: 'd', schedule: { cron: '1 0 1 1 *' } });
  await server.advance(MINUTE * 0.75);
  await server.settled();
  const again = await startAt(3, '/api/v1', server.cluster);
  await again.advance(1_000);
  await again.settled();
  const [{ invocation, status }] = await again.runs();
  expect(status).toBe('failed');
  await again.send('PUT', '/keys/ready', { value: true });
  await again.send('POST', '/dags/d/invocations', { rerun: { invocation } });
  await again.settled();
  const valueOf = async (key: string) => (await again.send('GET', `/keys/${key}`)).json().value;
  expect([await valueOf('first'), await valueOf('last')]).toEqual([iso(1), iso(1)]);
});
