/** A trace in which two values of one key meet. */
import { expect } from '@playwright/test';
import type { ApiDriver } from '../drivers/api-driver.ts';
import type { StreamEvent } from '../drivers/raw-http.ts';

const READ = 'export default async (key, a, b, cloud) => { await cloud.get(key) }';
const WRITE =
  'export default async (key, value, cloud) => { await cloud.put(key, `secret ${value}`); return 1 }';

export const ofKind = (events: readonly StreamEvent[], kind: string) =>
  events.filter((event) => event.kind === kind);

/** Two branches write `name` side by side, and a third node reads both values. */
export async function traceOfConflict(
  api: ApiDriver,
  name: string,
): Promise<readonly StreamEvent[]> {
  await api.putFunction(`${name}_write`, WRITE);
  await api.putFunction(`${name}_read`, READ);
  await api.putDag(name, {
    nodes: [
      { id: 'a', function: `${name}_write` },
      { id: 'b', function: `${name}_write` },
      { id: 'end', function: `${name}_read` },
    ],
    edges: ['a', 'b'].map((from) => ({ from, to: 'end', parameter: from })),
  });
  const args = { a: { key: name, value: 'a' }, b: { key: name, value: 'b' }, end: { key: name } };
  const answer = await api.http.invokeDag(name, args, { consistency: 'causal' });
  expect(answer.status).toBe(200);
  return api.http.trace(answer.body.invocation);
}
