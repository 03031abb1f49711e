import { invocationList, type ScheduleTrigger, type TriggerBody } from '@stormglass/contract';
import { type Store, StoreRefusal } from '@stormglass/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startTestCluster, type TestCluster } from '../../testkit/test-cluster.ts';

const MINUTE = 60_000;
const DAY = 24 * 60;
const MINUTELY = { everyMs: MINUTE };
/** Times are minutes from here. */
const ORIGIN_MS = Date.UTC(2030, 0);
const iso = (minutes: number): string => new Date(ORIGIN_MS + minutes * MINUTE).toISOString();

const SOURCE = `export default async (scheduledAt, cloud) => {
  await cloud.merge('count', cloud.lattice.counter(1));
  return scheduledAt;
}`;

interface Start {
  readonly restarts?: TestCluster;
  readonly workers?: number;
  readonly root?: string;
}

/** A server whose clock stands at `minutes` until the test sets it. */
async function startAt(minutes: number, { root = '/api/v1', ...options }: Start = {}) {
  const cluster = await startTestCluster(options);
  let now = minutes;
  let save: Store['save'] = cluster.ownStore.save;
  let load: Store['load'] = cluster.ownStore.load;
  const ownStore: Store = {
    ...cluster.ownStore,
    save: (...change) => save(...change),
    load: (key) => load(key),
  };
  const timers = new Map<() => void, number>();
  const after = (delayMs: number, wake: () => void) => {
    timers.set(wake, delayMs);
    return () => void timers.delete(wake);
  };
  const server = await makeTestApp({
    cluster: { ...cluster, ownStore },
    nowMs: () => ORIGIN_MS + now * MINUTE,
    timers: { after },
  });
  onTestFinished(() => server.app.close());
  const send = (method: 'GET' | 'PUT' | 'DELETE', path: string, body?: unknown) =>
    server.send(method, root + path, body);
  const runs = async () =>
    invocationList.parse((await send('GET', '/invocations?trigger=t')).json()).invocations;
  const wake = (to = now): void => {
    now = to;
    const woken = [...timers.keys()];
    timers.clear();
    for (const one of woken) one();
  };
  /** Sets the clock and wakes the schedules. With stores in memory, a look ends within some turns. */
  const look = async (to = now): Promise<void> => {
    wake(to);
    for (let turn = 0; turn < 20; turn += 1)
      await new Promise((resolve) => void setImmediate(resolve));
  };
  const settle = () =>
    vi.waitUntil(async () => (await runs()).every(({ status }) => status !== 'running'), {
      interval: 2,
    });
  const put = async (schedule: ScheduleTrigger, rest?: TriggerBody) => {
    if ((await send('GET', '/functions/f')).statusCode === 404)
      await send('PUT', '/functions/f', { source: SOURCE });
    const answer = await send('PUT', '/triggers/t', { function: 'f', schedule, ...rest });
    return answer.json<Record<string, unknown>>();
  };
  return {
    ...{ cluster, send, runs, wake, look, settle, put, timers },
    saveWith: (replacement: Store['save']) => void (save = replacement),
    loadWith: (replacement: Store['load']) => void (load = replacement),
    /** Visits each time, and lets its run end. Returns the due times of all runs so far. */
    visit: async (...times: readonly number[]): Promise<number[]> => {
      for (const time of times) await look(time).then(settle);
      const results = (await runs()).map(({ result }) => Date.parse(String(result)));
      return results.map((ms) => (ms - ORIGIN_MS) / MINUTE).toSorted((a, b) => a - b);
    },
    count: async () => (await send('GET', '/keys/count')).json<{ value?: number }>().value,
  };
}

test('each due time runs once, from the creation on, and after a long downtime only the newest', async () => {
  const server = await startAt(0.5);
  expect(await server.put({ cron: '* * * * *' })).toMatchObject({ nextRunAt: iso(1) });
  expect(await server.visit(0.5, 0.999)).toEqual([]);
  expect([...server.timers.values()]).toEqual([60]);
  expect(await server.visit(1, 1, 1.5, 2.1, 9.5)).toEqual([1, 2, 9]);
  expect((await server.send('GET', '/triggers/t')).json()).toMatchObject({ nextRunAt: iso(10) });

  const again = await startAt(9.9, { restarts: server.cluster });
  expect(await again.visit(9.9)).toEqual([1, 2, 9]);
  const late = await startAt(400 * DAY + 0.5, { restarts: again.cluster });
  expect(await late.visit(400 * DAY + 0.5)).toEqual([1, 2, 9, 400 * DAY]);
  expect(await late.count()).toBe(4);
});

test('no time runs from while it was disabled or had another schedule, and saving it again loses none', async () => {
  const server = await startAt(0.5);
  expect(await server.put(MINUTELY, { enabled: false })).not.toHaveProperty('nextRunAt');
  expect(await server.visit(1.5)).toEqual([]);
  expect(server.timers.size).toBe(0);
  await server.put({ everyMs: 10 * MINUTE });
  expect(await server.visit(1.5, 3.5)).toEqual([]);
  await server.put(MINUTELY);
  expect(await server.visit(3.6)).toEqual([]);
  // The save comes between a due time and the look at it.
  server.timers.clear();
  server.wake(4.1);
  await server.put(MINUTELY, { consistency: 'causal' });
  expect(await server.visit(4.1)).toEqual([4]);
  await server.send('DELETE', '/triggers/t');
  expect(await server.visit(5)).toEqual([4]);
  expect(await server.cluster.ownStore.count('schedule/')).toBe(0);
});

test('an `at` runs once: a past one now, a far one then, and neither again without its idempotency record', async () => {
  const server = await startAt(0);
  await server.put({ at: iso(-5) });
  expect(await server.visit(0)).toEqual([-5]);
  const far = { at: iso(900 * DAY) };
  expect(await server.put(far)).toMatchObject({ nextRunAt: far.at });
  expect(await server.visit(899 * DAY)).toEqual([-5]);
  expect([...server.timers.values()]).toEqual([1_000]);
  expect(await server.visit(900 * DAY)).toEqual([-5, 900 * DAY]);

  const { nodeStore } = server.cluster;
  const stored = await nodeStore.scan({ prefix: '', limit: 1_000 });
  const records = stored.map(({ key }) => key).filter((key) => key.includes('schedule\n'));
  expect(records).toHaveLength(2);
  await nodeStore.remove(records);
  const again = await startAt(990 * DAY, { restarts: server.cluster });
  await again.put(far, { enabled: false });
  expect(await again.put(far)).not.toHaveProperty('nextRunAt');
  expect(await again.visit(990 * DAY)).toEqual([-5, 900 * DAY]);
  expect(await again.count()).toBe(2);
});

test('the times of a short downtime all run, in their order and after a resumed run', async () => {
  const server = await startAt(0.5, { workers: 0 });
  await server.put(MINUTELY);
  await server.look(1);
  const late = await startAt(4.5, { restarts: server.cluster, workers: 0 });
  await late.look();
  expect(await late.runs()).toHaveLength(1);
  await late.cluster.supervisor.addWorker();
  await late.settle();
  expect(await late.visit(4.6, 4.6)).toEqual([1, 2, 3]);
  expect(await late.visit(4.6, 4.6, 5)).toEqual([1, 2, 3, 4, 5]);
  expect(await late.count()).toBe(5);
});

/** A schedule of every second, whose runs last until the test ends them. Times are seconds. */
async function startHeldRuns() {
  const server = await startAt(0.5 / 60);
  const { gateway } = server.cluster;
  const invoke = gateway.invokeUnlocked.bind(gateway);
  const held: (() => void)[] = [];
  vi.spyOn(gateway, 'invokeUnlocked').mockImplementation(async (request) => {
    await new Promise<void>((resolve) => void held.push(resolve));
    return invoke(request);
  });
  await server.put({ everyMs: 1_000 });
  const lookAt = (seconds: number) => server.look(seconds / 60);
  return {
    ...server,
    lookAt,
    /** Lets the time pass in steps that are too short for a stall. */
    pass: async (from: number, to: number) => {
      for (let seconds = from; seconds <= to; seconds += 0.25) await lookAt(seconds);
    },
    end: async () => {
      expect(held).toHaveLength(1);
      held.pop()?.();
      await server.settle();
    },
    ended: async () => (await server.visit()).map((minutes) => Math.round(minutes * 60)),
  };
}

test('the times during a slow function are skipped', async () => {
  const server = await startHeldRuns();
  await server.pass(1, 3.5);
  await server.end();
  await server.pass(3.5, 4);
  await server.end();
  expect(await server.ended()).toEqual([1, 4]);
});

test.each(['paused', 'without its store'])(
  'the times during a run that lasts because the server is %s all run',
  async (fault) => {
    const server = await startHeldRuns();
    await server.lookAt(1);
    if (fault === 'paused') await server.lookAt(3.5);
    else {
      server.loadWith(() => Promise.reject(new StoreRefusal({ type: 'unavailable', detail: '' })));
      await server.pass(1, 3.5);
      server.loadWith(server.cluster.ownStore.load);
    }
    for (let run = 0; run < 3; run += 1) await server.end().then(() => server.lookAt(3.5));
    expect(await server.ended()).toEqual([1, 2, 3]);
  },
);

test('missed times are given up after two slow runs in a row', async () => {
  const server = await startHeldRuns();
  await server.pass(9, 10.25);
  await server.end();
  await server.pass(10.25, 11.5);
  await server.end();
  await server.pass(11.5, 12);
  await server.end();
  expect(await server.ended()).toEqual([1, 2, 12]);
});

test.each([true, false])(
  'a crash in the write of a due time runs it once (written: %s)',
  async (isWritten) => {
    const server = await startAt(0.5);
    await server.put(MINUTELY);
    const crashed = Promise.withResolvers<void>();
    const ended = Promise.withResolvers<void>();
    server.saveWith(async (entries) => {
      if (isWritten) await server.cluster.ownStore.save(entries);
      crashed.resolve();
      await ended.promise;
      throw new StoreRefusal({ type: 'unavailable', detail: 'The test is over.' });
    });
    server.wake(1);
    await crashed.promise;
    expect(await server.cluster.ownStore.count('schedule/')).toBe(Number(isWritten));
    const again = await startAt(1.5, { restarts: server.cluster });
    expect(await again.visit(1.5, 1.6)).toEqual([1]);
    expect(await again.count()).toBe(1);
    ended.resolve();
  },
);

test('a due time that the disk refuses is tried again', async () => {
  const server = await startAt(0.5);
  await server.put(MINUTELY);
  server.saveWith(() => Promise.reject(new StoreRefusal({ type: 'storage-full', detail: '' })));
  expect(await server.visit(1)).toEqual([]);
  expect([...server.timers.values()]).toEqual([1_000]);
  server.saveWith(server.cluster.ownStore.save);
  expect(await server.visit(1.2)).toEqual([1]);
});

test('a clock that is set back repeats nothing, and one that was far ahead does not silence the schedule', async () => {
  const server = await startAt(0.5);
  await server.put(MINUTELY);
  expect(await server.visit(1, 2, 0.5, 1, 2, 3)).toEqual([1, 2, 3]);
  expect(await server.visit(DAY, 2.5, 3, 4)).toEqual([1, 2, 3, 4, DAY]);
});

test('a handler gets the time, and a port without a value leaves a failed run', async () => {
  const server = await startAt(0.5);
  const source = 'export const handler = (event) => event.time';
  expect((await server.send('PUT', '/functions/f', { source })).statusCode).toBe(201);
  await server.put(MINUTELY);
  expect(await server.visit(1)).toEqual([1]);
  await server.send('PUT', '/functions/f', { source: 'export default (x) => x' });
  await server.visit(2, 2.5);
  expect(await server.runs()).toMatchObject([
    { status: 'failed', trigger: 't', error: { type: 'missing-argument', parameter: 'x' } },
    { status: 'succeeded' },
  ]);
});

test('a space has a schedule at most every minute, which goes on after a restart and ends with the space', async () => {
  const root = '/api/v1/spaces/class';
  const server = await startAt(0.5, { root });
  expect(await server.put({ everyMs: MINUTE - 1 })).toMatchObject({ type: 'invalid-request' });
  expect(await server.put({ cron: 'often' })).toMatchObject({ type: 'invalid-request' });
  await server.put(MINUTELY);
  const again = await startAt(1, { restarts: server.cluster, root });
  // No request has opened the space yet.
  await again.look();
  expect(await again.visit()).toHaveLength(1);
  await again.send('DELETE', '');
  expect(again.timers.size).toBe(0);
  expect(await again.cluster.ownStore.count('space-data/')).toBe(0);
});
