import type { ScheduleTrigger, TriggerBody } from '@stormglass/contract';
import { valueOf } from '@stormglass/core';
import { memoryStore, type Store, StoreRefusal } from '@stormglass/runtime';
import { assert, expect, onTestFinished, test, vi } from 'vitest';
import { type MemoryServer, startMemoryServer } from '../memory/memory-server.ts';
import { ManualClock, untilIdle } from '../testkit/manual-clock.ts';
import { hostOf, putFunction, testOptions } from '../testkit/test-server.ts';

const MINUTE = 60_000;
const DAY = 24 * 60;
const MINUTELY = { everyMs: MINUTE };
/** Times in these tests are minutes since this origin. */
const ORIGIN_MS = Date.UTC(2030, 0);
const msOf = (minutes: number): number => ORIGIN_MS + minutes * MINUTE;
const iso = (minutes: number): string => new Date(msOf(minutes)).toISOString();

/** The function counts its runs, and returns its due time. */
const host = hostOf(({ arguments: [scheduledAt] }, listener) =>
  listener.request({ type: 'merge', key: 'count', operand: { kind: 'counter', add: 1 } }, () =>
    listener.finished({ status: 'returned', value: scheduledAt }),
  ),
);

interface Start {
  readonly restarts?: Pick<MemoryServer, 'cluster'> & { readonly disk: Store };
  readonly workers?: number;
}

/** A server whose clock stands at `minutes` until the test sets it. */
async function startAt(minutes: number, { restarts, workers = 1 }: Start = {}) {
  restarts?.cluster.close();
  const disk = restarts?.disk ?? memoryStore();
  let { save, load } = disk;
  const ownStore: Store = {
    ...disk,
    save: (...change) => save(...change),
    load: (key) => load(key),
  };
  const { nodeStore = memoryStore(), incarnation = 0 } = restarts?.cluster ?? {};
  const clock = new ManualClock(msOf(minutes));
  const server = await startMemoryServer({
    ...testOptions(),
    ...{ host, workers, timers: clock },
    // The roles' timers never fire, so that the test sees and fires only the services' timers.
    clock: Object.assign(new ManualClock(), { nowMs: clock.nowMs }),
    restarts: { ownStore, nodeStore, incarnation },
  });
  onTestFinished(() => server.stopSchedules());
  const { cluster, catalog, triggers } = server;
  if (restarts === undefined) await putFunction(catalog, 'f', ['scheduledAt']);
  const runs = async () => (await server.runs.list({ targets: [] }, 1_000)).runs;
  const wake = (to: number): void => {
    clock.set(msOf(to));
    clock.wakeAll();
  };
  /** Sets the clock, wakes the schedules, and lets their run end if it can. */
  const look = async (to = minutes): Promise<void> => {
    await untilIdle();
    wake(to);
    await untilIdle();
  };
  const detail = () => triggers.detailOf(triggers.get('t')!, () => '');
  return {
    ...{ cluster, disk, clock, triggers, runs, wake, look, detail },
    put: async (schedule: ScheduleTrigger, rest?: TriggerBody) => {
      const saved = await triggers.put({ name: 't', function: 'f', schedule, ...rest });
      assert(saved.ok);
      return detail();
    },
    saveWith: (replacement: Store['save']) => void (save = replacement),
    loadWith: (replacement: Store['load']) => void (load = replacement),
    /** Visits each time. Returns the due times of all runs so far. */
    visit: async (...times: readonly number[]): Promise<number[]> => {
      for (const time of times) await look(time);
      const results = (await runs()).map(({ output }) => Date.parse(JSON.parse(output.join(''))));
      return results.map((ms) => (ms - ORIGIN_MS) / MINUTE).toSorted((a, b) => a - b);
    },
    count: async () => Number(valueOf((await cluster.gateway.get('count'))!)),
  };
}

test('each due time since the schedule’s creation runs once, but after a long downtime only the newest does', async () => {
  const server = await startAt(0.5);
  expect(await server.put({ cron: '* * * * *' })).toMatchObject({ nextRunAt: iso(1) });
  expect(await server.visit(0.5, 0.999)).toEqual([]);
  expect(server.clock.delaysMs).toEqual([60]);
  expect(await server.visit(1, 1, 1.5, 2.1, 9.5)).toEqual([1, 2, 9]);
  expect(server.detail()).toMatchObject({ nextRunAt: iso(10) });

  const again = await startAt(9.9, { restarts: server });
  expect(await again.visit(9.9)).toEqual([1, 2, 9]);
  const late = await startAt(400 * DAY + 0.5, { restarts: again });
  expect(await late.visit(400 * DAY + 0.5)).toEqual([1, 2, 9, 400 * DAY]);
  expect(await late.count()).toBe(4);
});

test('times from while a schedule was disabled or different do not run, and saving it again loses no time', async () => {
  const server = await startAt(0.5);
  expect(await server.put(MINUTELY, { enabled: false })).toHaveProperty('nextRunAt', undefined);
  expect(await server.visit(1.5)).toEqual([]);
  expect(server.clock.delaysMs).toEqual([]);
  await server.put({ everyMs: 10 * MINUTE });
  expect(await server.visit(1.5, 3.5)).toEqual([]);
  await server.put(MINUTELY);
  expect(await server.visit(3.6)).toEqual([]);
  // The save happens after a due time and before the check that would run it.
  server.clock.set(msOf(4.1));
  await server.put(MINUTELY, { consistency: 'causal' });
  expect(await server.visit(4.1)).toEqual([4]);
  await server.triggers.remove('t');
  expect(await server.visit(5)).toEqual([4]);
  expect(await server.cluster.ownStore.count('schedule/')).toBe(0);
});

test('an `at` runs once, immediately if it is past, and not again even without its idempotency record', async () => {
  const server = await startAt(0);
  await server.put({ at: iso(-5) });
  expect(await server.visit(0)).toEqual([-5]);
  const far = { at: iso(900 * DAY) };
  expect(await server.put(far)).toMatchObject({ nextRunAt: far.at });
  expect(await server.visit(899 * DAY)).toEqual([-5]);
  expect(server.clock.delaysMs).toEqual([1_000]);
  expect(await server.visit(900 * DAY)).toEqual([-5, 900 * DAY]);

  const { nodeStore } = server.cluster;
  const stored = await nodeStore.scan({ prefix: '', limit: 1_000 });
  const records = stored.map(({ key }) => key).filter((key) => key.includes('schedule\n'));
  // Each record has an entry in the index of ages.
  expect(records).toHaveLength(4);
  await nodeStore.remove(records);
  const again = await startAt(990 * DAY, { restarts: server });
  await again.put(far, { enabled: false });
  expect(await again.put(far)).toHaveProperty('nextRunAt', undefined);
  expect(await again.visit(990 * DAY)).toEqual([-5, 900 * DAY]);
  expect(await again.count()).toBe(2);
});

test('the times of a short downtime all run, in their order and after a resumed run', async () => {
  const server = await startAt(0.5, { workers: 0 });
  await server.put(MINUTELY);
  await server.look(1);
  const late = await startAt(4.5, { restarts: server, workers: 0 });
  await late.look();
  expect(await late.runs()).toHaveLength(1);
  await late.cluster.workers.add();
  await untilIdle();
  expect(await late.visit(4.6, 4.6)).toEqual([1, 2, 3]);
  expect(await late.visit(4.6, 4.6, 5)).toEqual([1, 2, 3, 4, 5]);
  expect(await late.count()).toBe(5);
});

/** A schedule that is due every second, whose runs last until the test ends them. Times are in seconds. */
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
    /** Advances time in steps that are too short to count as a stall. */
    pass: async (from: number, to: number) => {
      for (let seconds = from; seconds <= to; seconds += 0.25) await lookAt(seconds);
    },
    end: async () => {
      expect(held).toHaveLength(1);
      held.pop()?.();
      await untilIdle();
    },
    ended: async () => (await server.visit()).map((minutes) => Math.round(minutes * 60)),
  };
}

test('the times that fall into a slow run are skipped', async () => {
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
      server.loadWith(server.disk.load);
    }
    for (let run = 0; run < 3; run += 1) await server.end().then(() => server.lookAt(3.5));
    expect(await server.ended()).toEqual([1, 2, 3]);
  },
);

test('missed times are skipped after two slow runs in a row', async () => {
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
      if (isWritten) await server.disk.save(entries);
      crashed.resolve();
      await ended.promise;
      throw new StoreRefusal({ type: 'unavailable', detail: 'The test is over.' });
    });
    server.wake(1);
    await crashed.promise;
    expect(await server.cluster.ownStore.count('schedule/')).toBe(Number(isWritten));
    const again = await startAt(1.5, { restarts: server });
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
  expect(server.clock.delaysMs).toEqual([1_000]);
  server.saveWith(server.disk.save);
  expect(await server.visit(1.2)).toEqual([1]);
});

test('after the clock is set back a long way, no time runs again, even after a restart', async () => {
  const server = await startAt(0.5);
  await server.put(MINUTELY);
  await server.visit(1, 2, 3, 4, 5, 6, 7, 8, 1.5);
  const again = await startAt(1.6, { restarts: server });
  // An idempotency record would hide a repeat, but a failed run has none.
  expect(again.detail()).toMatchObject({ nextRunAt: iso(9) });
  expect(await again.visit(2, 3, 8.5, 9)).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9]);
});

test('a schedule continues immediately when a jump ahead is reverted, and leaves out what has run', async () => {
  const server = await startAt(0.5);
  await server.put(MINUTELY);
  await server.visit(1, 2, 9, 10, 2.5);
  expect(await server.visit(3, 4, 5, 6, 7, 8, 9, 10, 11)).toEqual([
    1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11,
  ]);
  expect(await server.count()).toBe(11);
});

test('setting the clock back to before a schedule’s creation runs only the times that have not run', async () => {
  const server = await startAt(20.5);
  await server.put(MINUTELY);
  await server.visit(21, 22, 10.5, 11, 12);
  expect(await server.visit(22.5, 22.6, 23)).toEqual([11, 12, 21, 22, 23]);
});

test('a brief jump neither repeats nor loses the time of a daily schedule', async () => {
  const server = await startAt(0.5);
  await server.put({ cron: '3 0 * * *' });
  await server.visit(3, DAY + 3, -400 * DAY);
  // An idempotency record would hide the repeat, but only for a day.
  expect(server.detail()).toMatchObject({ nextRunAt: iso(2 * DAY + 3) });
  const again = await startAt(2 * DAY + 2, { restarts: server });
  const times = await again.visit(400 * DAY + 60, 2 * DAY + 4, 2 * DAY + 4);
  expect(times).toEqual([3, DAY + 3, 2 * DAY + 3, 400 * DAY + 3]);
});

test('a clock that is set back repeats nothing, and one that was far ahead does not silence the schedule', async () => {
  const server = await startAt(0.5);
  await server.put(MINUTELY);
  expect(await server.visit(1, 2, 0.5, 1, 2, 3)).toEqual([1, 2, 3]);
  expect(await server.visit(DAY, 2.5, 3, 4)).toEqual([1, 2, 3, 4, DAY]);
});
