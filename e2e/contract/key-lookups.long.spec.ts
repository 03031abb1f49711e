/** `POST /api/v1/key-lookups`, and the replaced values that the history keeps for it. */
import { randomBytes } from 'node:crypto';
import { lookUpKeys, unwrap } from '@stormglass/client';
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { ServerProcess } from '../drivers/server-process.ts';
import { ofKind, traceOfConflict } from './conflict-trace.ts';

/** Writes five values of 20 KB to one key, and returns the indexes of those that can be looked up. */
async function keptBy(api: ApiDriver): Promise<number[]> {
  const values: unknown[] = Array.from({ length: 5 }, () => randomBytes(20_000).toString('base64'));
  const lookups = [];
  for (const value of values) lookups.push({ key: 'k', etag: (await api.putKey('k', value)).etag });
  const { states } = await unwrap(lookUpKeys(api.client, [...lookups, { key: 'absent' }]));
  return states.map(({ siblings }) => values.indexOf(siblings?.[0]?.value));
}

test('the oldest replaced values go when their share of the history is full', async () => {
  await using server = await ServerProcess.start({ env: { HISTORY_MB: '1' } });
  expect(await keptBy(new ApiDriver(server.url))).toEqual([2, 3, 4]);
});

test('with PREVIEWS=off only the current value is known, and events hold no stored value', async () => {
  await using server = await ServerProcess.start({ env: { PREVIEWS: 'off' } });
  const api = new ApiDriver(server.url);
  expect(await keptBy(api)).toEqual([4]);
  const events = await traceOfConflict(api, 'conflict');
  expect(JSON.stringify(events)).not.toMatch(/secret|preview/u);
  for (const kind of ['cache.read', 'storage.merged']) {
    expect(ofKind(events, kind)).toMatchObject([{ values: [{ bytes: 10 }, { bytes: 10 }] }]);
  }
});
