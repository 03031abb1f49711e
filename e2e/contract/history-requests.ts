/**
 * Requests shared by the tests of the history.
 */
import { expect } from '@playwright/test';
import type { ApiDriver } from '../drivers/api-driver.ts';

/** The body of a GET below `/api/v1/` that has to succeed. */
export async function read(api: ApiDriver, path: string) {
  const response = await fetch(`${api.url}/api/v1/${path}`);
  expect(response.status, path).toBe(200);
  return response.json();
}

/** The ids of the matching invocations, across all pages. */
export async function findRuns(api: ApiDriver, filter: Record<string, string>): Promise<string[]> {
  const { invocations, cursor } = await read(api, `invocations?${new URLSearchParams(filter)}`);
  const ids = invocations.map(({ invocation }: { invocation: string }) => invocation);
  return cursor === undefined ? ids : [...ids, ...(await findRuns(api, { ...filter, cursor }))];
}

/** A key's history across all pages. On a busy machine a page may end before its limit. */
export async function wholeKeyHistory(api: ApiDriver, key: string, limit = 200) {
  const path = `keys/${key}/history?limit=${limit}`;
  const whole = await read(api, path);
  for (let { cursor } = whole; cursor !== undefined;) {
    const page = await read(api, `${path}&cursor=${cursor}`);
    whole.versions.push(...page.versions);
    whole.writes.push(...page.writes);
    ({ cursor } = page);
  }
  return whole;
}

/** Starts a run at `repeatable-read` that reads the key, waits to be resumed, and reads it again. */
export async function startPaused(api: ApiDriver, name: string, key: string) {
  await api.putFunction(`${name}_wake`, 'export default (id, cloud) => cloud.send(id, 1)');
  await api.putFunction(
    name,
    `export default async (key, cloud) => {
      await cloud.get(key)
      console.log(cloud.id)
      await cloud.recv()
      return cloud.get(key)
    }`,
    { timeoutMs: 120_000 },
  );
  const id = await api.startFunction(name, { key }, { consistency: 'repeatable-read' });
  const { text: address } = await api.event(id, { kind: 'log' });
  /** Wakes the paused invocation. Resolves to the waker's id when both have ended. */
  const resume = async () => {
    const { body } = await api.http.invokeFunction(`${name}_wake`, { id: address });
    await api.settled(id, body.invocation);
    return body.invocation;
  };
  return { id, resume };
}
