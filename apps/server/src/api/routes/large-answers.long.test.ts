// A DAG so large that a thread reads it.
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

test('the refusal of a DAG lists its first 1,000 problems', async () => {
  await using server = await makeTestApp();
  await server.send('PUT', '/api/v1/functions/f', { source: 'export default (x) => x' });
  const nodes = Array.from({ length: 1_200 }, (_, index) => ({ id: `n${index}`, function: 'f' }));
  const edges = nodes.map(({ id }) => ({ from: id, to: id, parameter: 'x' }));
  const refusal = (await server.send('PUT', '/api/v1/dags/loops', { nodes, edges })).json();
  expect(refusal).toMatchObject({ status: 400, cycle: ['n0'] });
  expect(refusal.problems).toHaveLength(1_000);
});
