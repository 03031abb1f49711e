// Objectives of calls that really compute, which only the real clock can measure.
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

/** No period of the autoscaler ends. */
const scalingClock = {
  nowMs: () => 0,
  cpuMs: () => 0,
  cores: () => 2,
  atEndOfTurn: setImmediate,
  after: () => () => undefined,
};

test('real calls are measured immediately, and the function that no machine makes quicker is named', async () => {
  await using server = await makeTestApp({ scalingClock });
  const invoke = (name: string) => server.send('POST', `/api/v1/functions/${name}/invocations`, {});
  const compare =
    'export default (x) => { const end = Date.now() + 30; while (Date.now() < end); }';
  await server.send('PUT', '/api/v1/functions/f', {
    source: 'export default () => 1',
    objective: { p99Ms: 600_000 },
  });
  await server.send('PUT', '/api/v1/functions/compare', { source: compare });
  await server.send('PUT', '/api/v1/functions/nap', {
    source: `export default async (cloud) => { await cloud.put('k', 1); await new Promise((wake) => setTimeout(wake, 30)); }`,
    objective: { p95Ms: 5 },
  });
  await server.send('PUT', '/api/v1/dags/d', {
    nodes: [
      { id: 'a', function: 'compare' },
      { id: 'b', function: 'f' },
      { id: 'c', function: 'compare' },
    ],
    edges: [{ from: 'b', to: 'c', parameter: 'x' }],
    objective: { p99Ms: 5 },
  });
  await Promise.all([invoke('f'), invoke('nap')]);
  const body = { arguments: { a: { x: 1 } } };
  expect((await server.send('POST', '/api/v1/dags/d/invocations', body)).statusCode).toBe(200);
  const { objectives, unmet, wanted } = (
    await server.send('GET', '/api/v1/cluster/scaling')
  ).json();
  expect(objectives).toMatchObject([
    {
      of: 'dags/d',
      isMet: false,
      cause: expect.stringMatching(/^`compare` computes for \d+ of the/u),
    },
    { of: 'functions/f', percentile: 99, isMet: true, budgetLeft: 1 },
    { of: 'functions/nap', percentile: 95, isMet: false, cause: expect.any(String) },
  ]);
  expect(objectives[2]?.time?.waitingMs).toBeGreaterThan(25);
  expect(objectives[2]?.time?.storingMs).toBeGreaterThan(0);
  expect(unmet[0]).toMatch(/^p99 of the DAG d is .* More machines would not help\.$/u);
  expect(wanted).toBe(1);
  const metrics = (await server.send('GET', '/metrics')).body;
  expect(metrics).toContain('stormglass_machines_wanted 1\n');
  expect(metrics).toContain('stormglass_objective_met{of="dags/d"} 0\n');
});
