/**
 * Machines leave in order, join, or are refused, while a cluster is under load.
 */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, test } from '@playwright/test';
import { reportWait, shareCluster } from '../fixtures/cluster-fixture.ts';
import { CountingLoad } from '../cluster/counting-load.ts';
import { RoamingClient } from '../cluster/roaming-client.ts';
import { LONG_LEASE } from '../cluster/test-cluster.ts';
import { RawStream } from '../drivers/raw-stream.ts';
import { RawHttp } from '../drivers/raw-http.ts';
import { ServerProcess } from '../drivers/server-process.ts';

/** The fewest after which new writer ids would break the bound below. The simulator's C11 has sixty. */
const REPLACEMENTS = 4;

const shared = shareCluster({ env: LONG_LEASE });

test("C11: machines are replaced one by one without an error, and a hot counter's clock stops growing", async () => {
  test.slow();
  const { cluster } = shared();
  // Like a load balancer, the client heeds /readyz: TCP resets a connection made just as a port closes.
  const ready = new Set(cluster.machines.map(({ url }) => url));
  const client = new RoamingClient(() => [...ready]);
  const load = await CountingLoad.start(client);
  for (let count = 0; count < REPLACEMENTS; count += 1) {
    const machine = cluster.machine(count);
    const stopped = machine.stop();
    const isReady = () =>
      cluster
        .api(count)
        .http.get('/readyz')
        .then(
          ({ status }) => status === 200,
          () => false,
        );
    await expect.poll(isReady, { intervals: [25] }).toBe(false);
    ready.delete(machine.url);
    await stopped;
    expect(machine.exitCode).toBe(0);
    await cluster.startAll();
    ready.add(machine.url);
    await load.progress();
    expect(client.errors).toEqual([]);
  }
  await load.finish();
  reportWait('longest wait', client.longestWaitMs);
  expect(client.errors).toEqual([]);
  // With new writer ids, each process would have left a family of its own. Its slots depend on the timing.
  const writers = Object.keys((await cluster.api().key(load.counters[0]!)).version);
  const families = new Set(writers.map((writer) => writer.replace(/-\d+$/u, '')));
  expect(families.size, String(writers)).toBeLessThanOrEqual(
    cluster.machines.length * Number(cluster.env['WORKERS_MAX']),
  );
});

const UNTIL_MESSAGE = `export default async (name, cloud) => {
  await cloud.put('began:' + name, cloud.id)
  await cloud.flush()
  return name === 'long' ? (await cloud.recv()).message : name
}`;

test('a controller that stops hands over while its call runs, and the call keeps its slot', async () => {
  const { cluster } = shared();
  const controller = await cluster.controller();
  const id = await cluster.idOf(controller);
  const api = cluster.api(cluster.machines.indexOf(controller) + 1);
  await api.putFunction('turn', UNTIL_MESSAGE, {
    consistency: 'lww',
    timeoutMs: 60_000,
    limits: [{ concurrent: 1 }],
  });
  const call = (name: string, headers = {}) =>
    api.http.send<{ invocation: string }>(
      'POST',
      '/api/v1/functions/turn/invocations',
      { arguments: { name } },
      headers,
    );
  const long = call('long');
  await expect.poll(() => api.findKey('began:long')).toBeDefined();
  const stopped = controller.stop();
  const machines = async () => (await api.http.get('/api/v1/cluster')).body.machines;
  await expect
    .poll(machines)
    .toContainEqual(expect.objectContaining({ id, state: 'draining', isController: false }));
  expect((await call('refused')).status).toBe(429);
  const run = `/api/v1/invocations/${(await call('held', { prefer: 'respond-async' })).body.invocation}`;
  expect((await api.http.get(run)).body).toMatchObject({ heldBy: { limit: 0 } });
  // A change is answered only when the former controller has it too.
  await api.putFunction('tell', "export default (to, cloud) => cloud.send(to, 'over')");
  await api.invokeFunction('tell', { to: (await api.key('began:long')).value });
  expect(await long).toMatchObject({ status: 200, body: { result: 'over' } });
  expect((await api.http.get(`${run}?wait=60000`)).body).toMatchObject({ result: 'held' });
  await stopped;
  expect(controller.exitCode).toBe(0);
  const kinds = (await api.trace((await long).body.invocation)).map(({ kind }) => kind);
  expect(kinds).toEqual(
    expect.arrayContaining(['invocation.started', 'function.finished', 'invocation.finished']),
  );
});

test('a machine that is stopped while it starts hands over what it has been given', async () => {
  const { cluster } = shared();
  using stream = await RawStream.open((await cluster.controller()).url);
  stream.subscribe({ since: stream.helloSeq });
  const changes = () =>
    stream.events.map(({ change }) => String(change)).filter((one) => one.startsWith('machine-'));
  const machine = await ServerProcess.create({ env: cluster.env });
  const started = machine.start().catch(() => undefined);
  try {
    await expect.poll(changes, { intervals: [5] }).toEqual(['machine-joined']);
  } finally {
    await Promise.all([machine.dispose(), started]);
  }
  await expect.poll(changes).toEqual(['machine-joined', 'machine-left']);
  expect(machine.exitCode).toBe(0);
});

test('a machine with bad settings is refused with the remedy, and the cluster continues', async () => {
  const { cluster, engine } = shared();
  const { password } = engine.primary;
  const wall = createServer((socket) => socket.destroy())
    .listen(0, '127.0.0.1')
    .unref();
  await once(wall, 'listening');
  const load = await CountingLoad.start(cluster.roaming());
  const cases = [
    [
      { ENGINE: cluster.env['ENGINE']!.replace(password, `${password}x`) },
      /Correct the user and the password/u,
    ],
    [{ STORMGLASS_TOKEN: 'another-token-than-the-cluster-has' }, /STORMGLASS_TOKEN/u],
    [{ STORAGE_NODES: '5' }, /STORAGE_NODES/u],
  ] as const;
  await Promise.all(
    cases.map(async ([env, remedy]) => {
      const machine = await ServerProcess.create({
        env: { ...cluster.env, LOG_LEVEL: 'debug', ...env },
      });
      try {
        await expect(machine.start()).rejects.toThrow('exit code 1');
        await expect.poll(() => machine.output.trim().split('\n').at(-1)).toMatch(remedy);
        expect(machine.output).not.toContain(password);
      } finally {
        await machine.dispose();
      }
    }),
  );
  await test.step('one that the others cannot reach waits, holds up no change, and stops in order', async () => {
    const CLUSTER_ADDRESS = `127.0.0.1:${(wall.address() as AddressInfo).port}`;
    const machine = await ServerProcess.create({ env: { ...cluster.env, CLUSTER_ADDRESS } });
    try {
      const ended = expect(machine.start()).rejects.toThrow('exit code 0');
      await expect.poll(() => machine.output).toContain('CLUSTER_ADDRESS');
      const http = new RawHttp(machine.url);
      expect((await http.get('/healthz')).status).toBe(200);
      expect(await http.get('/readyz')).toMatchObject({
        status: 503,
        body: { conditions: [{ type: 'machine-unreachable' }] },
      });
      expect(
        (await cluster.roaming().putFunction('meanwhile', 'export default () => 1')).status,
      ).toBe(201);
      await machine.stop();
      await ended;
    } finally {
      await machine.dispose();
    }
  });
  wall.close();
  await load.finish();
  expect(cluster.running).toHaveLength(3);
});
