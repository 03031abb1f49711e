/**
 * A DAG spans machines, because one of its functions needs a label, or Python.
 */
import { hash, randomBytes } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { expect, test } from '@playwright/test';
import { type InvocationResult, putBlob, unwrap } from '@stormglass/client';
import type { WorkerStatus } from '@stormglass/contract';
import { buildWheels, pipWith, pythonForTests } from '../../tools/test/python.mjs';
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

const { python, withoutPython } = pythonForTests();

let engine: TestEngine | undefined;
let cluster: TestCluster;

test.skip(...withoutPostgres);
test.beforeEach(async () => {
  engine = await TestEngine.start();
  cluster = await TestCluster.create(await engine.newDatabase());
  const withPython = { PYTHON: python, ...pipWith(test.info().outputDir) };
  await cluster.machine(0).start({ env: withPython });
  const envs = [withPython, { PYTHON: '/nonexistent/python' }];
  await Promise.all(
    envs.map((env, at) => cluster.machine(at + 1).start({ env: { ...env, LABELS: 'gpu,big' } })),
  );
  await cluster.whenSettled();
});
test.afterEach(async () => {
  if (test.info().status !== 'passed') process.stdout.write(cluster.output);
  await cluster.dispose();
  await engine?.dispose();
});

/** The third machine has no Python, and the first no label. So the second installs, fetches and lends. */
async function callPython(ids: readonly string[]): Promise<void> {
  const { outputDir } = test.info();
  mkdirSync(outputDir, { recursive: true });
  buildWheels(python, outputDir, [['greet', '1.0']]);
  const model = randomBytes(3_000_000);
  const blob = { sha256: hash('sha256', model), bytes: model.length };
  const { client, http } = cluster.api(2);
  await unwrap(putBlob(client, blob.sha256, new Blob([model])));
  const source = `import greet, hashlib
def main():
    return [greet.VERSION, hashlib.sha256(open("model.bin", "rb").read()).hexdigest()]`;
  const fields = { language: 'python', packages: { greet: '*' }, needs: ['big'], memoryMb: 512 };
  const functions = [{ name: 'greeting', source, ...fields, blobs: { 'model.bin': blob } }];
  const deploy = { stormglass: 1, deploy: true, onConflict: 'replace', functions };
  expect((await http.send('POST', '/api/v1/bundles', deploy)).body).not.toHaveProperty('warnings');
  const isWarm = ({ executors }: WorkerStatus) =>
    executors[0]?.pinnedFunctions.includes('greeting');
  await expect
    .poll(async () => (await cluster.status()).workers.filter(isWarm).map(({ machine }) => machine))
    .toEqual([ids[1]]);
  expect((await cluster.api(2).invokeFunction('greeting')).result).toEqual(['1.0', blob.sha256]);
  const { machines = [], workers } = await cluster.status();
  const hasPython = (id: string) =>
    machines.find((machine) => machine.id === id)?.python !== undefined;
  expect(ids.map((id) => hasPython(id))).toEqual([true, true, false]);
  expect(workers.find(({ lentTo }) => lentTo === ids[2])).toMatchObject({ machine: ids[1] });
}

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
  const lent = async () =>
    (await cluster.status()).workers.filter(({ lentTo }) => lentTo === ids[0]);
  if (!withoutPython[0]) await test.step('a machine without Python borrows', () => callPython(ids));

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
