// The example Likes, and the trace of a run whose write a replica takes.
import { heldAt, invocationTrace, timelineOf } from '@stormglass/contract';
import { expect, test, vi } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startTestMachines } from '../../testkit/test-machines.ts';

const INSTALL = '/api/v1/examples/likes/install';
const RUN = [
  'POST',
  '/api/v1/dags/likes/invocations',
  { arguments: { like: { photo: 'storm' } } },
] as const;

test('the trace of a like shows it at one replica, and then the gossip to the two others', async () => {
  const { send, cluster } = (await startTestMachines(1))[0]!;
  await cluster.supervisor.addWorker();
  for (const total of [11, 12]) {
    await send('POST', INSTALL);
    const { invocation, result } = (await send(...RUN)).json();
    expect(result).toBe(total);
    await vi.waitFor(async () => {
      const trace = await send('GET', `/api/v1/invocations/${invocation}/trace?with=keys`);
      const timeline = timelineOf(invocationTrace.parse(trace.json()));
      const having = (value: number, step: number) =>
        [...heldAt(timeline, 'likes:storm', step)].filter(
          ([place, { preview }]) => /^s\d+$/u.test(place) && preview === String(value),
        ).length;
      const commit = timeline.moments.find(({ isOwn, record }) => isOwn && 'isReplica' in record)!;
      expect([
        having(total - 1, 0),
        having(total, commit.step),
        having(total, timeline.steps.length),
      ]).toEqual([3, 1, 3]);
    });
  }
});

test('it runs on one storage node, and replaces a value of another kind only on request', async () => {
  await using server = await makeTestApp();
  await server.send('POST', INSTALL);
  await server.send('DELETE', '/api/v1/keys/likes:storm');
  await server.send('PUT', '/api/v1/keys/likes:storm', { value: 'mine' });
  expect((await server.send('POST', INSTALL)).json()).toMatchObject({
    changedKeys: ['likes:storm'],
  });
  await server.send('POST', INSTALL, { restoreKeys: true });
  expect((await server.send(...RUN)).json()).toMatchObject({ result: 11 });
});
