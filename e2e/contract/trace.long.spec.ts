/**
 * A trace that would be too long says what it leaves out.
 */
import { expect, test } from '../fixtures/contract-fixture.ts';

test('a function that reads without end is answered, and its trace says what it leaves out', async ({
  api,
  unique,
}) => {
  const name = unique('ask');
  await api.putFunction(
    name,
    `export default async (n, cloud) => {
      for (let i = 0; i < n; i += 1) await cloud.get('k' + (i % 10))
      return n
    }`,
    { timeoutMs: 60_000 },
  );
  const n = 300_000;
  const answer = await api.http.invokeFunction(
    name,
    { n },
    { consistency: 'causal', timeoutMs: 60_000 },
  );
  expect(answer.body).toMatchObject({ result: n, attempts: 1 });
  const events = await api.http.trace(answer.body.invocation);
  const reads = events.filter(({ kind }) => kind === 'cache.read').length;
  const omitted = events.filter(({ kind }) => kind === 'events.omitted');
  expect(reads).toBeGreaterThan(1_000);
  expect(omitted.at(-1)).toMatchObject({ node: name, reads: n - reads, writes: 0, messages: 0 });
  expect(events.map(({ kind }) => kind)).toContain('invocation.finished');
});
