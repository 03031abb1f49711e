/**
 * Runs are marked, filtered and counted by their stale reads, siblings and restarts.
 */
import { randomBytes } from 'node:crypto';
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { ServerProcess } from '../drivers/server-process.ts';
import { findRuns, read, startPaused } from './history-requests.ts';

const PUT = 'export default (key, value, cloud) => cloud.put(key, value)';
const GET = 'export default (key, user, cloud) => cloud.get(key)';
const NONE = { stale: [], siblings: [], 'lost-update': [] };

/** The marks of the newest runs by id, once the history has their events. */
async function marksOf(api: ApiDriver) {
  await api.settled();
  const { invocations } = await read(api, 'invocations?with=marks&limit=200');
  return Object.fromEntries(invocations.map(({ invocation, marks }) => [invocation, marks]));
}

const totalOf = async (api: ApiDriver, filter: Record<string, string>) =>
  (await read(api, `invocations?with=total&limit=1&${new URLSearchParams(filter)}`)).total;

test('each mark finds its runs, even after a restart of the server', async ({ ownServer }) => {
  test.slow();
  const api = new ApiDriver(ownServer.url);
  await api.putFunction('put', PUT);
  await api.putFunction('get', GET);
  await api.putFunction(
    'add',
    'export default (cloud) => cloud.merge("n", cloud.lattice.counter(1))',
  );
  const get = async (key: string, options = {}, user = 70) =>
    (await api.invokeFunction('get', { key, user }, options)).invocation;
  const staleRead = async (key: string, options = {}) => {
    const reader = await startPaused(api, 'slow', key);
    await api.invokeFunction('put', { key, value: 2 }, options);
    await get(key, { consistency: 'causal' });
    await reader.resume();
    return reader.id;
  };
  await api.putKey('a "b"', 1);
  const missedWrite = await staleRead('a "b"');
  const missedFirst = await staleRead('absent');
  await api.putKey('quiet', 1);
  const missedUntraced = await staleRead('quiet', { trace: 'off' });
  const fresh = await get('absent', {}, 7);
  const untraced = await get('absent', { trace: 'off' });

  await api.putKey('sign', 0);
  const consistency = 'causal';
  const { session } = await api.invokeFunction('get', { key: 'sign', user: 1 }, { consistency });
  const write = (value: string) =>
    api.invokeFunction('put', { key: 'sign', value }, { consistency, session });
  await write('a');
  const conflict = await write('b');
  const sawBoth = await get('sign', { consistency, session: conflict.session });
  await Promise.all([1, 2, 3].map(() => api.invokeFunction('add', {}, { consistency })));

  const { id: restarted } = await startPaused(api, 'slow', 'k');
  const worker = (await api.trace(restarted)).find(({ kind }) => kind === 'cache.read')?.worker;
  await api.http.send('POST', `/api/v1/cluster/workers/${worker}/kill`);
  await api.event(restarted, { kind: 'invocation.started', attempt: 2 });
  await api.http.send('DELETE', `/api/v1/invocations/${restarted}`);
  await api.settled();

  const check = async () => {
    const stale = [missedUntraced, missedFirst, missedWrite];
    expect(await findRuns(api, { stale: 'true', function: 'slow', limit: '1' })).toEqual(stale);
    expect(await findRuns(api, { stale: 'true', read: 'absent', function: 'slow' })).toEqual([
      missedFirst,
    ]);
    expect(await findRuns(api, { siblings: 'true' })).toEqual([sawBoth, conflict.invocation]);
    expect(await findRuns(api, { siblings: 'true', stale: 'true', function: 'slow' })).toEqual([]);
    // A waker restarts too if it has a time slice when it sends.
    const wakers = await findRuns(api, { function: 'slow_wake' });
    const found = await findRuns(api, { restarted: 'true' });
    expect(found.filter((id) => !wakers.includes(id))).toEqual([restarted]);
    expect(await totalOf(api, { stale: 'true', function: 'slow' })).toEqual({
      runs: 3,
      exact: true,
    });
    expect((await totalOf(api, {})).runs).toBe((await findRuns(api, {})).length);
    expect((await totalOf(api, { argument: '"user":7', wholeNumber: 'true' })).runs).toBe(1);
    const marks = await marksOf(api);
    expect(marks[missedWrite]).toEqual({ ...NONE, stale: ['a "b"'] });
    expect(marks[sawBoth]).toEqual({ ...NONE, siblings: ['sign'] });
    expect(marks[fresh]).toEqual(NONE);
    expect(marks[untraced]).toEqual({ ...NONE, incomplete: true });
  };
  await check();
  await ownServer.stop();
  await ownServer.start();
  // Clocks are compacted at a start, so this read must not be compared with the merges before it.
  const later = await get('a "b"');
  expect((await marksOf(api))[later]).toEqual(NONE);
  await check();
  expect((await api.http.get('/api/v1/invocations?stale=false')).status).toBe(400);
});

test('a pinned run keeps its mark when its blocks are forgotten', async () => {
  const server = await ServerProcess.start({ env: { HISTORY_MB: '1' } });
  try {
    const api = new ApiDriver(server.url);
    await api.putFunction('one', 'export default (x) => 1');
    await api.putKey('k', 1);
    const reader = await startPaused(api, 'slow', 'k');
    await api.putKey('k', 2);
    const waker = await reader.resume();
    await api.http.send('PATCH', `/api/v1/invocations/${reader.id}`, { pinned: true });
    for (let n = 0; n < 15; n++)
      await api.invokeFunction('one', { x: randomBytes(100_000).toString('base64') });
    expect(await findRuns(api, {})).not.toContain(waker);
    expect(await findRuns(api, { stale: 'true' })).toEqual([reader.id]);
    expect((await marksOf(api))[reader.id]).toEqual({ ...NONE, stale: ['k'] });
  } finally {
    await server.dispose();
  }
});
