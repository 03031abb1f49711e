import type { Objective, ScalingHistory, ScalingStatus } from '@stormglass/contract';
import { type Failure, must } from '@stormglass/core';
import { type MessageOf, PLAN_PERIOD_MS } from '@stormglass/runtime';
import { expect, test, vi } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startTestCluster, type TestCluster } from '../../testkit/test-cluster.ts';
import { endpointsOf } from '../../testkit/test-endpoints.ts';
import { startTestMachines } from '../../testkit/test-machines.ts';

const SCALING = '/api/v1/cluster/scaling';
const DAY_MS = 86_400_000;
const source = 'export default () => 1';

interface Calls {
  readonly elapsedMs: number;
  readonly computingMs?: number;
  readonly outsideMs?: number;
}

/** A server with one worker, whose scaling follows a clock that the test moves. */
async function start(restarts?: TestCluster, wallMs = Date.now()) {
  const cluster = await startTestCluster(restarts && { restarts });
  const observing = vi.spyOn(cluster.client, 'observeCalls');
  let nowMs = 0;
  let wake: (() => Promise<void>) | undefined;
  const after = (_delayMs: number, next: () => Promise<void>) => {
    wake = next;
    return () => undefined;
  };
  const scalingClock = {
    nowMs: () => nowMs,
    cpuMs: () => 0,
    cores: () => 2,
    atEndOfTurn: setImmediate,
    after,
  };
  const server = await makeTestApp({ cluster, scalingClock, nowMs: () => wallMs + nowMs });
  const [observe] = must(observing.mock.calls[0], 'the app observes the calls');
  const invoke = (name = 'f') => server.send('POST', `/api/v1/functions/${name}/invocations`, {});
  const status = async () => (await server.send('GET', SCALING)).json<ScalingStatus>();
  return {
    ...server,
    invoke,
    status,
    put: (objective?: Objective) =>
      server.send('PUT', '/api/v1/functions/f', { source, objective }),
    /** Tells of calls of `f` as the gateway does. Without `took` they never end. */
    arrive: (count: number, took?: Calls): void => {
      const { elapsedMs = 0, computingMs = 0, outsideMs = 0 } = took ?? {};
      const us = computingMs * 1_000;
      const path = [us, 0, 0, outsideMs * 1_000, us, 'f', us] as const;
      const answer = { attempts: 1, time: { elapsedUs: elapsedMs * 1_000, commitUs: 0, path } };
      for (let index = 0; index < count; index += 1) {
        observe(
          { target: { function: 'f' } } as MessageOf<'scheduler.invoke'>,
          took ? Promise.resolve(answer as MessageOf<'invoked'>) : new Promise(() => {}),
        );
      }
    },
    /** Tells of a call of `f` that its full line has refused. */
    refuse: (failure: Failure, fullForMs: number): void => {
      const answer = { attempts: 0, failure, refusal: 'queue', fullForMs };
      observe(
        { target: { function: 'f' } } as MessageOf<'scheduler.invoke'>,
        Promise.resolve(answer as MessageOf<'invoked'>),
      );
    },
    pass: (ms: number): void => void (nowMs += ms),
    endPeriod: async (): Promise<ScalingStatus> => {
      nowMs += PLAN_PERIOD_MS;
      await wake?.();
      return status();
    },
    history: async () => (await server.send('GET', `${SCALING}/history`)).json<ScalingHistory>(),
  };
}

test('an objective is part of a version, of a bundle, and stays when only the source is sent', async () => {
  await using server = await start();
  const objective = { p95Ms: 50, rate: 10 };
  await server.put(objective);
  const dag = { nodes: [{ id: 'a', function: 'f' }], objective: { p99Ms: 80 } };
  await server.send('PUT', '/api/v1/dags/d', dag);
  const headers = { 'content-type': 'text/javascript' };
  await server.app.inject({ method: 'PUT', url: '/api/v1/functions/f', headers, payload: source });
  const bundle = (await server.send('GET', '/api/v1/bundle')).json();
  expect(bundle).toMatchObject({ functions: [{ objective }], dags: [dag] });
  await server.put();
  expect((await server.send('GET', '/api/v1/functions/f')).json()).not.toHaveProperty('objective');
  expect((await server.send('GET', '/api/v1/functions/f/versions/2')).json()).toMatchObject({
    objective,
  });
  const imported = await server.send('POST', '/api/v1/bundles', {
    ...bundle,
    onConflict: 'replace',
  });
  expect(imported.json()).toMatchObject({ updated: ['functions/f'], unchanged: ['dags/d'] });
  expect((await server.status()).objectives.map(({ of }) => of)).toEqual(['dags/d', 'functions/f']);
  for (const bad of [{}, { p95Ms: 1, p99Ms: 2 }, { p99Ms: 0 }, { p99Ms: 1, rate: -1 }])
    expect((await server.put(bad)).json()).toMatchObject({ type: 'invalid-request' });
});

test("a function's objective counts each of its calls in a DAG once, without the time of other nodes", async () => {
  await using server = await start();
  await server.put({ p99Ms: 600_000 });
  await server.send('PUT', '/api/v1/functions/nap', {
    source: 'export default (x) => new Promise((wake) => setTimeout(wake, 30, x))',
  });
  await server.send('PUT', '/api/v1/functions/last', {
    source: 'export default (x, y) => { throw new Error() }',
    objective: { p99Ms: 0.001 },
  });
  await server.send('PUT', '/api/v1/dags/d', {
    nodes: Object.entries({ a: 'f', b: 'nap', c: 'nap', d: 'last' }).map(([id, name]) => ({
      id,
      function: name,
    })),
    edges: ['abx', 'acx', 'bdx', 'cdy'].map(([from, to, parameter]) => ({ from, to, parameter })),
    objective: { p99Ms: 600_000 },
  });
  const invoke = () => server.send('POST', '/api/v1/dags/d/invocations', { trace: 'off' });
  await invoke();
  const [dag, first, last] = (await server.status()).objectives;
  expect(first?.time?.computingMs).toBeGreaterThan(0);
  expect(last).toMatchObject({ isMet: false, cause: expect.stringContaining('`last` computes') });
  expect(dag!.nowMs - first!.nowMs - last!.nowMs).toBeGreaterThan(25);

  await server.send('PUT', '/api/v1/functions/last', { source: 'export default (x, y) => 1' });
  const answers: Promise<MessageOf<'invoked'>>[] = [];
  server.cluster.client.observeCalls((_, answered) => answers.push(answered));
  await invoke();
  expect((await answers[0])?.nodeTimes).toMatchObject([{ function: 'f' }]);
});

test('C17: a load of four times is answered in one period, and its end without flapping', async () => {
  await using server = await start();
  const call = { elapsedMs: 100, computingMs: 100 };
  server.arrive(75, call);
  server.arrive(500, { elapsedMs: 900, outsideMs: 900 });
  expect(await server.endPeriod()).toMatchObject({ wanted: 1, unmet: [] });
  // Half of the calls still wait, and count all the same.
  server.arrive(150, call);
  server.arrive(150);
  expect(await server.endPeriod()).toMatchObject({
    machines: 1,
    wanted: 3,
    unmet: [expect.stringContaining('without `ENGINE`')],
  });
  for (let period = 0; period < 60; period += 1) {
    server.arrive(period % 2 === 0 ? 60 : 90, call);
    await server.endPeriod();
  }
  const { samples, decisions } = await server.history();
  expect(samples[1]).toMatchObject({ callsPerSecond: 20, workersLoad: 2, p99Ms: 100 });
  expect(samples.filter(({ wanted }) => wanted === 3)).toHaveLength(40);
  expect(decisions).toMatchObject([
    { type: 'machines', add: 2 },
    { add: -2, wanted: 1 },
  ]);
});

test('settings take effect immediately and survive a restart, as the budget does for 30 days', async () => {
  const first = await start();
  const objective = { p99Ms: 50 };
  const changed = await first.send('PUT', SCALING, { objective, machinesMin: 2, machinesMax: 4 });
  expect(changed.json()).toMatchObject({ wanted: 2, why: 'The minimum is 2 machines.' });
  const crossed = await first.send('PUT', SCALING, { machinesMax: 1 });
  expect(crossed.json()).toMatchObject({ type: 'invalid-request' });
  first.arrive(99, { elapsedMs: 10, computingMs: 1 });
  first.arrive(1, { elapsedMs: 90, computingMs: 1 });
  expect((await first.endPeriod()).objectives).toMatchObject([{ nowMs: 10, budgetLeft: 1 }]);
  first.arrive(2, { elapsedMs: 90, computingMs: 1 });
  const budgetLeft = 1 - PLAN_PERIOD_MS / (0.001 * 30 * DAY_MS);
  const time = { waitingMs: 89, computingMs: 1 };
  const { objectives } = await first.endPeriod();
  expect(objectives).toMatchObject([{ of: 'cluster', isMet: false, time, budgetLeft }]);
  expect(objectives[0]).not.toHaveProperty('cause');
  await first.app.close();

  const second = await start(first.cluster);
  expect(await second.status()).toMatchObject({
    settings: { objective, machinesMin: 2, machinesMax: 4, isPaused: false },
    objectives: [{ isMet: true, nowMs: 0, budgetLeft }],
  });
  await second.app.close();
  await using later = await start(second.cluster, Date.now() + 32 * DAY_MS);
  expect((await later.status()).objectives).toMatchObject([{ budgetLeft: 1 }]);
  expect((await later.send('PUT', SCALING, { objective: null })).json().objectives).toEqual([]);
});

test('an SLA refuses calls above its rate while it is missed, and tries ever less often without', async () => {
  await using server = await start();
  await server.put({ p95Ms: 60_000, rate: 2 });
  const burst = () => Promise.all([1, 2, 3].map(() => server.invoke()));
  const isLimited = async () => (await burst()).some(({ statusCode }) => statusCode === 503);
  const miss = async (): Promise<void> => {
    server.arrive(10, { elapsedMs: 90_000 });
    await server.endPeriod();
  };
  const periodsLimited = async (): Promise<number> => {
    let periods = 0;
    for (; await isLimited(); periods += 1) await server.endPeriod();
    return periods;
  };
  expect(await isLimited()).toBe(false);
  await miss();
  const answers = await burst();
  expect(answers.map(({ statusCode }) => statusCode)).toEqual([200, 200, 503]);
  expect(answers[2]?.json()).toMatchObject({ type: 'overloaded' });
  expect(answers[2]?.headers).toHaveProperty('retry-after');
  expect(await periodsLimited()).toBe(4);
  await miss();
  expect(await periodsLimited()).toBe(8);
  await miss();
  await server.put({ p95Ms: 600_000, rate: 2 });
  expect(await isLimited()).toBe(false);
});

test('the controller judges the calls of all machines, and each refuses above its share', async () => {
  const [first, second] = await startTestMachines(2, { hasHistory: false });
  if (first === undefined || second === undefined) throw new Error('two machines start');
  await second.cluster.supervisor.addWorker();
  await first.send('PUT', '/api/v1/functions/f', {
    source,
    objective: { p99Ms: 0.001, rate: 0.01 },
  });
  const invoke = async () =>
    (await second.send('POST', '/api/v1/functions/f/invocations', {})).statusCode;
  expect([await invoke(), await invoke()]).toEqual([200, 200]);
  const isMissed = async () =>
    (await second.send('GET', SCALING)).json().objectives[0].isMet === false;
  await expect.poll(isMissed).toBe(true);
  await expect.poll(invoke).toBe(503);
  expect((await first.send('GET', SCALING)).json()).toMatchObject({ machines: 2, wanted: 2 });
});

test('after a change of machines, waiting for storage is not named as beyond any machine', async () => {
  const [first, second] = await startTestMachines(2, { hasHistory: false });
  const { send, cluster } = must(first, 'it starts');
  await cluster.supervisor.addWorker();
  await send('PUT', '/api/v1/functions/f', {
    source: `export default async (cloud) => { for (let at = 0; at < 30; at += 1) await cloud.get('k' + at) }`,
    objective: { p99Ms: 0.001 },
  });
  await second?.end();
  await send('POST', '/api/v1/functions/f/invocations', {});
  const [judged] = (await send('GET', SCALING)).json<ScalingStatus>().objectives;
  expect(judged?.time?.readingMs).toBeGreaterThan(0);
  expect(judged?.cause).toMatch(/^`f` computes/u);
});

test('while a line is known to be full, only the calls that would join it are refused unread', async () => {
  await using server = await start();
  const { send, invoke, put, refuse, pass } = server;
  await put();
  await send('PUT', '/api/v1/functions/other', { source });
  const url = await endpointsOf(send).trigger('f');
  const counts: unknown[] = [];
  server.cluster.client.observeCalls(({ refusedBefore }) => counts.push(refusedBefore));
  const failure = { type: 'overloaded', detail: 'The line is full.', function: 'f' } as const;
  refuse(failure, 50);
  const path = '/api/v1/functions/f/invocations';
  const refused = await send('POST', path, { unread: true });
  expect([refused.statusCode, refused.headers['retry-after']]).toEqual([503, '1']);
  expect(refused.json()).toMatchObject(failure);
  const ofEndpoint = await fetch(`${url}/f`, { method: 'POST' });
  expect([ofEndpoint.status, ofEndpoint.headers.get('retry-after')]).toEqual([503, '1']);
  const others = [
    await invoke('other'),
    await send('POST', path, {}, { 'idempotency-key': 'k' }),
    await send('POST', path, {}, { prefer: 'respond-async' }),
  ];
  expect(others.map(({ statusCode }) => statusCode)).toEqual([200, 200, 202]);
  const { body: metrics } = await send('GET', '/metrics');
  expect(metrics).toContain('stormglass_invocations_refused_total{reason="queue"} 3\n');
  pass(50);
  expect((await invoke()).statusCode).toBe(200);
  expect(counts.filter(Boolean)).toEqual([2]);
});
