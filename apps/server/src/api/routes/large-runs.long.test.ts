// Runs whose values are too large to be handled in one piece.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

test('large results of several sinks are the same in answer, status and list', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'large-runs-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await using server = await makeTestApp({
    history: { path: join(folder, 'runs.db'), bytesMax: 64 * 1024 * 1024 },
  });
  const { send } = server;
  await send('PUT', '/api/v1/functions/same', { source: 'export default (x = undefined) => x' });
  const nodes = ['a', 'b', 'c', 'd'].map((id) => ({ id, function: 'same' }));
  await send('PUT', '/api/v1/dags/wide', { nodes, edges: [] });
  const results = { a: 'ä😀'.repeat(500_000), c: 1, d: 'd'.repeat(100_000) };
  const args = Object.fromEntries(Object.entries(results).map(([node, x]) => [node, { x }]));
  const answer = (await send('POST', '/api/v1/dags/wide/invocations', { arguments: args })).json();
  expect(answer.results).toEqual(results);
  const status = (await send('GET', `/api/v1/invocations/${answer.invocation}`)).json();
  expect([status.arguments, status.results]).toEqual([args, results]);
  const [listed] = (await send('GET', '/api/v1/invocations?result=ddd')).json().invocations;
  expect(listed.resultPreview).toMatch(/^\{"a":"ä😀/u);
});
