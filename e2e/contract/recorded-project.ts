/**
 * The checks of format 17, whose recording is a project in the edition 2027. It was deployed twice. The
 * second deploy has replaced the index `by-time` by `by-sku`, and `by-time` was then deleted. Beside it are a
 * failed payment, a webhook whose resume has found no wait, and a failure with a cancellation pending.
 */
import { expect } from '@playwright/test';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { findRuns, read } from './history-requests.ts';

export async function keepsItsProject(api: ApiDriver): Promise<void> {
  expect(await read(api, 'functions/plain')).toMatchObject({
    annotations: 'ignore',
  });
  expect(await read(api, 'dags/quote')).toMatchObject({ onMismatch: 'stop' });
  expect(await read(api, 'triggers/quote')).toMatchObject({
    http: { rollbackOn4xx: true, rollbackOn5xx: true },
    open: ['price.page'],
    closed: ['price.cents'],
  });
  expect((await api.invokeFunction('skus')).result).toEqual(['order:2', 'order:1']);
  const { body } = await api.http.send('POST', '/api/v1/bundles/rollback?project=prices');
  expect(body).toMatchObject({ created: ['indexes/by-time'], updated: ['functions/skus'] });
  expect((await api.invokeFunction('skus')).result).toEqual(['order:1', 'order:2']);
  await keepsItsRuns(api);
}

async function keepsItsRuns(api: ApiDriver): Promise<void> {
  const onlyRunOf = async (filter: Record<string, string>) =>
    read(api, `invocations/${(await findRuns(api, filter))[0]}`);
  expect((await onlyRunOf({ function: 'hook' })).needsPerson).toMatchObject([
    { type: 'missed-resume' },
  ]);
  expect((await onlyRunOf({ dag: 'shielded' })).error.cancellationPending).toBe(true);
  // No host is allowed, so only the kept response can answer the request under its new key.
  const { invocation } = await onlyRunOf({ function: 'pay' });
  await api.putKey('own-key', 'invoice-1');
  const retry = { rerun: { invocation }, consistency: 'serializable' };
  const { body } = await api.http.send('POST', '/api/v1/functions/pay/invocations', retry);
  expect(body).toMatchObject({ result: 'receipt 1' });
}
