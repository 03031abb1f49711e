// A list reads what it shows, whatever else is stored.
import { RECORDS } from '@stormglass/control';
import { ManualClock, untilIdle } from '@stormglass/control/testkit';
import type { Store } from '@stormglass/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { startTestCluster, type TestCluster } from '../../testkit/test-cluster.ts';

const CROWD = 150;
const asking = (prompt: string) => ({
  nodes: [{ id: 'ok', wait: { timeoutMs: 86_400_000, prompt } }],
  edges: [],
});

/** Counts the records and the bytes that the store hands out. */
function meter(store: Store) {
  const { load, scan, count } = store;
  const read = { records: 0, bytes: 0 };
  const note = (bytes: Uint8Array | undefined) => {
    read.records += 1;
    read.bytes += bytes?.length ?? 0;
    return bytes;
  };
  Object.assign(store, {
    load: async (key) => note(await load(key)),
    scan: async (range) => (await scan(range)).filter(({ bytes }) => note(bytes)),
    count: async (prefix) => {
      const counted = await count(prefix);
      read.records += counted;
      return counted;
    },
  } satisfies Partial<Store>);
  return async <T>(work: () => Promise<T>) => {
    Object.assign(read, { records: 0, bytes: 0 });
    return { answer: await work(), ...read };
  };
}

async function start(restarts?: TestCluster) {
  const cluster = await startTestCluster({ restarts });
  const clock = new ManualClock(() => Date.now());
  const server = await makeTestApp({ cluster, clock });
  onTestFinished(() => server.app.close());
  const api = async (method, path: string, body?: unknown, headers = {}) => {
    const answer = await server.send(method, `/api/v1/${path}`, body, headers);
    expect(answer.statusCode, answer.body).toBeLessThan(300);
    return answer.json();
  };
  const run = async (dag: string, body = {}): Promise<string> =>
    (await api('POST', `dags/${dag}/invocations`, body)).invocation;
  const list = async (query: string) => {
    const { invocations, cursor, total } = await api('GET', `invocations?with=total&${query}`);
    return { ids: invocations.map(({ invocation }) => invocation), cursor, total: total.runs };
  };
  return { cluster, clock, api, run, list };
}

/** A few runs of `rare`, and after them a crowd. */
async function crowded() {
  const server = await start();
  const { api, run, clock } = server;
  await api('PUT', 'dags/rare', asking('Rare?'));
  await api('PUT', 'dags/crowd', { ...asking('Crowd?'), runName: 'ok.question' });
  const first = await run('rare');
  await api('PUT', 'dags/rare', asking('Still rare?'));
  const [causal, third] = [await run('rare', { consistency: 'causal' }), await run('rare')];
  const to = new Date(clock.nowMs()).toISOString();
  await clock.advance(5_000);
  const crowd: string[] = [];
  while (crowd.length < CROWD)
    crowd.unshift(await run('crowd', { arguments: { ok: { question: crowd.length } } }));
  const found = {
    'dag=rare': [third, causal, first],
    'dag=rare&status=suspended&version=1': [first],
    'name=0': crowd.slice(-1),
    'version=2': [third, causal],
    'consistency=causal': [causal],
    [`to=${to}`]: [third, causal, first],
    'from=2099-01-01': [],
    'function=none': [],
    'trigger=none': [],
    'restarted=true': [],
    'pinned=true': [],
    'worker=w1': [],
    'minMs=1': [],
    'result=x': [],
  };
  return { ...server, crowd, found, rare: [first, causal, third] };
}

test('lists, counts, To do and cancelling read no waiting run that they leave out', async () => {
  const before = await crowded();
  const { crowd, found, rare } = before;
  const { cluster, api, list } = await start(before.cluster);
  const measure = meter(cluster.ownStore);
  const cheaply = async <T>(what: string, work: () => Promise<T>): Promise<T> => {
    const { answer, records } = await measure(work);
    expect(records, what).toBeLessThan(CROWD / 3);
    return answer;
  };
  for (const [query, ids] of Object.entries(found))
    expect(await cheaply(query, () => list(query))).toEqual({ ids, total: ids.length });
  expect(await cheaply('To do', () => api('GET', 'invocations/groups?dag=rare'))).toMatchObject({
    suspended: 3,
  });
  expect((await cheaply('latest', () => api('GET', 'invocations/latest'))).invocations).toEqual([
    expect.objectContaining({ invocation: crowd[0] }),
    expect.objectContaining({ invocation: rare[2] }),
  ]);
  const cancel = () => api('POST', 'invocations/cancel', { dag: 'rare' });
  expect(await cheaply('cancel', cancel)).toEqual({ cancelled: rare });

  // The first count of a term reads the crowd's keys.
  const page = await list('dag=crowd&limit=5');
  expect(page).toMatchObject({ ids: crowd.slice(0, 5), total: CROWD });
  await api('POST', 'invocations/cancel', { ids: [crowd[7]] });
  const next = `status=suspended&limit=3&cursor=${page.cursor}`;
  const measured = await measure(() => list(next));
  expect(measured.answer).toMatchObject({
    ids: [5, 6, 8].map((at) => crowd[at]),
    total: CROWD - 6,
  });
  const counted = await cheaply('count', () => list('dag=crowd&status=suspended&limit=1'));
  expect(counted.total).toBe(CROWD - 1);
});

test('waiting runs that are stored without their index are all listed, and get it', async () => {
  const before = await crowded();
  const { ownStore: store } = before.cluster;
  for (const { prefix } of [RECORDS.suspendedBy, RECORDS.suspendedIndexed])
    await store.remove((await store.scan({ prefix, limit: 1_000 })).map(({ key }) => key));
  const { cluster, api, list } = await start(before.cluster);
  await api('POST', 'invocations/cancel', { ids: before.crowd.slice(0, 10) });
  const expectAll = async () => {
    for (const [query, ids] of Object.entries(before.found))
      expect(await list(query)).toEqual({ ids, total: ids.length });
    expect(await list('dag=crowd&status=suspended')).toMatchObject({ total: CROWD - 10 });
  };
  await expectAll();
  await untilIdle();
  await expectAll();
  expect((await meter(cluster.ownStore)(() => list('dag=rare'))).records).toBeLessThan(CROWD / 3);
});

test('a run that started while the clock was set back is found by its time', async () => {
  const { api, run, list, clock } = await start();
  await api('PUT', 'dags/d', asking('?'));
  await run('d');
  clock.set(clock.nowMs() - 3_600_000);
  const early = await run('d');
  expect((await list(`to=${new Date(clock.nowMs()).toISOString()}`)).ids).toEqual([early]);
});

test('the names of keys are listed without reading their values', async () => {
  const before = await start();
  const value = 'x'.repeat(50_000);
  const names = Array.from({ length: 20 }, (_, at) => `k${at + 10}`);
  for (const name of names) await before.api('PUT', `keys/${name}`, { value });
  await before.api('DELETE', 'keys/k10');
  await before.api('PUT', 'functions/names', {
    source: `export default (cloud) => cloud.list('k')`,
  });
  const { cluster, api } = await start(before.cluster);
  await untilIdle();
  const measure = meter(cluster.nodeStore);
  const listed = await measure(() => api('POST', 'functions/names/invocations', {}));
  expect(listed.answer.result).toEqual(names.slice(1));
  expect(listed.bytes).toBeLessThan(value.length);
  const searched = await measure(() => api('GET', 'keys?contains=29'));
  expect(searched.answer.keys).toMatchObject([{ key: 'k29' }]);
  expect(searched.bytes).toBeLessThan(2 * value.length);
});
