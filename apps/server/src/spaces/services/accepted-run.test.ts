// Accepted and scheduled runs under faults of the platform, on timers that the test ends.
import { ManualClock, untilIdle } from '@stormglass/control/testkit';
import { expect, onTestFinished, test, vi } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startTestCluster } from '../../testkit/test-cluster.ts';
import { COUNT_ONCE_OPEN, loseAllAttempts } from '../../testkit/lost-attempts.ts';

const DAY_MS = 24 * 3_600_000;
const LATER = { prefer: 'respond-async' };

async function start(definition: object = { source: COUNT_ONCE_OPEN }, restarts?) {
  const cluster = await startTestCluster({ restarts });
  const clock = new ManualClock();
  const server = await makeTestApp({ cluster, clock });
  onTestFinished(() => server.app.close());
  const send = async (method, path: string, body?: unknown, headers?) =>
    (await server.send(method, `/api/v1/${path}`, body, headers)).json();
  if (restarts === undefined) await send('PUT', 'functions/f', definition);
  return {
    ...{ cluster, clock, send },
    // Not the app's, because the runs of these tests block.
    advance: clock.advance,
    settled: server.settled,
    invoke: (headers: object = LATER) => send('POST', 'functions/f/invocations', {}, headers),
    endOf: (id: string) => send('GET', `invocations/${id}?wait=30000`),
    open: () => send('PUT', 'keys/open', { value: true }),
    count: async () => (await send('GET', 'keys/count')).value,
    /** The attempts' numbers and the ends in the run's trace. */
    outlineOf: async (id: string) =>
      (await send('GET', `invocations/${id}/trace`)).events
        .filter(({ kind }) => kind.startsWith('invocation.'))
        .map(({ attempt, status }) => attempt ?? status),
  };
}

test('a run that has used up its attempts waits, says why, and then takes effect once', async () => {
  const { cluster, send, advance, invoke, endOf, open, count, outlineOf } = await start();
  const key = { ...LATER, 'idempotency-key': 'k' };
  const { invocation: id } = await invoke(key);
  await loseAllAttempts(cluster);
  const waiting = { status: 'running', retry: { error: { type: 'unavailable' } } };
  expect(await send('GET', `invocations/${id}`)).toMatchObject({ ...waiting, attempts: 6 });
  expect(await send('GET', `invocations/${id}/trace`)).toMatchObject(waiting);
  expect(await invoke(key)).toEqual({ invocation: id });
  await open();
  await advance(500);
  const ended = await endOf(id);
  expect(ended).toMatchObject({ status: 'succeeded', attempts: 7 });
  expect(ended).not.toHaveProperty('retry');
  expect(await outlineOf(id)).toEqual([1, 2, 3, 4, 5, 6, 7, 'succeeded']);
  expect(await count()).toBe(1);
});

test('a run with a caller gets the fault, unless a duplicate was answered with 202', async () => {
  const { cluster, advance, invoke, endOf, open, count } = await start();
  const key = { 'idempotency-key': 'k' };
  const [alone, joined] = [invoke({}), invoke(key)];
  await untilIdle();
  expect(cluster.client.unansweredInvocations).toBe(2);
  const { invocation: id } = await invoke({ ...key, ...LATER });
  await loseAllAttempts(cluster);
  expect(await alone).toMatchObject({ status: 503, type: 'unavailable' });
  await open();
  await advance(500);
  expect(await endOf(id)).toMatchObject({ status: 'succeeded' });
  expect(await joined).toMatchObject({ invocation: id });
  expect(await count()).toBe(1);
});

test('a caller gets its timeout, and the duplicate that was answered with 202 continues', async () => {
  const { advance, invoke, endOf, open, count } = await start({
    source: COUNT_ONCE_OPEN,
    timeoutMs: 2_000,
  });
  const key = { 'idempotency-key': 'k' };
  const call = invoke(key);
  await untilIdle();
  const { invocation: id } = await invoke({ ...key, ...LATER });
  expect(await call).toMatchObject({ type: 'timeout' });
  expect(await invoke({ ...key, ...LATER })).toEqual({ invocation: id });
  await open();
  await advance(500);
  expect(await endOf(id)).toMatchObject({ status: 'succeeded', attempts: 2 });
  expect(await invoke(key)).toMatchObject({ type: 'timeout' });
  expect(await invoke({ ...key, ...LATER })).toMatchObject({ invocation: id, attempts: 2 });
  expect(await count()).toBe(1);
});

test('a cancellation ends the pause and the trace, even if it crosses the fault', async () => {
  const { cluster, clock, send, advance, invoke, endOf, outlineOf } = await start();
  await advance(0);
  const [paused, crossing] = [(await invoke()).invocation, (await invoke()).invocation];
  // The scheduler ignores the cancellation of a run whose answer is on its way.
  vi.spyOn(cluster.gateway, 'cancel').mockImplementationOnce(() => void loseAllAttempts(cluster));
  await send('DELETE', `invocations/${crossing}`);
  await endOf(crossing);
  await send('DELETE', `invocations/${paused}`);
  for (const id of [paused, crossing]) {
    expect(await endOf(id)).toMatchObject({ status: 'cancelled', attempts: 6 });
    expect(await outlineOf(id)).toEqual([1, 2, 3, 4, 5, 6, 'cancelled']);
  }
  expect(clock.delaysMs).toEqual([]);
});

test("the function's own failure ends a run, even after a fault", async () => {
  const { cluster, send, advance, invoke, endOf } = await start();
  const { invocation: id } = await invoke();
  await loseAllAttempts(cluster);
  await send('PUT', 'functions/f', { source: 'export default () => { throw new Error("no") }' });
  await advance(500);
  expect(await endOf(id)).toMatchObject({ attempts: 7, error: { type: 'function-failed' } });
});

test('pauses grow to five minutes, and end a run when they add up to a week, whatever the clock does', async () => {
  const definition = { source: 'export default () => 1', needs: ['gpu'] };
  const { clock, advance, invoke, endOf } = await start(definition);
  const { invocation: id } = await invoke();
  await advance(0);
  const pauses: number[] = [];
  while (clock.delaysMs.length > 0) {
    pauses.push(Math.min(...clock.delaysMs));
    await advance(30 * DAY_MS);
  }
  expect(pauses[0]).toBeLessThanOrEqual(500);
  expect(Math.max(...pauses.slice(0, 20))).toBeLessThanOrEqual(10_000);
  expect(Math.max(...pauses)).toBeLessThanOrEqual(300_000);
  expect(pauses.reduce((sum, ms) => sum + ms) / DAY_MS).toBeCloseTo(7, 1);
  expect(await endOf(id)).toMatchObject({
    status: 'failed',
    error: { type: 'no-placement', detail: expect.stringContaining('abandoned after 7 days') },
  });
});

test('a due time that comes while the last run waits runs after that', async () => {
  const { cluster, send, advance, settled, open, count } = await start();
  await send('PUT', 'triggers/t', { function: 'f', schedule: { everyMs: 60_000 } });
  await advance(60_000);
  expect(cluster.client.unansweredInvocations).toBe(1);
  await loseAllAttempts(cluster);
  await advance(60_000);
  await advance(1_000);
  await open();
  for (let run = 0; run < 2; run += 1) await settled().then(() => advance(1_000));
  await settled();
  expect(await count()).toBe(2);
  expect((await send('GET', 'invocations')).invocations).toHaveLength(2);
});

test('a run that has committed just before a week of downtime does not run again', async () => {
  const { cluster, invoke, open } = await start();
  const { invocation: id } = await invoke();
  const saving = Promise.withResolvers<void>();
  vi.spyOn(cluster.ownStore, 'save').mockImplementationOnce(() => {
    saving.resolve();
    return new Promise(() => undefined);
  });
  await open();
  await saving.promise;
  const laterMs = performance.timeOrigin + 7 * DAY_MS;
  const origin = vi.spyOn(performance, 'timeOrigin', 'get').mockReturnValue(laterMs);
  onTestFinished(() => origin.mockRestore());
  const { endOf, count } = await start(undefined, cluster);
  expect(await endOf(id)).toMatchObject({ status: 'succeeded' });
  expect(await count()).toBe(1);
});
