/** `POST /api/v1/key-lookups`, and the replaced values that the history keeps for it. */
import { randomBytes } from 'node:crypto';
import { lookUpKeys, unwrap } from '@stormglass/client';
import { ApiDriver } from '../api-driver.ts';
import { expect, test } from '../contract-fixture.ts';
import { ServerProcess } from '../server-process.ts';

/** Writes five values of 20 KB to one key, and returns the indexes of those that can be looked up. */
async function keptWith(env: Record<string, string>): Promise<number[]> {
  const server = await ServerProcess.start({ env });
  try {
    const api = new ApiDriver(server.url);
    const values: unknown[] = Array.from({ length: 5 }, () =>
      randomBytes(20_000).toString('base64'),
    );
    const lookups = [];
    for (const value of values)
      lookups.push({ key: 'k', etag: (await api.putKey('k', value)).etag });
    const { states } = await unwrap(lookUpKeys(api.client, [...lookups, { key: 'absent' }]));
    return states.map(({ siblings }) => values.indexOf(siblings?.[0]?.value));
  } finally {
    await server.dispose();
  }
}

test('the oldest replaced values go when their share of the history is full @long', async () => {
  expect(await keptWith({ HISTORY_MB: '1' })).toEqual([2, 3, 4]);
});

test('with PREVIEWS=off only the current value is known', async () => {
  expect(await keptWith({ PREVIEWS: 'off' })).toEqual([4]);
});
