import { succeed } from '@stormglass/core';
import { assert, expect, test, vi } from 'vitest';
import { startMemoryServer } from '../memory/memory-server.ts';
import { ManualClock, untilIdle } from '../testkit/manual-clock.ts';
import { hostOf, putFunction, testOptions } from '../testkit/test-server.ts';
import { SuspendedSearch } from './unfinished-runs.ts';

test('a list of runs includes a run that is resumed while the list is being read', async () => {
  const clock = new ManualClock();
  const neverEnds = hostOf(() => undefined);
  const server = await startMemoryServer({ ...testOptions(), clock, host: neverEnds });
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
  vi.spyOn(SuspendedSearch.prototype, 'list').mockImplementationOnce(async function (...args) {
    await clock.advance(1_000);
    await untilIdle();
    return this.list(...args);
  });
  expect((await runs.list({ targets: [] }, 10)).runs).toMatchObject([
    { id: submitted.value.invocation, status: 'running' },
  ]);
});
