// When storage records the answer of a segment that ends at a wait, and when the controller's save is enough.
import { succeed } from '@stormglass/core';
import { type CloudRequest, StoreRefusal } from '@stormglass/runtime';
import { assert, expect, test, vi } from 'vitest';
import { type MemoryServer, startMemoryServer } from '../memory/memory-server.ts';
import { ManualClock, untilIdle } from '../testkit/manual-clock.ts';
import { hostOf, putFunction, testOptions } from '../testkit/test-server.ts';

const NOTE_ID = `s${'0'.repeat(18)}`;
const PUT = { type: 'put', key: 'k', value: '1' } as const;

/** Each call makes the requests that `requestsOf` gives for its number, and returns that number. */
async function start(requestsOf = (_call: number): readonly CloudRequest[] => [], more = {}) {
  const clock = new ManualClock();
  let calls = 0;
  const host = hostOf((_call, listener) => {
    const value = (calls += 1);
    const proceed = ([request, ...rest]: readonly CloudRequest[]): void =>
      request === undefined
        ? listener.finished({ status: 'returned', value: `${value}` })
        : listener.request(request, () => proceed(rest));
    proceed(requestsOf(value));
  });
  const server = await startMemoryServer({ ...testOptions(), clock, host, ...more });
  await putFunction(server.catalog, 'f');
  return { ...server, clock };
}

/** Accepts a run with a wait after each node except the last. Each wait's question is its node's result. */
async function accept(
  { catalog, invocations }: MemoryServer,
  { waits = 1, timeoutMs = 0, key = '', id = undefined as string | undefined } = {},
): Promise<string> {
  const steps = Array.from({ length: waits }, (_, at) => at);
  const nodes = steps.flatMap((at) => [
    { id: `w${at}`, wait: { timeoutMs } },
    { id: `n${at + 1}`, function: 'f' },
  ]);
  const edges = steps.flatMap((at) => [
    { from: `n${at}`, to: `w${at}`, parameter: 'question' },
    { from: `w${at}`, to: `n${at + 1}` },
  ]);
  await catalog.putDag({
    name: 'd',
    nodes: [{ id: 'n0', function: 'f' }, ...nodes],
    edges,
    version: 0,
  });
  const target = { kind: 'dag', dag: catalog.dags.named('d')! } as const;
  const submitted = await invocations.submit(
    succeed({ target, arguments: new Map(), consistency: 'lww', trace: true }),
    key === '' ? undefined : { key, digests: new Map() },
    true,
    { id },
  );
  assert(submitted.ok && submitted.value.status === 'accepted');
  await untilIdle();
  return submitted.value.invocation;
}

/** Returns a function that counts the answers that storage has recorded since. */
function countRecords({ cluster }: MemoryServer): () => number {
  const save = vi.spyOn(cluster.nodeStore, 'save');
  return () =>
    save.mock.calls.flatMap(([entries]) => entries).filter(({ key }) => key.startsWith('!answer/'))
      .length;
}

const questionOf = async ({ runs }: MemoryServer, id: string) =>
  (await runs.find(id))?.waits?.[0]?.question;

test('[WAIT8] each read-only segment adds one write to the disk', async () => {
  const writesOf = async (waits: number): Promise<number> => {
    const server = await start();
    const { ownStore, nodeStore } = server.cluster;
    const spies = [ownStore, nodeStore].flatMap((store) => [
      vi.spyOn(store, 'save'),
      vi.spyOn(store, 'remove'),
    ]);
    const id = await accept(server, { waits });
    expect((await server.runs.find(id))?.status).toBe('succeeded');
    return spies.reduce((sum, { mock }) => sum + mock.calls.length, 0);
  };
  expect((await writesOf(11)) - (await writesOf(1))).toBe(10);
});

test.each<[string, number, CloudRequest[], object]>([
  ['reads', 0, [{ type: 'get', keys: ['k'] }], {}],
  ['validates a read', 0, [{ type: 'get', keys: ['k'], isValidated: true }], {}],
  ['writes', 1, [PUT], {}],
  ['flushes', 1, [PUT, { type: 'flush' }], {}],
  [
    'starts a run',
    1,
    [{ type: 'start', name: 'd', values: new Map(), at: '2031-01-01T00:00:00Z' }],
    {},
  ],
  ['cancels a run', 1, [{ type: 'cancel', run: NOTE_ID }], {}],
  ["has its caller's key", 1, [], { key: 'mine' }],
  ['is the first of the run of a note', 1, [], { id: NOTE_ID }],
])('[WAIT8] a segment that %s has %i records in storage', async (_, records, requests, options) => {
  const server = await start(() => requests);
  const recorded = countRecords(server);
  const id = await accept(server, { timeoutMs: 1_000, ...options });
  expect([await questionOf(server, id), recorded()]).toEqual([1, records]);
});

test("[WAIT8] under a caller's key, only the first and the last segment have records", async () => {
  const server = await start();
  const recorded = countRecords(server);
  await accept(server, { waits: 5, key: 'mine' });
  expect(recorded()).toBe(2);
});

test('[WAIT8] a read-only try does not replace an earlier try whose commit was not acknowledged', async () => {
  const server = await start((call) => (call === 1 ? [PUT] : []));
  const { gateway } = server.cluster;
  const invoke = gateway.invokeUnlocked.bind(gateway);
  vi.spyOn(gateway, 'invokeUnlocked').mockImplementationOnce(async (request) => ({
    ...(await invoke(request)),
    checkpoint: undefined,
    failure: { type: 'unavailable', detail: 'Planned.' },
  }));
  const id = await accept(server, { timeoutMs: 60_000 });
  await server.clock.advance(10_000);
  expect(await questionOf(server, id)).toBe(1);
});

test('[WAIT8] a checkpoint that a full disk refuses is not shown, and its segment runs again after a crash', async () => {
  const server = await start();
  const { ownStore } = server.cluster;
  const save = ownStore.save.bind(ownStore);
  const full = vi.spyOn(ownStore, 'save').mockImplementation(async (entries, removed) => {
    if (entries.some(({ key }) => key.startsWith('suspended/')))
      throw new StoreRefusal({ type: 'storage-full', detail: 'Planned.' });
    return save(entries, removed);
  });
  const id = await accept(server, { timeoutMs: 60_000 });
  expect(server.invocations.accepted.table.get(id)?.state.status).toBe('saving');
  expect([(await server.runs.find(id))?.status, await questionOf(server, id)]).toEqual([
    'running',
    undefined,
  ]);
  server.cluster.close();
  full.mockRestore();
  const host = hostOf((_call, listener) => listener.finished({ status: 'returned', value: '7' }));
  const next = await start(undefined, { restarts: server.cluster, host });
  await untilIdle();
  expect(await questionOf(next, id)).toBe(7);
});
