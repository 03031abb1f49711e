/**
 * The history of a key: versions, writers, reads, and the writes of other invocations in a trace.
 */
import type { StreamEvent } from '../drivers/raw-http.ts';
import { expect, test } from '../fixtures/shared-server-fixture.ts';
import { read, startPaused } from './history-requests.ts';

const PUT = 'export default (key, value, cloud) => cloud.put(key, value)';

test('a stale read is marked, and its trace has the writes before and beside it', async ({
  api,
  unique,
}) => {
  const [put, key] = [unique('put'), unique('user/7')];
  await api.putFunction(put, PUT);
  const write = async (value: string) => (await api.invokeFunction(put, { key, value })).invocation;
  await api.putKey(key, 'oldest');
  const old = await write('old');
  const reader = await startPaused(api, unique('reader'), key);
  const latest = await write('new');
  await reader.resume();
  await api.settled();

  const { versions, held } = await read(api, `keys/${key}/history`);
  expect(versions).toMatchObject([
    {
      value: 'new',
      invocation: latest,
      function: put,
      node: put,
      replaces: [versions[1].etag],
      reads: [],
    },
    {
      value: 'old',
      invocation: old,
      reads: [{ invocation: reader.id, stale: true }, { stale: false }],
    },
    { value: 'oldest', siblings: 1, replaces: [] },
  ]);
  expect(held).toContainEqual(
    expect.objectContaining({ place: versions[1].reads[0].worker, etag: versions[0].etag }),
  );
  const { cursor } = await read(api, `keys/${key}/history?limit=1`);
  expect((await read(api, `keys/${key}/history?limit=1&cursor=${cursor}`)).versions).toEqual([
    versions[1],
  ]);

  const { events, before } = await read(api, `invocations/${reader.id}/trace?with=keys`);
  const others: StreamEvent[] = events.filter(({ of }: StreamEvent) => of === 'others');
  expect(
    others
      .filter(({ kind }) => kind !== 'cache.update')
      .map(({ kind, invocation }) => [kind, invocation]),
  ).toEqual([
    ['cache.write', old],
    ['storage.merged', old],
    ['cache.write', latest],
    ['storage.merged', latest],
  ]);
  expect(others.at(-1)).toMatchObject({ kind: 'cache.update', version: versions[0].version });
  expect(before).toContainEqual(
    expect.objectContaining({ key, preview: '"old"', invocation: old }),
  );
});

test('siblings, untraced writes and deletes are versions', async ({ api, unique }) => {
  const [put, get, key] = [unique('put'), unique('get'), unique('key')];
  await api.putFunction(put, PUT);
  await api.putFunction(get, 'export default (key, cloud) => cloud.get(key)');
  const consistency = 'causal';
  await api.invokeFunction(put, { key, value: 'unseen' }, { consistency, trace: 'off' });
  expect((await read(api, `keys/${key}/history`)).versions).toMatchObject([
    { value: 'unseen', unrecorded: true },
  ]);
  const { session, invocation } = await api.invokeFunction(get, { key }, { consistency });
  const write = async (value: string) =>
    (await api.invokeFunction(put, { key, value }, { consistency, session })).invocation;
  const [a, b] = [await write('a'), await write('b')];
  await api.http.send('DELETE', `/api/v1/keys/${key}`);
  await api.settled();
  expect((await read(api, `keys/${key}/history`)).versions).toMatchObject([
    { siblings: 0 },
    {
      siblings: 2,
      values: [
        { preview: '"b"', invocation: b },
        { preview: '"a"', invocation: a },
      ],
    },
    { value: 'a' },
    { value: 'unseen', unrecorded: true, reads: [{ invocation }] },
  ]);
});

test('a key that ends in /history is still read, and keys are found by a part of their name', async ({
  api,
  unique,
}) => {
  const key = unique('Ledger');
  expect((await api.http.get(`/api/v1/keys/${key}/history`)).status).toBe(404);
  await api.putKey(key, 1);
  await api.putKey(`${key}/history`, 2);
  expect((await read(api, `keys/${key}/history`)).value).toBe(2);
  expect((await read(api, `keys/${key}/history?limit=5`)).versions).toMatchObject([{ value: 1 }]);
  const search = `keys?limit=1&contains=${key.slice(1).toUpperCase()}`;
  const first = await read(api, search);
  expect(first.keys).toMatchObject([{ key, preview: '1' }]);
  expect((await read(api, `${search}&cursor=${first.cursor}`)).keys).toMatchObject([
    { preview: '2' },
  ]);
});
