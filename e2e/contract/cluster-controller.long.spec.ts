/**
 * The services of the controller on real machines, with their history, routes and endpoints.
 * The simulator has their rules (packages/simulator/src/scenarios/controller.sim.long.test.ts).
 */
import { expect, test } from '@playwright/test';
import {
  createApiKey,
  deleteApiKey,
  type InvocationPage,
  type InvocationResult,
  type InvocationStatus,
  listApiKeys,
  unwrap,
} from '@stormglass/client';
import { reportWait, shareCluster } from '../fixtures/cluster-fixture.ts';
import { DOUBLE_LEASE } from '../cluster/test-cluster.ts';
import { startCommand, writeFiles } from '../drivers/command-process.ts';
import { invoke, lambdaClientOf } from '../drivers/lambda-client.ts';
import { RawHttp } from '../drivers/raw-http.ts';

const shared = shareCluster({ env: DOUBLE_LEASE });

const ACCEPTED = 100;
/** So many of them have ended before the kill. Their burst reaches every machine. */
const EARLY = 16;
const ASYNC = { prefer: 'respond-async' };
/** Waits, so that runs are in progress whenever a machine dies. */
const COUNT = `export default async (key, ms, cloud) => {
  await cloud.sleep(ms)
  await cloud.merge(key, cloud.lattice.counter(1))
  return key
}`;

const count = (http: RawHttp, key: string, ms: number, headers = {}, root = '/api/v1') =>
  http.send<InvocationResult>(
    'POST',
    `${root}/functions/count/invocations`,
    { arguments: { key, ms } },
    headers,
  );
const valueOf = async (http: RawHttp, key: string, root = '/api/v1') =>
  (await http.get<{ value: unknown }>(`${root}/keys/${key}`)).body.value;
const endOf = async (http: RawHttp, id: string, root = '/api/v1') =>
  (await http.get<InvocationStatus>(`${root}/invocations/${id}?wait=60000`)).body;

/** Runs `work` for each number below `total`, some at a time. */
async function inLanes<T>(total: number, work: (at: number) => Promise<T>): Promise<T[]> {
  const results: T[] = [];
  let next = 0;
  const lane = async (): Promise<void> => {
    for (let at = next++; at < total; at = next++) results[at] = await work(at);
  };
  await Promise.all(Array.from({ length: 16 }, lane));
  return results;
}

/** Starts a schedule. The returned function waits for a later run, ends the schedule and judges its runs. */
async function startTicking(http: RawHttp): Promise<() => Promise<void>> {
  await http.putFunction(
    'tick',
    `export default (scheduledAt, cloud) => cloud.merge('tick/' + scheduledAt, cloud.lattice.counter(1))`,
  );
  await http.send('PUT', '/api/v1/triggers/tick', {
    function: 'tick',
    schedule: { everyMs: 1_000 },
  });
  const runs = async () =>
    (await http.get<InvocationPage>('/api/v1/invocations?trigger=tick&limit=100')).body.invocations;
  const untilNextRun = async () => {
    const newest = async () => (await runs())[0]?.invocation;
    const before = await newest();
    await expect.poll(newest, { intervals: [100] }).not.toBe(before);
  };
  await untilNextRun();
  return async () => {
    await untilNextRun();
    await http.send('DELETE', '/api/v1/triggers/tick');
    const ends = await Promise.all((await runs()).map(({ invocation }) => endOf(http, invocation)));
    const times = ends.map((end) => String(end.arguments?.['scheduledAt']));
    expect(new Set(times).size).toBe(times.length);
    for (const time of times) expect(await valueOf(http, `tick/${time}`), time).toBe(1);
  };
}

test('C7: accepted invocations and due times take effect once and are found, although the controller dies', async () => {
  const { cluster } = shared();
  const http = cluster.roaming();
  await http.putFunction('count', COUNT);
  const expectEachTickOnce = await startTicking(http);
  const controller = await cluster.controller();
  const accept = async (at: number, ms: number) => {
    const headers = { ...ASYNC, 'idempotency-key': `c7-${at}` };
    const { status, body } = await count(http, 'c7', ms, headers);
    expect([200, 202]).toContain(status);
    return body.invocation;
  };
  const early = await inLanes(EARLY, (at) => accept(at, 1_000));
  await Promise.all(early.map((id) => endOf(http, id)));
  // Some of these are in progress at the kill, and the last come after it.
  const later = await inLanes(ACCEPTED - EARLY, async (at) => {
    if (at === ACCEPTED / 2) await controller.killEverything();
    return accept(EARLY + at, (at % 5) ** 2 * 300);
  });
  const ids = [...early, ...later];
  const ends = await inLanes(ACCEPTED, (at) => endOf(http, ids[at] ?? ''));
  expect(ends.filter(({ status }) => status !== 'succeeded')).toEqual([]);
  expect(await valueOf(http, 'c7')).toBe(ACCEPTED);
  const machines = ends.map(({ workers = [] }) => Math.floor(Number(workers[0]?.slice(1)) / 16));
  expect(new Set(machines).size).toBe(3);
  const listed = await http.get<{ total: unknown }>(
    '/api/v1/invocations?function=count&with=total&limit=1',
  );
  expect(listed.body.total).toEqual({ runs: ACCEPTED, exact: true });
  await expectEachTickOnce();
  reportWait('longest request', http.longestWaitMs);
});

test('an idempotency key gives one effect and one answer through all machines concurrently', async () => {
  const { cluster } = shared();
  await cluster.roaming().putFunction('count', COUNT);
  const all = cluster.machines.map((_, index) => cluster.api(index).http);
  await inLanes(6, async (at) => {
    const answers = await Promise.all(
      all.map((http) => count(http, 'once', at % 3, { 'idempotency-key': `once-${at}` })),
    );
    const [first] = answers;
    expect(answers.map(({ status, body }) => [status, body])).toEqual(
      all.map(() => [200, first?.body]),
    );
    const events = await cluster.api(at).trace(first?.body.invocation ?? '');
    expect(events.map(({ kind }) => kind)).toEqual(
      expect.arrayContaining(['invocation.started', 'storage.merged', 'invocation.finished']),
    );
  });
  expect(await valueOf(cluster.roaming(), 'once')).toBe(6);
});

test('a space and all endpoints come back on the next controller, with functions, keys, runs and limits', async () => {
  const { cluster } = shared();
  const http = cluster.roaming();
  const root = '/api/v1/spaces/terns';
  await http.send('PUT', root, { title: 'Terns' });
  await http.send('PUT', `${root}/functions/count`, { source: COUNT });
  await inLanes(999, (at) => http.send('PUT', `${root}/keys/k${at}`, { value: at }));
  const accepted = await inLanes(4, () => count(http, 'runs', 400, ASYNC, root));
  await http.putFunction('count', COUNT);
  const endpoint = { method: 'POST', path: '/{key}', auth: 'none' };
  for (const space of [root, '/api/v1'])
    await http.send('PUT', `${space}/triggers/t`, {
      function: 'count',
      http: endpoint,
      arguments: { ms: 50 },
    });
  /** Calls the endpoint at the port of each running machine. */
  const everywhere = (space: string, key: string, headers = {}) =>
    Promise.all(
      cluster.running.map(async ({ url }) => {
        const trigger = await new RawHttp(url).get<{ url: string }>(`${space}/triggers/t`);
        const answer = await fetch(trigger.body.url.replace('{key}', key), {
          method: 'POST',
          headers,
        });
        expect(await answer.text()).toBe(key);
        return {
          machine: answer.headers.get('stormglass-machine'),
          run: answer.headers.get('x-invocation-id'),
        };
      }),
    );
  const served = await everywhere('/api/v1', 'each');
  expect(new Set(served.map(({ machine }) => machine)).size).toBe(3);
  for (const { machine, run } of served) expect(run).toMatch(new RegExp(`-${machine}$`, 'u'));
  const hooked = await everywhere('/api/v1', 'hook', { 'idempotency-key': 'hook' });

  await (await cluster.controller()).killEverything();
  await cluster.whenSettled();

  const ends = await Promise.all(accepted.map(({ body }) => endOf(http, body.invocation, root)));
  expect(ends.map(({ status }) => status)).toEqual(accepted.map(() => 'succeeded'));
  expect(await valueOf(http, 'runs', root)).toBe(4);
  await everywhere(root, 'runs');
  hooked.push(...(await everywhere('/api/v1', 'hook', { 'idempotency-key': 'hook' })));
  expect(new Set(hooked.map(({ run }) => run)).size).toBe(1);
  expect(await valueOf(http, 'hook')).toBe(1);
  expect((await http.get(root)).body).toMatchObject({ title: 'Terns' });
  expect((await http.send('PUT', `${root}/keys/more`, { value: 1 })).body).toMatchObject({
    type: 'space-full',
  });
  expect((await http.send('DELETE', root)).status).toBeLessThan(300);
  expect((await http.get(root)).status).toBe(404);
});

test('every machine answers Lambda Invoke, and none after the API key is revoked', async () => {
  const { cluster } = shared();
  const { client } = cluster.api();
  await cluster.api().putFunction('greet', `export default () => console.log('hello')`);
  const key = await unwrap(createApiKey(client, { functions: ['greet'] }));
  const urls = await Promise.all(
    cluster.machines.map(
      async (_, index) => (await unwrap(listApiKeys(cluster.api(index).client)))[0]?.url ?? '',
    ),
  );
  expect(new Set(urls).size).toBe(3);
  const expectAll = async (input: Parameters<typeof invoke>[2], answer: object) => {
    const calls = urls.map((url) => invoke(lambdaClientOf({ ...key, url }), 'greet', input));
    expect(await Promise.all(calls)).toMatchObject([answer, answer, answer]);
  };
  await expectAll({ LogType: 'Tail' }, { log: expect.stringContaining('\thello\n') });
  await expectAll({ InvocationType: 'Event' }, { StatusCode: 202 });
  await unwrap(deleteApiKey(client, key.id));
  await expectAll({}, { error: '403 UnrecognizedClientException' });
});

const reviewedOf = (wait: string, mark: string) => ({
  'functions/pack.js': `export default (answer) => { if (!answer) throw new Error('no'); return '${mark}' }`,
  'functions/page.js': `export default (failure, cloud) => cloud.put('paged', failure.invocation)`,
  'triggers/page.json': { function: 'page', failure: { function: 'pack' } },
  'dags/reviewed.json': {
    nodes: [
      { id: wait, wait: {} },
      { id: 'pack', function: 'pack' },
    ],
    edges: [{ from: wait, to: 'pack', parameter: 'answer' }],
  },
});

test('a hold and a move outlive the controller, and a failure on any machine is reported', async () => {
  const { cluster } = shared();
  const controller = await cluster.controller();
  const { url } = cluster.machine(cluster.machines.indexOf(controller) + 1);
  const http = new RawHttp(url);
  const run = async (...args: string[]) => {
    const { stdout, stderr } = await startCommand(args, { STORMGLASS_URL: url }).ended;
    return stdout + stderr;
  };
  const folder = test.info().outputPath('reviewed');
  writeFiles(folder, reviewedOf('review', 'old'));
  await run('deploy', folder);
  const { invocation: id } = (await http.invokeDag('reviewed')).body;
  writeFiles(folder, reviewedOf('review', 'new'));
  expect(await run('deploy', folder, '--move')).toContain('1 run moved');
  writeFiles(folder, reviewedOf('approve', 'newest'));
  await run('deploy', folder);
  expect(await run('move', id, '--rename', 'review=approve')).toContain('1 run moved');

  await run('hold', '--all');
  const pack = () => http.invokeFunction('pack', { answer: false });
  expect(await pack()).toMatchObject({ status: 503, body: { type: 'on-hold' } });
  await controller.killEverything();
  await cluster.whenSettled();
  await http.send('POST', `/api/v1/invocations/${id}/resume`, { node: 'review', value: true });
  expect(await run('holds')).toMatch(/^everything .* 1 wait/u);
  expect(await run('runs', 'reviewed')).toContain('dags/reviewed  on hold');
  expect(await run('runs', id)).toContain('suspended (on hold)');
  expect((await pack()).status).toBe(503);
  await run('unhold', '--all');
  expect(await endOf(http, id)).toMatchObject({ status: 'succeeded', result: 'newest' });

  const leader = await cluster.controller();
  const other = cluster.running.find((each) => each !== leader)?.url ?? '';
  const failed = await new RawHttp(other).invokeFunction('pack', { answer: false });
  await expect.poll(() => valueOf(http, 'paged')).toBe(failed.body.invocation);
});
