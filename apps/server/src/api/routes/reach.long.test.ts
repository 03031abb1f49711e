// Following a version through real runs.
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, test } from 'vitest';
import { openTicketShop, startServerWithPast } from '../../testkit/test-past.ts';

const groupsOf = ({ groups }) =>
  groups.map(({ step, kind, group, count }) => `${step} ${kind} ${group} ${count}`);

test('a wrong tax rate reaches its orders, and through them the charges', async () => {
  const server = await startServerWithPast();
  const { ok, run, define, put, send } = server;
  const service = await startMockService();
  await ok('PUT', '/outbound-hosts', { hosts: [service.host] });
  await openTicketShop(server);
  await define({
    pay: `async (seat, cloud) => {
      const { total } = await cloud.get('order:' + seat);
      await fetch('${service.url}/charges/' + seat + '?total=' + total, { method: 'POST' });
      await cloud.put('payment:' + seat, total);
    }`,
  });
  await run('functions/hold', { seat: 'A0', code: 'CLUB' });
  const etag = await put('price:tax', 0.91);
  const holds = [
    await run('functions/hold', { seat: 'A1', code: 'CLUB' }),
    await run('functions/hold', { seat: 'A2', code: 'CLUB' }),
  ];
  await send('POST', '/api/v1/functions/hold/invocations?dryRun=true', {
    arguments: { seat: 'A9', code: 'CLUB' },
  });
  await put('price:tax', 0.19);
  await run('functions/pay', { seat: 'A0' });
  const payment = await run('functions/pay', { seat: 'A1' });
  await run('functions/hold', { seat: 'A1', code: 'CLUB' });
  const found = await ok('GET', `/reach?key=price:tax&etag=${etag}&skip=keys/seat:`);
  expect(groupsOf(found)).toEqual([
    '1 run hold 2',
    '1 key order: 2',
    '2 run pay 1',
    '2 key payment: 1',
    `2 request POST ${service.url}/charges/* 1`,
  ]);
  expect(found.rows.slice(0, 2)).toMatchObject(
    holds.map((invocation) => ({
      invocation,
      status: 'succeeded',
      via: { key: 'price:tax', etag },
    })),
  );
  expect(found.gaps).toEqual([]);
  expect(
    groupsOf(
      await ok('GET', `/reach?key=price:tax&etag=${etag}&skip=functions/pay&skip=keys/order:`),
    ),
  ).toEqual(['1 run hold 2', '1 key seat: 2', '2 run hold 1']);
  const back = await ok('GET', '/reach?key=payment:A1&direction=back');
  expect(groupsOf(back)).toEqual([
    '1 run pay 1',
    '1 key order: 1',
    `1 request POST ${service.url}/charges/* 1`,
    '2 run hold 1',
    '2 key price: 2',
    '2 key discount: 1',
  ]);
  expect(back.rows[0]).toMatchObject({ invocation: payment, arguments: { seat: 'A1' } });
  expect(back.rows.find(({ key }) => key === 'price:tax')).toMatchObject({ etag, preview: '0.91' });
  // The etag is searched for in the history's lines, where a line break must not match.
  for (const unknown of ['0000000000', '%0A', '%0A1', '%22%22'])
    expect((await send('GET', `/api/v1/reach?key=price:tax&etag=${unknown}`)).statusCode).toBe(404);
  expect((await send('GET', '/api/v1/reach?key=absent')).statusCode).toBe(404);
});

test('it follows later states of a counter, started runs, and runs that wait or are resumed', async () => {
  const { ok, run, define, put, settled } = await startServerWithPast();
  await define({
    add: "(cloud) => cloud.merge('sum', cloud.lattice.counter(1))",
    report: "(cloud) => cloud.get('sum')",
    child: "(cloud) => cloud.put('child', 1)",
    look: "(cloud) => cloud.get('rate')",
    spread: `async (waiting, cloud) => {
      await cloud.merge('sum', cloud.lattice.counter(await cloud.get('rate')));
      await cloud.start('child');
      await cloud.resume(waiting, 'ask', true);
    }`,
  });
  await ok('PUT', '/dags/ask', { nodes: [{ id: 'ask', wait: {} }], edges: [] });
  await ok('PUT', '/dags/linger', {
    nodes: [
      { id: 'look', function: 'look' },
      { id: 'ask', wait: {} },
    ],
    edges: [{ from: 'look', to: 'ask' }],
  });
  await put('rate', 5);
  const waiting = await run('dags/ask');
  await run('functions/report');
  await run('functions/spread', { waiting });
  await run('dags/linger');
  await run('functions/add');
  await run('functions/report');
  await settled();
  await ok('GET', `/invocations/${waiting}?wait=20000`);
  expect(groupsOf(await ok('GET', '/reach?key=rate')).toSorted()).toEqual([
    '1 key sum 1',
    '1 run linger 1',
    '1 run spread 1',
    '2 key child 1',
    '2 run ask 1',
    '2 run child 1',
    '2 run report 1',
  ]);
  expect(groupsOf(await ok('GET', '/reach?key=sum&direction=back')).toSorted()).toEqual([
    '1 key rate 1',
    '1 run add 1',
    '1 run spread 1',
  ]);
  expect(groupsOf(await ok('GET', '/reach?key=child&direction=back'))).toEqual([
    '1 run child 1',
    '2 run spread 1',
    '2 key rate 1',
  ]);
});

test('untraced, truncated and forgotten runs are gaps', async () => {
  const { ok, run, define, put, send, settled } = await startServerWithPast();
  await define({
    look: "(cloud) => cloud.get('rate')",
    flood: "async (cloud) => { for (let at = 0; at <= 10000; at += 1) await cloud.get('k'); }",
  });
  await run('functions/look', {}, { trace: 'off' });
  const reasons = async () => (await ok('GET', '/reach?key=rate')).gaps.map(({ reason }) => reason);
  await settled();
  await run('functions/flood');
  await put('rate', 5);
  const reader = await run('functions/look');
  expect(await reasons()).toEqual([]);
  expect((await send('GET', '/api/v1/reach?key=rate&skip=functions/lok')).statusCode).toBe(400);
  await run('functions/look', {}, { trace: 'off' });
  expect(await reasons()).toEqual(['untraced']);
  await run('functions/flood');
  expect(await reasons()).toEqual(['untraced', 'truncated']);
  await ok('POST', '/forget', { invocations: [reader] });
  expect(await ok('GET', '/reach?key=rate')).toMatchObject({
    rows: [],
    gaps: [{}, {}, { reason: 'forgotten' }],
  });
});

test.for([1, 2, 3])('it equals a naive search of a random history, with seed %i', async (seed) => {
  const { ok, run, define, put } = await startServerWithPast();
  await define({
    copy: 'async (from, to, cloud) => { const got = await cloud.get(from); for (const key of to) await cloud.put(key, got.length); }',
  });
  let state = seed;
  const draw = (count: number): number => (state = (state * 48_271) % 2_147_483_647) % count;
  const keys = (count: number): string[] => [
    ...new Set(Array.from({ length: count }, () => `k${draw(12)}`)),
  ];
  const etag = await put('k0', 0);
  /** By key, the step of its present version. */
  const steps = new Map([['k0', 0]]);
  const expected = new Map<string, number>();
  for (let count = 0; count < 80; count += 1) {
    const [from, to] = [count === 0 ? ['k0'] : keys(2), keys(count === 0 ? 4 : draw(3))];
    const id = await run('functions/copy', { from, to }, { consistency: 'serializable' });
    const step = 1 + Math.min(...from.map((key) => steps.get(key) ?? Infinity));
    if (step < Infinity) expected.set(id, step);
    for (const key of to) steps.set(key, step);
  }
  const { rows } = await ok('GET', `/reach?key=k0&etag=${etag}`);
  expect(expected.size).toBeGreaterThan(3);
  expect(
    new Map(
      rows.flatMap(({ kind, invocation, step }) => (kind === 'run' ? [[invocation, step]] : [])),
    ),
  ).toEqual(expected);
});
