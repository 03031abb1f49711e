/**
 * Runs are found by every filter, in the order of their starts.
 */
import { expect, test } from '../fixtures/shared-server-fixture.ts';
import { findRuns, read, startPaused } from './history-requests.ts';

test('each filter finds its runs, page by page', async ({ api, unique }) => {
  const [name, key] = [unique('visit'), unique('ann@example')];
  const source = `export default async (who, act, cloud) => {
    if (act === 'put') await cloud.put('${key}', who)
    if (act === 'get') return cloud.get('${key}')
    if (act === 'wait') await cloud.sleep(300)
    if (act === 'throw') throw new Error('no')
  }`;
  await api.putFunction(name, source);
  const run = async (who: string, act: string, options = {}) =>
    (await api.http.invokeFunction(name, { who, act }, options)).body.invocation;
  const put = await run('Zoë', 'put');
  const get = await run('ben', 'get', { consistency: 'causal' });
  const { etag } = await read(api, `keys/${key}`);
  await api.putFunction(name, `${source} // changed`);
  const wait = await run('cleo', 'wait', { trace: 'off' });
  const failed = await run('dan', 'throw');
  const again = await run('eva', 'put');
  await api.settled();
  const { startedAt, workers, durationMs } = await read(api, `invocations/${wait}`);
  const cases: [Record<string, string>, string[]][] = [
    [{}, [again, failed, wait, get, put]],
    [{ status: 'failed,cancelled' }, [failed]],
    [{ consistency: 'causal' }, [get]],
    [{ version: '1' }, [get, put]],
    [{ from: startedAt }, [again, failed, wait]],
    [{ to: startedAt }, [wait, get, put]],
    [{ minMs: durationMs, maxMs: durationMs, worker: workers[0] }, [wait]],
    [{ worker: 'w99' }, []],
    [{ argument: 'ZOË' }, [put]],
    [{ result: 'zoë' }, [get]],
    [{ read: key }, [get]],
    [{ read: `${key}@${etag}` }, [get]],
    [{ wrote: key }, [again, put]],
    [{ wrote: `${key}@${etag}` }, [put]],
    [{ wrote: key, read: key }, []],
  ];
  for (const [filter, expected] of cases) {
    expect(
      await findRuns(api, { function: name, limit: '1', ...filter }),
      JSON.stringify(filter),
    ).toEqual(expected);
  }
  expect((await read(api, `functions/${name}/versions`)).versions).toMatchObject([
    { version: 2, runs: 3 },
    { version: 1, runs: 2 },
  ]);
  expect((await api.http.get('/api/v1/invocations?from=yesterday')).body.detail).toContain(
    'expected a time',
  );
});

test('a run that ends late keeps its place in the list, and its pin', async ({ api, unique }) => {
  const key = unique('key');
  const slow = await startPaused(api, unique('slow'), key);
  await api.http.send('PATCH', `/api/v1/invocations/${slow.id}`, { pinned: true });
  const { startedAt: from } = await read(api, `invocations/${slow.id}`);
  const waker = await slow.resume();
  expect(await findRuns(api, { from, limit: '1' })).toEqual([waker, slow.id]);
  await expect.poll(() => findRuns(api, { from, pinned: 'true' })).toEqual([slow.id]);
});
