/**
 * The checks of format 18. The conversation `ann` has two early values and has not begun its loop. That of
 * `ben` was cancelled with one. A payment has gone out in a call whose failure an edge has handled.
 */
import { expect } from '@playwright/test';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { findRuns, read } from './history-requests.ts';

export async function keepsItsNames(api: ApiDriver): Promise<void> {
  const onlyRunOf = async (filter: Record<string, string>) =>
    read(api, `invocations/${(await findRuns(api, filter))[0]}`);
  const resume = (node: string, value: string, headers = {}) =>
    api.http.send('POST', '/api/v1/dags/chat/resume', { name: 'ann', node, value }, headers);
  expect(await onlyRunOf({ name: 'ben' })).toMatchObject({
    status: 'cancelled',
    needsPerson: [{ type: 'missed-resume', node: 'r/reply' }],
  });
  const { invocation } = await onlyRunOf({ name: 'ann' });
  const again = await resume('r/reply', 'first', { 'idempotency-key': 'first' });
  expect(again.body).toEqual({ invocation });
  await resume('r/reply', 'bye');
  await resume('go', '');
  await api.awaitInvocation(invocation);
  expect((await api.key('heard')).value).toEqual(['first', 'second', 'bye']);

  expect((await onlyRunOf({ dag: 'handled' })).needsPerson).toMatchObject([
    { type: 'repeated-request', host: expect.stringContaining('127.0.0.1') },
  ]);
  expect(await read(api, 'dags/handled')).toMatchObject({ respondWith: ['note'] });
  expect(await read(api, 'functions/pay')).toMatchObject({ idempotencyKeys: 'own' });
  expect(await read(api, 'outbound-hosts')).toMatchObject({ harmless: ['model.example'] });
}
