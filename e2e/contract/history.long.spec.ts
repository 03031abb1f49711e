/**
 * Every run is kept, can be found, and opens as it was.
 */
import { randomBytes } from 'node:crypto';
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { ServerProcess } from '../drivers/server-process.ts';
import { findRuns, read, startPaused } from './history-requests.ts';

const oneNode = (name: string) => ({ nodes: [{ id: 'n', function: name }], edges: [] });

test('runs are kept over crashes', async ({ ownServer }) => {
  const api = new ApiDriver(ownServer.url);

  await test.step('after kill -9, edits and renames a run opens as it was', async () => {
    const source = 'export default async (x, cloud) => { await cloud.put("k", x); return [x] }';
    await api.putFunction('keep', source);
    await api.putDag('first', { ...oneNode('keep'), layout: { n: { x: 3, y: 4 } } });
    const x = 'line\nbreak \u001E \u2028 "key":"k" 🌧';
    const { invocation } = await api.invokeDag('first', { n: { x } });
    await api.settled(invocation);
    const path = `invocations/${invocation}`;
    const [record, trace] = [await read(api, path), await read(api, `${path}/trace`)];
    expect(record).toMatchObject({
      arguments: { n: { x } },
      result: [x],
      dagVersion: 1,
      functionVersions: { keep: 1 },
      behind: 0,
      pinned: false,
    });
    expect(trace.missing).toBeUndefined();

    await ownServer.killEverything();
    await ownServer.start();
    expect(await read(api, path)).toEqual(record);
    expect(await read(api, `${path}/trace`)).toEqual(trace);

    await api.putFunction('keep', 'export default (x) => 0');
    await api.http.send('PATCH', '/api/v1/functions/keep', { name: 'drop' });
    await api.http.send('PATCH', '/api/v1/dags/first', { name: 'second' });
    await api.putDag('first', oneNode('drop'));
    const later = (await api.invokeDag('second', { n: { x: 1 } })).invocation;
    expect(await read(api, path)).toEqual({ ...record, dag: 'second', ranAs: 'first', behind: 1 });
    expect(await findRuns(api, { dag: 'second' })).toEqual([later, invocation]);
    expect(await findRuns(api, { dag: 'first' })).toEqual([]);
    await api.http.send('DELETE', '/api/v1/dags/second');
    expect(await read(api, `${path}/program`)).toMatchObject({
      dag: { ...oneNode('keep'), layout: { n: { x: 3, y: 4 } } },
      functions: [{ name: 'keep', source, current: { name: 'drop', version: 2 } }],
    });
  });

  await test.step('a run with large values is listed immediately, and opens whole after kill -9', async () => {
    await api.putFunction('echo', 'export default (x) => x');
    // Characters of two code units, so that some slice ends inside one.
    const x = '🌧🌧a'.repeat(900_000);
    const large = (await api.invokeFunction('echo', { x })).invocation;
    const small = (await api.invokeFunction('echo', { x: 1 })).invocation;
    expect(await findRuns(api, { function: 'echo' })).toEqual([small, large]);

    await ownServer.killEverything();
    await ownServer.start();
    const { result } = await read(api, `invocations/${large}`);
    expect(result === x).toBe(true);
    expect(await read(api, `invocations/${small}`)).toMatchObject({ result: 1 });
  });

  await test.step('accepted runs keep their places and pins over kill -9', async () => {
    await api.putFunction('wait', 'export default (ms, cloud) => cloud.sleep(ms)');
    const ids = await Promise.all(
      Array.from({ length: 20 }, (_, n) =>
        api.startFunction('wait', { ms: n % 2 === 0 ? 9_000 : 0 }),
      ),
    );
    await api.http.send('PATCH', `/api/v1/invocations/${ids[0]}`, { pinned: true });
    await api.awaitInvocation(ids.at(-1)!);
    const before = await findRuns(api, {});
    await ownServer.killEverything();
    await ownServer.start();
    expect(await findRuns(api, { limit: '1' })).toEqual(before);
    expect(await findRuns(api, { pinned: 'true' })).toEqual([ids[0]]);
  });
});

test('a trace has the crash that hit its run', async ({ ownServer }) => {
  const api = new ApiDriver(ownServer.url);
  const { id } = await startPaused(api, 'slow', 'k');
  const worker = (await api.trace(id)).find(({ kind }) => kind === 'function.started')?.worker;
  await api.http.send('POST', `/api/v1/cluster/workers/${worker}/kill`);
  await api.event(id, { kind: 'invocation.started', attempt: 2 });
  const outline = (await api.trace(id)).filter(({ kind }) => /^(?:cluster|invocation)/u.test(kind));
  expect(outline).toMatchObject([
    { attempt: 1 },
    { change: 'worker-crashed', id: worker },
    { attempt: 2 },
  ]);
});

test('a full history forgets whole old runs, pinned ones last, and says so', async () => {
  const server = await ServerProcess.start({ env: { HISTORY_MB: '1' } });
  try {
    const api = new ApiDriver(server.url);
    await api.putFunction(
      'size',
      'export default async (x, cloud) => x.length + await cloud.get("k")',
    );
    await api.putKey('k', 1);
    const run = async () =>
      (await api.invokeFunction('size', { x: randomBytes(20_000).toString('base64') })).invocation;
    const pinned = await run();
    await api.settled(pinned);
    await api.http.send('PATCH', `/api/v1/invocations/${pinned}`, { pinned: true });
    const trace = await read(api, `invocations/${pinned}/trace?with=keys`);
    const ids: string[] = [];
    while (ids.length < 100) ids.unshift(await run());
    await api.settled(ids[0]!);

    const kept = await findRuns(api, { read: 'k' });
    expect(kept.length).toBeGreaterThan(5);
    expect(kept).toEqual([...ids.slice(0, kept.length - 1), pinned]);
    for (const id of kept)
      expect((await read(api, `invocations/${id}/trace`)).missing).toBeUndefined();
    expect(await read(api, `invocations/${pinned}/trace?with=keys`)).toEqual(trace);
    const { history } = await read(api, 'invocations');
    expect(history.runs + history.forgotten).toBe(101);
    expect(history.bytes).toBeLessThanOrEqual(1024 * 1024);
    const gone = await api.http.get(`/api/v1/invocations/${ids.at(-1)}`);
    expect(gone.body).toMatchObject({
      status: 404,
      detail: expect.stringContaining('HISTORY_MB=1'),
    });

    const huge = await api.startFunction('size', { x: randomBytes(1_500_000).toString('base64') });
    await expect.poll(async () => (await read(api, 'invocations')).history.lost).toBe(1);
    expect((await api.awaitInvocation(huge)).result).toBe(2_000_001);
    expect(await findRuns(api, { read: 'k' })).toContain(ids[0]);
  } finally {
    await server.dispose();
  }
});
