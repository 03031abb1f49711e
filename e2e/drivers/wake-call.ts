/** Lets a story decide when a function continues: it reads a key, and then waits in `cloud.recv()`. */
import { callAddress } from '@stormglass/core';
import type { ApiDriver } from './api-driver.ts';
import { expect } from './patient-expect.ts';

/** The options of such a function, which waits for as long as a story may take. */
export const PATIENT = { timeoutMs: 240_000 };

export const lastRead = async (api: ApiDriver, invocation: string) =>
  (await api.trace(invocation)).findLast(({ kind }) => kind === 'cache.read');

/** Sends a message to the call that has made the run's last read. */
export async function wake(api: ApiDriver, invocation: string): Promise<void> {
  await expect.poll(() => lastRead(api, invocation)).toBeDefined();
  await api.putFunction('wake', 'export default (cloud, to) => cloud.send(to, "go")');
  const read = await lastRead(api, invocation);
  const to = callAddress({
    executor: String(read?.executor),
    invocation,
    attempt: Number(read?.attempt),
    node: String(read?.node),
  });
  await api.invokeFunction('wake', { to });
}
