/** The driver's barrier, on which the other tests rely. */
import { expect, test } from '../fixtures/shared-server-fixture.ts';
import { findRuns } from './history-requests.ts';

test('settled waits for all runs so far, or for one that may not have started yet', async ({
  api,
  unique,
}) => {
  const [parent, child, key] = [unique('parent'), unique('child'), unique('key')];
  await api.putFunction(
    child,
    'export default async (key, cloud) => { await cloud.sleep(100); await cloud.put(key, 1) }',
  );
  await api.putFunction(
    parent,
    `export default async (key, cloud) => {
      await cloud.sleep(100)
      return cloud.start('${child}', { key })
    }`,
  );
  const id = await api.startFunction(parent, { key });
  await api.settled();
  const { status, result: started } = await api.awaitInvocation(id, 0);
  expect(status).toBe('succeeded');
  await api.settled(String(started));
  expect(await findRuns(api, { wrote: key, status: 'succeeded' })).toEqual([started]);
});

test('settled takes a suspended run and an untraced one as at rest', async ({ api, unique }) => {
  const [name, dag] = [unique('one'), unique('waits')];
  await api.putFunction(name, 'export default () => 1');
  await api.putDag(dag, { nodes: [{ id: 'ok', wait: { timeoutMs: 60_000 } }], edges: [] });
  const waiting = await api.startDag(dag);
  const { invocation } = await api.invokeFunction(name, {}, { trace: 'off' });
  await api.settled(waiting, invocation);
  const { body } = await api.http.get(`/api/v1/invocations/${waiting}/trace`);
  expect(body).toHaveProperty('status', 'suspended');
  expect(JSON.stringify(body)).toContain('"invocation.suspended"');
  await api.http.send('DELETE', `/api/v1/invocations/${waiting}`);
  await api.settled();
});
