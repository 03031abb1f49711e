/**
 * A DAG spans machines, because one of its functions needs a label.
 */
import { expect, test } from '@playwright/test';
import type { InvocationResult } from '@stormglass/client';
import { TestCluster } from '../cluster/test-cluster.ts';
import { TestEngine, withoutPostgres } from '../cluster/test-engine.ts';

const CLIENTS = 3;
const counting = (name: string, returned: string): string => `export default async (x, cloud) => {
  await cloud.merge('${name}', cloud.lattice.counter(1))
  return ${returned}
}`;
const FUNCTIONS = {
  before: { source: counting('before', 'x') },
  infer: { source: counting('infer', 'cloud.id'), needs: ['gpu'] },
  after: { source: counting('after', '[x, cloud.id]') },
};
const DAG = {
  nodes: Object.keys(FUNCTIONS).map((id) => ({ id, function: id })),
  edges: [
    { from: 'before', to: 'infer', parameter: 'x' },
    { from: 'infer', to: 'after', parameter: 'x' },
  ],
};

let engine: TestEngine | undefined;
let cluster: TestCluster;

test.skip(...withoutPostgres);
test.beforeEach(async () => {
  engine = await TestEngine.start();
  cluster = await TestCluster.create(await engine.newDatabase());
  await cluster.machine(0).start();
  await Promise.all([1, 2].map((at) => cluster.machine(at).start({ env: { LABELS: 'gpu,big' } })));
  await cluster.whenSettled();
});
test.afterEach(async () => {
  if (test.info().status !== 'passed') process.stdout.write(cluster.output);
  await cluster.dispose();
  await engine?.dispose();
});

test('C18: a node runs only where its label is; when that machine dies, on another or nowhere', async () => {
  const { http } = cluster.api(0);
  for (const [name, body] of Object.entries(FUNCTIONS))
    expect((await http.send('PUT', `/api/v1/functions/${name}`, body)).status).toBe(201);
  expect((await http.send('PUT', '/api/v1/dags/d', DAG)).status).toBe(201);
  const invoke = () =>
    http.send<InvocationResult>('POST', '/api/v1/dags/d/invocations', {
      arguments: { before: { x: 1 } },
      consistency: 'causal',
    });
  const ids = await Promise.all(cluster.machines.map((machine) => cluster.idOf(machine)));
  const lent = async () => (await cluster.status()).workers.filter(({ lentTo }) => lentTo);

  const first = await invoke();
  const [worker] = await lent();
  expect(worker).toMatchObject({ lentTo: ids[0] });
  expect(first.body.result).toEqual([
    expect.stringContaining(`${worker!.id}/`),
    expect.stringContaining('w1/'),
  ]);
  const { machines } = await cluster.status();
  expect(machines?.find(({ id }) => id === worker!.machine)?.labels).toEqual(['gpu', 'big']);

  let calls = 1;
  const load = { isOver: false };
  const clients = Array.from({ length: CLIENTS }, async () => {
    while (!load.isOver) {
      const { status, body } = await invoke();
      expect(status, JSON.stringify(body)).toBe(200);
      calls += 1;
    }
  });
  const progress = async (goal = calls + 3 * CLIENTS) => {
    const reached = expect.poll(() => calls, { timeout: 40_000 }).toBeGreaterThan(goal);
    await Promise.race([reached, ...clients]);
  };
  await progress();
  const dying = ids.indexOf(worker!.machine!);
  await cluster.machine(dying).killEverything();
  await progress();
  load.isOver = true;
  await Promise.all(clients);
  expect((await lent()).map(({ machine }) => machine)).toEqual([ids[3 - dying]]);

  await cluster.machine(3 - dying).stop();
  expect(await invoke()).toMatchObject({
    status: 503,
    body: { type: 'no-placement', function: 'infer' },
  });
  for (const key of Object.keys(FUNCTIONS))
    expect((await cluster.api(0).key(key)).value, key).toBe(calls);
  expect(await lent()).toEqual([]);
});
