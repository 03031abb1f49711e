/**
 * Shared state and signed cookies on a cluster: predicted locks, and the signatures that workers remember.
 */
import { createHmac } from 'node:crypto';
import { expect, test } from '@playwright/test';
import * as sdk from '@stormglass/client';
import { LONG_LEASE } from '../cluster/test-cluster.ts';
import { ApiDriver } from '../drivers/api-driver.ts';
import { shareCluster } from '../fixtures/cluster-fixture.ts';

const shared = shareCluster({ machines: 2, env: LONG_LEASE });

const VOTE = `export default async (room, cloud) => {
  await cloud.putIfAbsent('vote:' + crypto.randomUUID(), true)
  return cloud.update('votes:' + room, (count = 0) => count + 1)
}`;

test('votes in two rooms, through two machines, all count and mostly run once', async () => {
  const { cluster } = shared();
  await cluster.api().putFunction('vote', VOTE);
  const [clients, rounds] = [16, 25];
  await Promise.all(
    Array.from({ length: clients }, async (_, client) => {
      const api = cluster.api(client % 2);
      const room = client % 4 < 2 ? 'red' : 'blue';
      for (let round = 0; round < rounds; round += 1) await api.invokeFunction('vote', { room });
    }),
  );
  const api = cluster.api();
  for (const room of ['red', 'blue'])
    expect((await api.key(`votes:${room}`)).value).toBe((clients * rounds) / 2);
  const usage = async () => (await sdk.unwrap(sdk.getFunctionUsage(api.client))).functions[0];
  await expect.poll(async () => (await usage())?.calls).toBeGreaterThanOrEqual(clients * rounds);
  // Without a prediction, nearly every vote takes two attempts.
  expect((await usage()).attempts).toBeLessThan(1.5 * clients * rounds);
});

const SIGN = `export default (cloud) => cloud.hmac('COOKIE_KEY', 'ann').catch((error) => error.code)`;
const signatureWith = (key: string) => createHmac('sha256', key).update('ann').digest('hex');

test('no run gets a signature from before a rotation or a deletion, or of another space', async () => {
  const { cluster } = shared();
  await sdk.unwrap(sdk.putSpace(cluster.api().client, 'other'));
  const driversOf = (space?: string) =>
    cluster.machines.map(({ url }) => new ApiDriver(url, space));
  const [main, other] = [driversOf(), driversOf('other')];
  const setKey = ([api]: ApiDriver[], value: string) =>
    sdk.unwrap(sdk.putSecret(api.client, 'COOKIE_KEY', { value, hosts: [] }));
  /** Signs three times on each machine, so that the later calls find what the first has left. */
  const signaturesOf = async (drivers: ApiDriver[]) => {
    const results = new Set();
    for (const api of [...drivers, ...drivers, ...drivers]) {
      results.add((await api.invokeFunction('sign')).result);
      results.add((await api.awaitInvocation(await api.startFunction('sign'))).result);
    }
    return [...results];
  };
  for (const [api] of [main, other]) await api.putFunction('sign', SIGN);
  await setKey(main, 'first-key-of-main');
  expect(await signaturesOf(main)).toEqual([signatureWith('first-key-of-main')]);
  expect(await signaturesOf(other)).toEqual(['secret-not-found']);
  await setKey(other, 'the-key-of-other');
  expect(await signaturesOf(other)).toEqual([signatureWith('the-key-of-other')]);
  await setKey(main, 'second-key-of-main');
  expect(await signaturesOf(main)).toEqual([signatureWith('second-key-of-main')]);
  await sdk.unwrap(sdk.deleteSecret(main[1].client, 'COOKIE_KEY'));
  expect(await signaturesOf(main)).toEqual(['secret-not-found']);
  expect(await signaturesOf(other)).toEqual([signatureWith('the-key-of-other')]);
});
