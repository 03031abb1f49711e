import { succeed } from '@stormglass/core';
import { memoryStore } from '@stormglass/runtime';
import { assert, expect, test, vi } from 'vitest';
import { startMemoryServer } from '../memory/memory-server.ts';
import { ManualClock, untilIdle } from '../testkit/manual-clock.ts';
import { hostOf, putFunction, testOptions } from '../testkit/test-server.ts';
import { SuspendedSearch } from './unfinished-runs.ts';

/** A server with one run, which is suspended for a second and then never ends. */
async function startWithSuspendedRun(ownStore = memoryStore()) {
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
  const submitted = await invocations.submit(request, undefined, true, {});
  assert(submitted.ok);
  await untilIdle();
  return { clock, runs, id: submitted.value.invocation };
}

test('a list of runs includes a run that is resumed while the list is being read', async () => {
  const { clock, runs, id } = await startWithSuspendedRun();
  vi.spyOn(SuspendedSearch.prototype, 'list').mockImplementationOnce(async function (...args) {
    await clock.advance(1_000);
    await untilIdle();
    return this.list(...args);
  });
  expect((await runs.list({ targets: [] }, 10)).runs).toMatchObject([{ id, status: 'running' }]);
});

test('the lists of runs include a run whose resume is stored, but not yet acknowledged', async () => {
  const disk = memoryStore();
  let acknowledged = Promise.resolve();
  const save = (...change) => disk.save(...change).then(() => acknowledged);
  const { clock, runs, id } = await startWithSuspendedRun({ ...disk, save });
  const { promise, resolve: acknowledge } = Promise.withResolvers<void>();
  acknowledged = promise;
  await clock.advance(1_000);
  await untilIdle();
  const list = runs.list({ targets: [] }, 10);
  // Cancelling or moving all runs of a DAG begins with this list.
  const inProgress = runs.inProgress([]);
  await untilIdle();
  acknowledge();
  expect((await list).runs).toMatchObject([{ id, status: 'running' }]);
  expect(await inProgress).toMatchObject([{ id, status: 'running' }]);
});
