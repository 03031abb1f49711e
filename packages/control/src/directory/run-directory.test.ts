import { succeed } from '@stormglass/core';
import { memoryStore } from '@stormglass/runtime';
import { afterEach, assert, expect, test, vi } from 'vitest';
import { idOf } from '../catalog/definitions.ts';
import { MemoryHistory } from '../memory/memory-history.ts';
import { startMemoryServer } from '../memory/memory-server.ts';
import { SuspendedStore } from '../runs/suspended-store.ts';
import { ManualClock, untilIdle } from '../testkit/manual-clock.ts';
import { hostOf, putFunction, testOptions } from '../testkit/test-server.ts';

afterEach(() => vi.restoreAllMocks());

/** A server with one run, which is suspended for a second and then never ends. */
async function startWithSuspendedRun(ownStore = memoryStore()) {
  // The history in memory cannot answer most queries, so it stays closed. No run ends here.
  vi.spyOn(MemoryHistory.prototype, 'open').mockResolvedValue();
  const clock = new ManualClock();
  const neverEnds = hostOf(() => undefined);
  const server = await startMemoryServer({
    ...testOptions(),
    clock,
    host: neverEnds,
    restarts: { ownStore, nodeStore: memoryStore(), incarnation: 0 },
  });
  const { catalog, invocations, runs } = server;
  await putFunction(catalog, 'f');
  const nodes = [
    { id: 'w', wait: { timeoutMs: 1_000 } },
    { id: 'f', function: 'f' },
  ];
  await catalog.putDag({ name: 'd', nodes, edges: [{ from: 'w', to: 'f' }], version: 0 });
  const target = { kind: 'dag', dag: catalog.dags.named('d') };
  const request = succeed({ target, arguments: new Map(), consistency: 'lww', trace: true });
  const addRun = async () => {
    assert((await invocations.submit(request, undefined, true, {})).ok);
    await untilIdle();
  };
  await addRun();
  const resume = async () => {
    await clock.advance(1_000);
    await untilIdle();
  };
  return { addRun, resume, runs, dag: idOf(target.dag) };
}

/** Like {@link startWithSuspendedRun}, once the run's resume is stored but not yet acknowledged. */
async function startWithWakingRun() {
  const disk = memoryStore();
  let acknowledged = Promise.resolve();
  const save = (...change) => disk.save(...change).then(() => acknowledged);
  const started = await startWithSuspendedRun({ ...disk, save });
  const { promise, resolve: acknowledge } = Promise.withResolvers<void>();
  acknowledged = promise;
  await started.resume();
  return { ...started, acknowledge };
}

/** Each reader, with the method of the store that it calls, and the number of runs that it finds. */
const READERS = [
  ['list', 'list', async ({ runs }) => (await runs.list({ targets: [] }, 10)).runs.length],
  ['inProgress', 'list', async ({ runs }) => (await runs.inProgress([])).length],
  ['count by cohort', 'count', async ({ runs }) => (await runs.count({ targets: [] })).runs],
  ['count by scan', 'list', async ({ runs }) => (await runs.count({ targets: [], from: 0 })).runs],
  ['latestOf', 'newestOfEach', async ({ runs, dag }) => (await runs.latestOf([dag])).size],
  [
    'programsOf',
    'newestOfEach',
    async ({ runs }) => Math.min(1, (await runs.programsOf('dag')).length),
  ],
] as const;

for (const [reader, method, countFound] of READERS) {
  test(`${reader} finds a run that is resumed during the read`, async () => {
    const started = await startWithSuspendedRun();
    vi.spyOn(SuspendedStore.prototype, method).mockImplementationOnce(async function (...args) {
      await started.resume();
      return this[method](...args);
    });
    expect(await countFound(started)).toBe(1);
  });

  test(`${reader} finds a run whose resume is stored, but not yet acknowledged`, async () => {
    const started = await startWithWakingRun();
    const found = countFound(started);
    await untilIdle();
    started.acknowledge();
    expect(await found).toBe(1);
  });
}

test('a list includes a run that leaves memory after the suspended runs have been read', async () => {
  const { addRun, runs } = await startWithSuspendedRun();
  vi.spyOn(SuspendedStore.prototype, 'list').mockImplementationOnce(async function (...args) {
    const page = await this.list(...args);
    await addRun();
    return page;
  });
  const listed = await runs.list({ targets: [] }, 10);
  expect(listed.runs.map(({ status }) => status)).toEqual(['suspended', 'suspended']);
});

test('a list does not wait for the resume of a run that it cannot show', async () => {
  const { runs, acknowledge } = await startWithWakingRun();
  const onListed = vi.fn();
  void runs.list({ targets: [{ kind: 'dag', ids: ['other'] }] }, 10).then(onListed);
  void runs.list({ targets: [], status: ['failed'] }, 10).then(onListed);
  await untilIdle();
  expect(onListed).toHaveBeenCalledTimes(2);
  acknowledge();
});
