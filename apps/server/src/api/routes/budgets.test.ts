// Budgets and promised work, as the status, `/readyz` and `/metrics` show them.
import { readFileSync } from 'node:fs';
import { BUDGETS, WORK } from '@stormglass/contract';
import { ManualClock } from '@stormglass/control/testkit';
import { SPACE_LIMITS } from '@stormglass/core';
import { StoreRefusal } from '@stormglass/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import { budgetsOf } from '../../adapters/cluster/gauges.ts';
import { makeTestApp } from '../../testkit/test-app.ts';

const [MINUTE_MS, GB] = [60_000, 2 ** 30];
const ASYNC = { prefer: 'respond-async' };
const WAITING = { nodes: [{ id: 'ok', wait: { timeoutMs: MINUTE_MS } }], edges: [] };

async function start() {
  const clock = new ManualClock(() => Date.now());
  const server = await makeTestApp({ clock });
  onTestFinished(() => server.app.close());
  const api = async (method, path: string, body?: unknown, headers = {}) => {
    const answer = await server.send(method, path.replace(/^(?!\/)/u, '/api/v1/'), body, headers);
    expect(answer.statusCode, answer.body).toBeLessThan(300);
    return answer.json();
  };
  const scrape = async () => (await server.send('GET', '/metrics')).body.split('\n');
  const workOf = async (name: string) =>
    (await api('GET', 'cluster')).work.find((one) => one.name === name);
  return { ...server, clock, api, scrape, workOf };
}

test('a budget has its condition before it refuses, and loses it when there is room', async () => {
  const { api, scrape, settled } = await start();
  const limits = [{ runs: 1, perMs: 86_400_000 }];
  await api('PUT', 'functions/f', { source: 'export default () => 1', limits });
  const accept = () => api('POST', 'functions/f/invocations', {}, ASYNC);
  await Promise.all(Array.from({ length: 800 }, accept));
  await settled();
  expect(await api('GET', '/readyz')).toEqual({ status: 'ok' });
  await accept();
  const conditions = [{ type: 'nearly-full', detail: expect.stringContaining('run limit (f)') }];
  expect(await api('GET', '/readyz')).toEqual({ status: 'degraded', conditions });
  expect(await scrape()).toEqual(
    expect.arrayContaining([
      'stormglass_budget_used{budget="held"} 800',
      'stormglass_budget_limit{budget="held"} 1000',
      'stormglass_budget_nearly_full{budget="held"} 1',
      'stormglass_budget_used{budget="queue"} 800',
      'stormglass_budget_nearly_full{budget="queue"} 0',
      'stormglass_work_pending{work="held"} 800',
      'stormglass_condition{type="nearly-full"} 1',
      'stormglass_upgrade_pending 0',
    ]),
  );
  await api('POST', 'invocations/cancel', { function: 'f' });
  expect(await api('GET', '/readyz')).toEqual({ status: 'ok' });
});

test('timeouts, schedules and notes that cannot be queued are counted, and become late', async () => {
  const { api, cluster, clock, workOf, advance } = await start();
  await api('PUT', 'dags/d', WAITING);
  await api('PUT', 'functions/f', { source: 'export default () => 1' });
  await api('PUT', 'triggers/every', { function: 'f', schedule: { everyMs: MINUTE_MS } });
  await api('PUT', 'triggers/watch', { function: 'f', key: { prefix: 'k' } });
  for (const _ of [1, 2, 3]) await api('POST', 'dags/d/invocations', {});
  expect(await workOf('suspended')).toMatchObject({ count: 3 });
  expect(await workOf('overdue')).toMatchObject({ count: 0 });
  const full = new StoreRefusal({ type: 'storage-full', detail: 'Full.' });
  const save = vi.spyOn(cluster.ownStore, 'save').mockRejectedValue(full);
  await api('PUT', 'keys/k', { value: 1 });
  await clock.advance(20 * MINUTE_MS);
  const late = (count: number) => ({ count, isLate: true, oldestMs: expect.any(Number) });
  expect(await workOf('overdue')).toMatchObject(late(3));
  expect(await workOf('schedules')).toMatchObject(late(1));
  expect(await workOf('notes')).toMatchObject(late(1));
  expect((await api('GET', '/readyz')).conditions).toMatchObject([{ type: 'work-late' }]);
  save.mockRestore();
  await advance(2_000);
  expect(await api('GET', '/readyz')).toEqual({ status: 'ok' });
  expect(await workOf('suspended')).toMatchObject({ count: 0 });
});

test('a hold is counted with its age, its runs and its refusals', async () => {
  const { api, send, scrape, advance, workOf } = await start();
  await api('PUT', 'functions/f', { source: 'export default () => 1' });
  await api('PUT', 'holds/functions/f');
  for (const _ of [1, 2]) await api('POST', 'functions/f/invocations', {}, ASYNC);
  expect((await send('POST', '/api/v1/functions/f/invocations', {})).statusCode).toBe(503);
  await advance(2 * MINUTE_MS);
  expect(await workOf('holds')).toMatchObject({
    count: 1,
    oldestMs: expect.closeTo(2 * MINUTE_MS, -5),
  });
  expect(await workOf('on-hold')).toMatchObject({ count: 2 });
  expect(await scrape()).toContain('stormglass_calls_on_hold_total 1');
  await send('DELETE', '/api/v1/holds/functions/f');
  await advance(1_000);
  for (const name of ['holds', 'on-hold']) expect(await workOf(name)).toMatchObject({ count: 0 });
});

test('the age of the oldest suspended run costs a scrape one entry, and is never late', async () => {
  const { api, cluster, scrape, advance, workOf } = await start();
  await api('PUT', 'dags/d', { nodes: [{ id: 'ok', wait: {} }], edges: [] });
  const ids: string[] = [];
  for (const _ of [1, 2, 3]) {
    ids.push((await api('POST', 'dags/d/invocations', {})).invocation);
    await advance(10 * MINUTE_MS);
  }
  const minutesOf = async () => Math.round((await workOf('suspended')).oldestMs / MINUTE_MS);
  expect(await minutesOf()).toBe(30);
  await api('POST', `invocations/${ids[0]}/resume`, { node: 'ok', value: 1 });
  await advance(1_000);
  expect(await minutesOf()).toBe(20);
  expect(await api('GET', '/readyz')).toEqual({ status: 'ok' });
  // The first scrape loads the indexes of To do, which then stay in memory.
  await scrape();
  const reads = [cluster.ownStore, cluster.nodeStore].flatMap((store) =>
    ['load', 'scan', 'count'].map((method) => vi.spyOn(store, method)),
  );
  expect(await scrape()).toContain('stormglass_work_pending{work="suspended"} 2');
  expect(reads.flatMap(({ mock }) => mock.calls)).toEqual([
    [expect.objectContaining({ limit: 1 })],
  ]);
});

test("a space's quota is a condition only in that space", async () => {
  const { api } = await start();
  await api('PUT', 'spaces/team', {});
  await api('PUT', 'spaces/team/dags/d', WAITING);
  const used = SPACE_LIMITS.suspendedRuns - 2;
  for (let runs = 0; runs < used; runs += 1)
    await api('POST', 'spaces/team/dags/d/invocations', {});
  expect((await api('GET', 'spaces/team/cluster')).conditions).toEqual([
    { type: 'nearly-full', detail: expect.stringContaining('Suspended runs of a space') },
  ]);
  const { budgets, conditions } = await api('GET', 'cluster');
  expect(budgets).toContainEqual(expect.objectContaining({ of: 'team', used, isNearlyFull: true }));
  expect(conditions).toBeUndefined();
});

test.each([
  ['a large disk with room', { disk: { used: 90 * GB, limit: 100 * GB } }, undefined],
  ['a large disk without', { disk: { used: 99 * GB, limit: 100 * GB } }, true],
  ['a small disk that is half empty', { disk: { used: GB, limit: 2 * GB } }, undefined],
  ['a full history of a week', { history: { used: 9, limit: 9, keepsMs: 6e8 } }, undefined],
  ['a full history of minutes', { history: { used: 9, limit: 9, keepsMs: 6e5 } }, true],
])('%s', (_name, budgets, isNearlyFull) => {
  expect(budgetsOf([{ budgets }])[0]?.isNearlyFull).toBe(isNearlyFull);
});

test('the manual has each budget and each kind of work', () => {
  const page = ['reference/all-limits', 'operating/operations']
    .map((name) => readFileSync(new URL(`../../../../../docs/${name}.md`, import.meta.url), 'utf8'))
    .join('');
  const names = Object.keys({ ...BUDGETS, ...WORK });
  expect(names.filter((name) => !page.includes(`\`${name}\``))).toEqual([]);
});
