// Run limits as a user meets them. The simulator has their order of events under faults.
import { ManualClock } from '@stormglass/control/testkit';
import { expect, onTestFinished, test } from 'vitest';
import { call, endpointsOf } from '../../testkit/test-endpoints.ts';
import { makeTestApp } from '../../testkit/test-app.ts';

const MINUTE_MS = 60_000;
const source = 'export default (order, change) => 1';
const EACH_MINUTE = { runs: 1, perMs: MINUTE_MS };
const WAITS = { nodes: [{ id: 'ok', wait: {} }], edges: [] };

async function start(clock = new ManualClock(Date.now())) {
  const server = await makeTestApp({ clock });
  onTestFinished(() => server.app.close());
  const send = async (method, path: string, body?: unknown, headers?) => {
    const answer = await server.send(method, `/api/v1/${path}`, body, headers);
    return { code: answer.statusCode, retryAfter: answer.headers['retry-after'], ...answer.json() };
  };
  const accept = async (path: string, body: object = {}): Promise<string> =>
    (await send('POST', `${path}/invocations`, body, { prefer: 'respond-async' })).invocation;
  const find = (id: string) => send('GET', `invocations/${id}`);
  const statuses = async (ids: readonly string[]) => {
    await server.settled();
    return (await Promise.all(ids.map(find))).map(({ status, heldBy }) =>
      heldBy ? 'held' : status,
    );
  };
  return { ...{ server, send, accept, find, statuses }, advance: server.advance };
}

test('[LIM1] a limit that cannot work is not saved', async () => {
  const { send } = await start();
  const oneAtATime = { concurrent: 1 };
  const wrong = [
    ...['', 'order.', '.order', 'order..id', 'orde', 'orders.id', 'cloud'].map((key) => [
      { ...oneAtATime, key },
    ]),
    ...[{}, { concurrent: 0 }, { runs: 1 }, { perMs: 1 }, { ...oneAtATime, ...EACH_MINUTE }].map(
      (limit) => [limit],
    ),
    [{ ...EACH_MINUTE, whileSuspended: true }],
    [{ runs: 10_001, perMs: 1 }],
    [{ runs: 1, perMs: 86_400_001 }],
    [oneAtATime, oneAtATime, oneAtATime, oneAtATime, oneAtATime],
  ];
  const refused = { code: 400, detail: expect.stringContaining('limits') };
  for (const limits of wrong)
    expect(
      await send('PUT', 'functions/f', { source, limits }),
      JSON.stringify(limits),
    ).toMatchObject(refused);
  const limits = [
    { runs: 10_000, perMs: 86_400_000 },
    { ...oneAtATime, key: 'order[0].id' },
    oneAtATime,
    oneAtATime,
  ];
  expect(await send('PUT', 'functions/f', { source, limits })).toMatchObject({ code: 201 });
  await send('PUT', 'functions/f', { source });
  const nodes = ['take', 'ship'].map((id) => ({ id, function: 'f' }));
  const edges = [{ from: 'take', to: 'ship', parameter: 'order' }];
  const putDag = (key: string) =>
    send('PUT', 'dags/d', { nodes, edges, limits: [{ ...oneAtATime, key }] });
  for (const key of ['order', 'take', 'ship.order'])
    expect(await putDag(key), key).toMatchObject(refused);
  expect(await putDag('take.order.id')).toMatchObject({ code: 201 });
});

test.each([
  ['order.customer.id', '7'],
  ['order.items[1]', 'jam'],
  ['order.headers.X-User', 'ann'],
])('[LIM2] the key %s counts the runs of %s together', async (key, value) => {
  const { send, accept, find, statuses } = await start();
  await send('PUT', 'functions/f', { source, limits: [{ ...EACH_MINUTE, key }] });
  const order = { customer: { id: 7 }, items: ['tea', 'jam'], headers: { 'x-user': 'ann' } };
  const other = { customer: { id: 8 }, items: ['tea', 'pie'], headers: { 'x-user': 'bob' } };
  const ids: string[] = [];
  for (const variant of [order, { ...order, more: 1 }, other])
    ids.push(await accept('functions/f', { arguments: { order: variant, change: 0 } }));
  expect(await statuses(ids)).toEqual(['succeeded', 'held', 'succeeded']);
  expect((await find(ids[1]!)).heldBy).toEqual({ limit: 0, key: value });
});

test('[LIM3] [LIM6] Retry-After names the time behind the held runs, and the metrics count both', async () => {
  const { server, send, accept, advance } = await start();
  await send('PUT', 'functions/f', { source: 'export default () => 1', limits: [EACH_MINUTE] });
  const url = await endpointsOf(server.send).trigger('f', {}, { function: 'f' });
  const invoke = () => send('POST', 'functions/f/invocations', {});
  const metrics = async () =>
    (await server.send('GET', '/metrics')).body
      .split('\n')
      .filter((line) => /^stormglass_invocations_(?:held|refused.*run-limit)/u.test(line))
      .map((line) => Number(line.split(' ').at(-1)));
  await invoke();
  await accept('functions/f');
  await advance(10_500);
  expect(await invoke()).toMatchObject({ code: 429, type: 'too-many-runs', retryAfter: '110' });
  expect(await call(`${url}/f`)).toMatchObject({ status: 429, headers: { 'retry-after': '110' } });
  expect(await metrics()).toEqual([2, 1]);
  await advance(49_500);
  await advance(59_500);
  expect(await invoke()).toMatchObject({ code: 429, retryAfter: '1' });
  await advance(1_000);
  expect(await invoke()).toMatchObject({ code: 200 });
  expect(await metrics()).toEqual([3, 0]);
});

test('[LIM7] tighter limits hold what has not begun, and end nothing', async () => {
  const { send, accept, statuses } = await start();
  const put = (concurrent: number) =>
    send('PUT', 'dags/d', { ...WAITS, limits: [{ concurrent, whileSuspended: true }] });
  const resume = (id?: string) =>
    send('POST', `invocations/${id}/resume`, { node: 'ok', value: 1 });
  await put(2);
  const ids = [await accept('dags/d'), await accept('dags/d'), await accept('dags/d')];
  expect(await statuses(ids)).toEqual(['suspended', 'suspended', 'held']);
  await put(1);
  await resume(ids[0]);
  expect(await statuses(ids)).toEqual(['succeeded', 'suspended', 'held']);
  ids.push(await accept('dags/d', { draft: { dag: WAITS } }));
  await resume(ids[1]);
  expect(await statuses(ids)).toEqual(['succeeded', 'succeeded', 'suspended', 'held']);
});

test('[LIM8] a schedule and a key trigger wait for a rate, and lose no run', async () => {
  const { send, advance, statuses } = await start();
  await send('PUT', 'functions/f', { source: 'export default () => 1', limits: [EACH_MINUTE] });
  await send('PUT', 'triggers/changed', { function: 'f', key: { prefix: 'k', on: ['write'] } });
  await send('PUT', 'triggers/tick', { function: 'f', schedule: { everyMs: 20_000 } });
  const runsOf = async (trigger: string) => {
    const { invocations } = await send('GET', `invocations?trigger=${trigger}`);
    return statuses(invocations.map(({ invocation }) => invocation).toReversed());
  };
  for (const value of [1, 2]) await send('PUT', 'keys/k', { value });
  await advance(20_000);
  expect([await runsOf('changed'), await runsOf('tick')]).toEqual([
    ['succeeded', 'held'],
    ['held'],
  ]);
  for (const ms of [40_000, MINUTE_MS, 1_000]) await advance(ms);
  expect([await runsOf('changed'), await runsOf('tick')]).toEqual([
    ['succeeded', 'succeeded'],
    ['succeeded', 'held'],
  ]);
});

test.each([undefined, 'order'])(
  'a run is held by its rate, with the key %s, until a late timer lets it begin',
  async (key) => {
    const clock = new ManualClock(Date.now());
    const { send, accept, find, statuses, advance } = await start(clock);
    await send('PUT', 'functions/f', {
      source,
      limits: [{ concurrent: 5 }, { ...EACH_MINUTE, key }],
    });
    const body = { arguments: { order: 7, change: 0 } };
    const ids = [await accept('functions/f', body), await accept('functions/f', body)];
    expect(await statuses(ids)).toEqual(['succeeded', 'held']);
    clock.set(clock.nowMs() + MINUTE_MS);
    expect(await find(ids[1])).toMatchObject({ heldBy: { limit: 1 } });
    await advance(0);
    expect(await statuses(ids)).toEqual(['succeeded', 'succeeded']);
  },
);
