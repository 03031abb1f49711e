// What a controller still owes a run whose end is saved, and what the next one makes up for.
import { succeed } from '@stormglass/core';
import { StoreRefusal } from '@stormglass/runtime';
import { assert, expect, test, vi } from 'vitest';
import { type MemoryServer, startMemoryServer } from '../memory/memory-server.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { ManualClock, untilIdle } from '../testkit/manual-clock.ts';
import { putFunction, testOptions } from '../testkit/test-server.ts';

async function start(more = {}) {
  const clock = new ManualClock(Date.UTC(2030, 0));
  return { ...(await startMemoryServer({ ...testOptions(), clock, ...more })), clock };
}

/** The first server's events are lost, and its timers never fire again. */
function crashAndStart({ cluster }: MemoryServer) {
  cluster.close();
  return start({ restarts: cluster });
}

async function accept({ catalog, invocations }: MemoryServer, more = {}): Promise<string> {
  await putFunction(catalog, 'f');
  const target = { kind: 'function', name: 'f' } as const;
  const request = { target, arguments: new Map(), consistency: 'lww', trace: true } as const;
  const submitted = await invocations.submit(succeed({ ...request, ...more }), undefined, true);
  assert(submitted.ok && submitted.value.status === 'accepted');
  await untilIdle();
  return submitted.value.invocation;
}

const queueOf = ({ invocations }: MemoryServer) => invocations.accepted.store.loadAll();

/** A run that has succeeded with a mark, while the store refuses only concerns. */
async function withRefusedMark(afterMs: number) {
  const server = await start();
  const { gateway, ownStore } = server.cluster;
  const [invoke, save] = [gateway.invokeUnlocked.bind(gateway), ownStore.save.bind(ownStore)];
  vi.spyOn(gateway, 'invokeUnlocked').mockImplementation(async (request) => ({
    ...(await invoke(request)),
    repeatedRequest: { host: 'pay.example', node: 'f' },
  }));
  const saves = vi.spyOn(ownStore, 'save').mockImplementation(async (entries, removed) => {
    if (entries.some(({ key }) => key.startsWith(RECORDS.concerns.prefix)))
      throw new StoreRefusal({ type: 'storage-full', detail: 'Planned.' });
    return save(entries, removed);
  });
  const id = await accept(server);
  await server.clock.advance(afterMs);
  const { status, concerns } = (await server.runs.find(id))!;
  expect([status, concerns]).toEqual(['succeeded', undefined]);
  saves.mockRestore();
  return { server, id };
}

test.each([
  ['goes on', 1_000, (same) => same],
  ['dies before the history has the run', 10, crashAndStart],
  ['dies when the history has the run', 1_000, crashAndStart],
])('a refused mark becomes a concern if the controller %s', async (_name, afterMs, goOn) => {
  const { server, id } = await withRefusedMark(afterMs);
  const next = await goOn(server);
  await next.clock.advance(20_000);
  expect((await next.runs.find(id)).concerns).toMatchObject([{ type: 'repeated-request' }]);
  expect(await queueOf(next)).toEqual([]);
});

test('a refused mark does not keep the record of a run that is to be forgotten', async () => {
  const { server, id } = await withRefusedMark(1_000);
  await server.runs.forget([id], []);
  expect(await queueOf(server)).toEqual([]);
});
