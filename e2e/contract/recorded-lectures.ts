/**
 * Further checks of format 18: an uploaded lecture, a DAG with a frame, and a retry that waits.
 */
import { expect } from '@playwright/test';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { findRuns, read } from './history-requests.ts';

export async function keepsItsLectures(api: ApiDriver): Promise<void> {
  expect(await read(api, 'lectures')).toContainEqual(
    expect.objectContaining({ id: 'two-writers', title: 'Two writers' }),
  );
  expect((await read(api, 'dags/late')).layout).toMatchObject({ '#1:corner': { x: 300, y: 120 } });
  const [echo] = await findRuns(api, { function: 'echo' });
  expect(await read(api, `invocations/${echo}`)).toMatchObject({ lacksArguments: false });

  const listed = await fetch(`${api.url}/api/v1/invocations?status=suspended`);
  const [{ invocation: retry }] = (await listed.json()).invocations;
  await api.http.send('POST', `/api/v1/invocations/${retry}/resume`, { node: 'ok', value: 1 });
  await api.awaitInvocation(retry);
  const { result, retryOf } = await read(api, `invocations/${retry}`);
  expect(await read(api, `invocations/${retryOf}`)).toMatchObject({ startedAt: result });
}
