/**
 * A DAG's traffic agrees with what its callers count, over HTTP and on the live stream.
 */
import * as sdk from '@stormglass/client';
import type { DagTraffic } from '@stormglass/contract';
import { expect, test } from '../fixtures/shared-server-fixture.ts';
import { newSpace } from './space-requests.ts';

const TAKE = `export default async (n, cloud) => {
  const stock = await cloud.get('stock')
  if (n % 10 === 9) throw new Error('sold out')
  await cloud.put('stock', stock - 1)
}`;

test('the figures are those of the callers, and stay in their space', async ({
  server,
  unique,
}) => {
  const { url } = server;
  const space = unique('shop');
  const [api, other] = [await newSpace(url, space), await newSpace(url, unique('other'))];
  for (const client of [api, other]) {
    await client.putFunction('parse', 'export default (n) => n');
    await client.putFunction('take', TAKE);
    await client.putDag('shop', {
      nodes: ['parse', 'take'].map((id) => ({ id, function: id })),
      edges: [{ from: 'parse', to: 'take', parameter: 'n' }],
      consistency: 'lww',
    });
  }
  await api.putKey('stock', 100);
  const call = (n: number) => sdk.invokeDag(api.client, 'shop', { arguments: { parse: { n } } });
  for (let n = 0; n < 30; n += 3) await Promise.all([call(n), call(n + 1), call(n + 2)]);
  // Drafts and dry runs are not traffic.
  const tried = { arguments: { parse: { n: 9 } } };
  const draft = { functions: [{ name: 'take', source: 'export default (n) => -n' }] };
  const drafted = await sdk.unwrap(sdk.invokeDag(api.client, 'shop', { ...tried, draft }));
  expect(drafted.result).toBe(-9);
  await api.settled();
  const { draftId } = await sdk.unwrap(sdk.getInvocation(api.client, drafted.invocation));
  expect(await sdk.unwrap(sdk.getDagTraffic(api.client, 'shop', { draft: draftId }))).toMatchObject(
    {
      runs: 1,
      levels: [{ consistency: 'lww', runs: 1 }],
    },
  );
  await sdk.unwrap(
    sdk.invokeDag(api.client, 'shop', { arguments: { parse: { n: 1 } } }, { dryRun: true }),
  );
  const stock = Number((await api.key('stock')).value);
  const expected = {
    runs: 30,
    failed: 3,
    judged: 30,
    nodes: [
      { id: 'parse', calls: 30, errors: 0 },
      { id: 'take', calls: 30, errors: 3 },
    ],
    edges: [{ from: 'parse', to: 'take', calls: 30 }],
    keys: [
      { reads: 30, updates: 27, lostUpdates: 27 - (100 - stock), store: { preview: `${stock}` } },
    ],
  };
  const traffic = () => sdk.unwrap(sdk.getDagTraffic(api.client, 'shop'));
  await api.settled();
  expect(await traffic()).toMatchObject(expected);
  const [hottest] = (await traffic()).keys;
  const { caches = [] } = await traffic();
  const reads = caches.map(({ hits = 0, misses = 0, stale = 0 }) => hits + misses + stale);
  expect(reads.reduce((sum, count) => sum + count)).toBe(30);
  expect(hottest?.caches.length).toBeGreaterThan(0);
  expect(hottest?.versions?.filter(({ stored }) => stored)).toMatchObject([
    { preview: `${stock}`, write: { read: { preview: `${stock + 1}` } } },
  ]);
  expect(await sdk.unwrap(sdk.getDagTraffic(other.client, 'shop'))).toMatchObject({
    runs: 0,
    keys: [],
  });
  const overview = await sdk.unwrap(sdk.getTraffic(api.client, { seconds: 1_800 }));
  expect(overview.dags).toMatchObject([
    { name: 'shop', runs: 30, failed: 3, lostUpdates: 27 - (100 - stock) },
  ]);
  expect(overview.functions).toMatchObject([
    { name: 'parse', runs: 0, calls: 30, errors: 0 },
    { name: 'take', runs: 0, calls: 30, errors: 3 },
  ]);
  expect((await sdk.unwrap(sdk.getTraffic(other.client))).dags).toMatchObject([{ runs: 0 }]);
  const query = { dag: 'shop', node: 'take', nodeHad: 'error' };
  expect((await sdk.unwrap(sdk.listInvocations(api.client, query))).invocations).toHaveLength(3);

  const stream = new sdk.LiveStream({ url, space });
  let streamed: DagTraffic | undefined;
  stream.pauseEvents();
  stream.watchTraffic({ dag: 'shop' }, (update) => {
    if ('traffic' in update) streamed = update.traffic;
  });
  stream.open();
  try {
    await expect.poll(() => streamed).toMatchObject(expected);
  } finally {
    stream.close();
  }
});

test('calls that a limit refuses are counted beside the runs, and only for their DAG', async ({
  api,
  unique,
}) => {
  const [name, other] = [unique('rare'), unique('other')];
  await api.putFunction(name, 'export default () => 1');
  const graph = { nodes: [{ id: 'a', function: name }], edges: [] };
  await api.putDag(name, { ...graph, limits: [{ runs: 2, perMs: 3_600_000 }] });
  await api.putDag(other, graph);
  const statuses = [];
  for (let calls = 0; calls < 5; calls += 1) statuses.push((await api.http.invokeDag(name)).status);
  expect(statuses).toEqual([200, 200, 429, 429, 429]);
  const traffic = await sdk.unwrap(sdk.getDagTraffic(api.client, name));
  expect(traffic).toMatchObject({ runs: 2, failed: 0, refused: 3 });
  expect(traffic.series.reduce((sum, { refused = 0 }) => sum + refused, 0)).toBe(3);
  expect((await sdk.unwrap(sdk.getDagTraffic(api.client, other))).refused).toBeUndefined();
});

test('requests that start no run are counted with their reason, and a failed run is none of them', async ({
  api,
  unique,
}) => {
  const name = unique('book');
  await api.putFunction(name, 'export default (room) => room.a.b');
  const http = { method: 'POST', path: `/${name}`, auth: 'none' } as const;
  const { url = '' } = await sdk.unwrap(sdk.putTrigger(api.client, name, { function: name, http }));
  const headers = { 'content-type': 'application/json' };
  for (const body of ['{}', '{}', '{', '{"room": 1}'])
    await (await fetch(url, { method: 'POST', headers, body })).text();
  await (await fetch(url)).text();
  const { triggers } = await sdk.unwrap(sdk.getTraffic(api.client, { seconds: 600 }));
  const { refused = [] } = triggers.find((trigger) => trigger.name === name) ?? {};
  expect(refused.toSorted((a, b) => a.type.localeCompare(b.type))).toEqual([
    { type: 'malformed-json', status: 400, requests: 1 },
    { type: 'method-not-allowed', status: 405, requests: 1 },
    { type: 'missing-argument', status: 400, parameter: 'room', requests: 2 },
  ]);
});

test('a wait is no latency, and retried or dismissed failures are settled', async ({
  server,
  unique,
}) => {
  const api = await newSpace(server.url, unique('tickets'));
  const { client } = api;
  await api.putFunction('pay', 'export default () => { throw new Error("down") }');
  await api.putDag('tickets', {
    nodes: [
      { id: 'approve', wait: { timeoutMs: 1_000 } },
      { id: 'pay', function: 'pay' },
    ],
    edges: [{ from: 'approve', to: 'pay' }],
  });
  const ids = await Promise.all([1, 2, 3].map(() => api.startDag('tickets')));
  const statusOf = (id: string) => sdk.unwrap(sdk.getInvocation(client, id));
  for (const id of ids) await expect.poll(() => statusOf(id)).toMatchObject({ status: 'failed' });
  const runs = await Promise.all(ids.map(statusOf));
  const workMs = runs.map(({ durationMs = 0, waitedMs = 0 }) => durationMs - waitedMs);
  expect(Math.max(...runs.map(({ waitedMs = 0 }) => waitedMs))).toBeGreaterThan(0);
  const traffic = () => sdk.unwrap(sdk.getDagTraffic(client, 'tickets'));
  await expect.poll(traffic).toMatchObject({ failed: 3, judged: 3 });
  const { p95Ms = 0, nodes, settled } = await traffic();
  expect(p95Ms / Math.max(...workMs)).toBeCloseTo(1, 1);
  expect(nodes[0]?.p95Ms).toBeGreaterThan(
    Math.min(...runs.map(({ waitedMs = 0 }) => waitedMs)) / 2,
  );
  expect(settled).toBeUndefined();

  const [dismissed = '', retried = ''] = ids;
  await sdk.unwrap(sdk.dismissInvocation(client, dismissed, true));
  await sdk.unwrap(sdk.startDag(client, 'tickets', { rerun: { invocation: retried } }));
  expect(await traffic()).toMatchObject({ settled: 2 });
  expect(await sdk.unwrap(sdk.getTraffic(client))).toMatchObject({
    dags: [{ settled: 2 }],
    functions: [{ settledErrors: 2 }],
  });
});
