// Tests the work that remains after a run's end is saved, and how the next controller completes it.
import { succeed } from '@stormglass/core';
import { StoreRefusal } from '@stormglass/runtime';
import { assert, expect, test, vi } from 'vitest';
import { withCountedAttempts } from '../effects/traced-run.ts';
import { type MemoryServer, startMemoryServer } from '../memory/memory-server.ts';
import { requestRun } from '../requests/request-run.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { ManualClock, untilIdle } from '../testkit/manual-clock.ts';
import { hostOf, putFunction, testOptions } from '../testkit/test-server.ts';
import { failedAnswer } from './invocation-record.ts';

async function start(more = {}) {
  const clock = new ManualClock(Date.UTC(2030, 0));
  return { ...(await startMemoryServer({ ...testOptions(), clock, ...more })), clock };
}

/** The first server's events are lost, and its timers never fire again. */
function crashAndStart({ cluster }: MemoryServer, more = {}) {
  cluster.close();
  return start({ restarts: cluster, ...more });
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
    marks: [{ host: 'pay.example', node: 'f', message: '', cases: ['a'], isAbandoned: false }],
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
  ['continues', 1_000, (same) => same],
  ['dies before the history has the run', 10, crashAndStart],
  ['dies when the history has the run', 1_000, crashAndStart],
])('a refused mark becomes a concern if the controller %s', async (_name, afterMs, proceed) => {
  const { server, id } = await withRefusedMark(afterMs);
  const next = await proceed(server);
  await next.clock.advance(20_000);
  expect((await next.runs.find(id)).concerns).toMatchObject([{ type: 'repeated-request' }]);
  expect(await queueOf(next)).toEqual([]);
});

test('a refused mark does not keep the record of a run that is to be forgotten', async () => {
  const { server, id } = await withRefusedMark(1_000);
  await server.runs.forget([id], []);
  expect(await queueOf(server)).toEqual([]);
});

test('a suspended run that is cancelled just before a crash is retried from its checkpoint', async () => {
  const server = await start();
  await putFunction(server.catalog, 'f');
  const nodes = [
    { id: 'first', function: 'f' },
    { id: 'ok', wait: { timeoutMs: 60_000 } },
  ];
  const edges = [{ from: 'first', to: 'ok' }];
  expect(await server.catalog.putDag({ name: 'd', nodes, edges })).toMatchObject({ ok: true });
  const request = (own, options = {}) =>
    requestRun(
      own,
      { kind: 'dag', name: 'd' },
      { raw: { arguments: {} }, options },
      { isAsync: true },
    );
  const { invocation } = (await request(server)).value;
  await server.clock.advance(1_000);
  await server.invocations.accepted.table.sendToAll([invocation], {
    type: 'cancelled',
    isDurable: true,
  });
  const next = await crashAndStart(server);
  expect(await request(next, { rerun: { invocation } })).toMatchObject({ ok: true });
  expect((await next.runs.findPast(invocation)).given.get('first')).toMatchObject({ value: '1' });
});

test('a failure that the scheduler reported just before a crash keeps its node and its family’s keys', async () => {
  const failure = { type: 'function-failed', detail: 'Planned.' };
  const host = hostOf((_call, listener) => listener.finished({ status: 'failed', failure }));
  const server = await start({ host });
  const family = JSON.stringify({ lists: [], senders: ['f'], keyNames: [], acted: [] });
  const id = await accept(server, { family });
  await server.clock.advance(10);
  const endAt = ({ cluster }) => JSON.parse(cluster.log.trace(id).at(-1)?.text() ?? '{}');
  const end = { kind: 'invocation.finished', error: { ...failure, node: 'f' }, family };
  expect(endAt(server)).toMatchObject(end);
  expect(endAt(await crashAndStart(server))).toMatchObject(end);
});

const PLANNED = { type: 'function-failed', detail: 'Planned.' } as const;
const REFUSED = { refusal: 'result-not-kept', wasCutOff: true };

/** Cancels a failed run after giving its function a handler with the port `requests`. */
async function cancelWithLaterHandler({ catalog, cluster, runs }: MemoryServer, id: string) {
  await putFunction(catalog, 'undo', ['requests']);
  await catalog.putFunction({ ...catalog.functions.find('f'), onFailure: { function: 'undo' } });
  const { wasCutOff } = withCountedAttempts(
    cluster.log.trace(id).map((one) => JSON.parse(one.text())),
  );
  return { refusal: (await runs.cancelFailed(id))?.type, wasCutOff };
}

test.each([
  ['its requests from a whole trace', true, (same) => same, { wasCutOff: false }],
  ['no requests from a trace that a crash has cut off', true, crashAndStart, REFUSED],
  [
    'an empty list after a crash, if the run has sent nothing',
    false,
    crashAndStart,
    { wasCutOff: false },
  ],
])('a later handler gets %s', async (_name, hasSent, proceed, outcome) => {
  const host = hostOf((_call, listener) =>
    listener.finished({ status: 'failed', failure: PLANNED }),
  );
  const server = await start({ host });
  vi.spyOn(server.invocations.accepted, 'hasSent').mockReturnValue(hasSent);
  const id = await accept(server);
  await server.clock.advance(10);
  expect(await cancelWithLaterHandler(await proceed(server), id)).toEqual(outcome);
});

test('a later handler gets no requests from the trace of a failure that was recalled after a crash', async () => {
  const host = hostOf(() => undefined);
  const server = await start({ host });
  const id = await accept(server);
  const next = await crashAndStart(server, { host });
  await next.clock.advance(10);
  const { accepted } = next.invocations;
  vi.spyOn(accepted, 'hasSent').mockReturnValue(true);
  const run = accepted.table.get(id)!;
  await accepted.answer(
    run,
    { ...failedAnswer(run.saved, PLANNED), attempts: 1 },
    'recalled-by-machine',
  );
  expect(await cancelWithLaterHandler(next, id)).toEqual(REFUSED);
});
