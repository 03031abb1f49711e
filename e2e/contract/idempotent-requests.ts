/** Functions and requests shared by the tests of `Idempotency-Key`. */
import type { InvocationResult } from '@stormglass/client';
import type { ApiDriver } from '../drivers/api-driver.ts';
import type { RawResponse } from '../drivers/raw-http.ts';

export const ADD = `export default async (key, n, ms = 0, cloud) => {
  await cloud.merge(key, cloud.lattice.counter(n))
  if (ms > 0) await cloud.recv({ timeoutMs: ms })
  return [cloud.id, await cloud.get(key)]
}`;

export const READ = `export default async (key, cloud) => [cloud.id, (await cloud.get(key)) ?? null]`;

export const FAIL = `export default async (key, cloud) => {
  await cloud.merge(key, cloud.lattice.counter(1))
  await cloud.flush()
  throw new Error('after the flush')
}`;

export const idempotent = <Body = InvocationResult>(
  api: ApiDriver,
  name: string,
  args: Readonly<Record<string, unknown>>,
  key: string,
  headers: Readonly<Record<string, string>> = {},
): Promise<RawResponse<Body>> =>
  api.http.send<Body>(
    'POST',
    `/api/v1/functions/${name}/invocations`,
    { arguments: args },
    { 'idempotency-key': key, ...headers },
  );
