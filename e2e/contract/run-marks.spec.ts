/**
 * The list of runs and the history of a key agree on which reads are stale.
 */
import { expect, test } from '../fixtures/shared-server-fixture.ts';
import { findRuns, read, startPaused, wholeKeyHistory } from './history-requests.ts';

const PUT = 'export default (key, value, cloud) => cloud.put(key, value)';

test('racing reads are stale in the list exactly if they are in the history of their key', async ({
  api,
  unique,
}) => {
  const [put, get, key] = [unique('put'), unique('get'), unique('key')];
  await api.putFunction(put, PUT);
  await api.putFunction(
    get,
    'export default async (key, ms, cloud) => { await cloud.get(key); await cloud.sleep(ms); return cloud.get(key) }',
  );
  await api.putKey(key, 0);
  const reader = await startPaused(api, unique('slow'), key);
  for (let value = 1; value <= 30; value++) {
    const consistency = value % 2 === 0 ? 'lww' : 'repeatable-read';
    await Promise.all([
      ...[0, 1, 8].map((ms) => api.invokeFunction(get, { key, ms }, { consistency })),
      api.invokeFunction(put, { key, value }),
    ]);
  }
  await reader.resume();
  await api.settled();
  const { versions } = await wholeKeyHistory(api, key);
  const stale = versions.flatMap(({ reads }) => reads).filter((one) => one.stale);
  const expected = new Set(stale.map(({ invocation }) => invocation));
  expect(expected).toContain(reader.id);
  expect(new Set(await findRuns(api, { stale: 'true', read: key, limit: '3' }))).toEqual(expected);
  const { invocations } = await read(api, `invocations?read=${key}&with=marks&limit=200`);
  const marked = invocations.filter(({ marks }) => marks.stale.length > 0);
  expect(new Set(marked.map(({ invocation }) => invocation))).toEqual(expected);
});
