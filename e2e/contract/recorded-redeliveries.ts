/**
 * The checks of format 19. The endpoint `order` has `stableKeys`, and fails while the key `down` is true. Each
 * of its three events has failed once. Then `redelivered` was delivered again, `retried` had a retry that
 * failed, under the idempotency key `press`, and `open` was left alone. A failure's message is its call's key.
 */
import { expect } from '@playwright/test';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { read } from './history-requests.ts';

export async function keepsItsDeliveries(api: ApiDriver): Promise<void> {
  const post = (url: string, body: object, headers = {}) =>
    fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
      body: JSON.stringify(body),
    });
  const { url, http } = await read(api, 'triggers/order');
  expect(http.stableKeys).toBe(true);
  const deliver = async (id: string) => (await post(url, { id })).text();
  const retry = async (invocation: string, headers = {}) =>
    (
      await post(`${api.url}/api/v1/dags/order/invocations`, { rerun: { invocation } }, headers)
    ).json();
  const { invocations } = await read(api, 'invocations?status=failed');
  const [failedRetry, open, retried, redelivered] = invocations;
  expect(await read(api, `invocations/${redelivered.supersededBy}`)).toMatchObject({
    status: 'succeeded',
  });

  expect(await retry(retried.invocation, { 'idempotency-key': 'press' })).toMatchObject({
    invocation: failedRetry.invocation,
  });
  expect(await deliver('retried')).toBe(retried.error.error.message);

  expect(await retry(open.invocation)).toMatchObject({ result: open.error.error.message });
  await deliver('open');
  expect((await api.key('shipped')).value).toBe(3);
  expect((await read(api, 'invocations/groups')).failed).toBe(0);
}
