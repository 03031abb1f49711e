/**
 * Sign-ins and the class belong to the controller, and outlive it.
 */
import { expect, test } from '@playwright/test';
import * as sdk from '@stormglass/client';
import { shareCluster } from '../fixtures/cluster-fixture.ts';
import { DOUBLE_LEASE } from '../cluster/test-cluster.ts';

const token = 'the-token-of-this-class';
const shared = shareCluster({ machines: 2, env: { STORMGLASS_TOKEN: token, ...DOUBLE_LEASE } });

test('C12: a cookie and the class continue after the controller died', async () => {
  const { cluster } = shared();
  const controller = await cluster.controller();
  const { url, http } = cluster.api(cluster.machine(0) === controller ? 1 : 0);
  const owner = sdk.createClient({ url, token });
  const { link } = await sdk.unwrap(sdk.createInvitation(owner, { role: 'follow' }));
  const signedIn = await http.send('POST', '/api/v1/sign-in', { secret: link, name: 'Tern' });
  const cookie = signedIn.headers.get('set-cookie')?.split(';')[0] ?? '';
  const at = { lesson: { id: 'a-cache-hit', step: 2 } };
  await sdk.unwrap(sdk.putLead(owner, at));

  const tap = () => http.send('PUT', '/api/v1/class/rounds/1/mine', {}, { cookie });
  await sdk.unwrap(sdk.openRound(owner));
  // The controller dies while these wait for their second, or run.
  await Promise.all([tap(), sdk.unwrap(sdk.tapRound(owner, 1))]);

  await controller.killEverything();
  await cluster.whenSettled();

  const asTern = (path: string) => http.send('GET', `/api/v1${path}`, undefined, { cookie });
  expect((await asTern('/me')).body).toMatchObject({ name: 'Tern', role: 'follow' });
  expect((await asTern('/lead')).body).toMatchObject({ at });
  expect((await http.get('/api/v1/lead')).status).toBe(401);

  expect((await tap()).status).toBe(200);
  const { counts, stock } = await sdk.unwrap(sdk.closeRound(owner, 1));
  expect(counts.counted + counts.lost + counts.unjudged).toBe(2);
  const stored = await asTern('/spaces/class/keys/shop:stock:tea');
  expect(stored.body).toMatchObject({ value: stock });
  // One update is lost if the two runs overlap, which depends on the timing.
  expect([498, 499]).toContain(stock);
  expect(500 - stock).toBeGreaterThanOrEqual(counts.counted);
});
