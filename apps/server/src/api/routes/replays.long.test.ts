// Replaying real runs, with real functions.
import { allLevels } from '@stormglass/core';
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, test } from 'vitest';
import {
  discountOf,
  openTicketShop,
  startServerWithPast,
  STORED_DISCOUNT,
} from '../../testkit/test-past.ts';

const SAME = { verdict: 'same' };
const DIFFERS = { verdict: 'differs' };
const cannot = (reason: string, detail = '') => ({
  verdict: 'cannot',
  reason,
  detail: expect.stringContaining(detail),
});

test('a cap on the discount changes exactly the orders above it, whatever the keys hold today', async () => {
  const server = await startServerWithPast();
  const { ok, run, put, functionsOf, settled } = server;
  await openTicketShop(server);
  const capped: string[] = [];
  for (let seat = 0; seat < 12; seat += 1) {
    const id = await run('functions/hold', {
      seat: `A${seat}`,
      code: seat % 3 === 0 ? 'CLUB' : 'EARLY',
    });
    if (seat % 3 === 0) capped.unshift(id);
  }
  await put('price:tax', 0.91);
  await put('discount:EARLY', 40);
  await settled();
  const stateOf = async () => [
    await ok('GET', '/keys?limit=100'),
    (await ok('GET', '/invocations')).invocations,
  ];
  const before = await stateOf();
  const draft = {
    functions: functionsOf({ applyDiscount: discountOf(`Math.min(20, ${STORED_DISCOUNT})`) }),
  };
  const answer = await ok('POST', '/replays', { draft });
  expect(answer).toMatchObject({ same: 8, differs: 4, cannot: 0 });
  const differing = answer.runs.filter(({ verdict }) => verdict === 'differs');
  expect(differing.map(({ invocation }) => invocation)).toEqual(capped);
  const [{ rows, first }] = differing;
  expect(rows[first]).toMatchObject({
    kind: 'code',
    a: { name: 'applyDiscount', version: 1 },
    b: { version: 0 },
  });
  expect(rows.at(-1)).toMatchObject({
    kind: 'result',
    state: 'follows',
    cause: first,
    fields: [{ path: 'total', a: 4463, b: 4760 }],
  });
  expect(await ok('POST', '/replays', { of: ['dags/price'], last: 5 })).toMatchObject({
    same: 5,
    differs: 0,
    cannot: 0,
  });
  expect(await stateOf()).toEqual(before);
});

test('a request without runs or with an invalid draft is refused', async () => {
  const { send } = await startServerWithPast();
  const statusOf = async (body: object) => (await send('POST', '/api/v1/replays', body)).statusCode;
  expect(await statusOf({})).toBe(400);
  expect(
    await statusOf({ draft: { functions: [{ name: 'f', source: 'export default (' }] } }),
  ).toBe(400);
  expect(await statusOf({ of: ['functions/f'], last: 501 })).toBe(400);
  expect(await statusOf({ invocations: ['none'] })).toBe(404);
});

test.for(allLevels)(
  'at %s the outcome counts whole, and reads and logs do not',
  async (consistency) => {
    const { run, define, put, replay } = await startServerWithPast();
    const sourceOf = (body: string) => ({
      f: `async (cloud) => { const doc = await cloud.get('doc'); ${body} }`,
    });
    const own =
      "await cloud.put('out', { ...doc, n: 1 }, { ttlMs: 60000 }); await cloud.merge('sum', cloud.lattice.counter(2)); await cloud.start('g', { x: 1 }); return (await cloud.get('out')).n;";
    await define({ g: '(x) => x', ...sourceOf(own) });
    await put('doc', { text: 'x'.repeat(3000) });
    const id = await run('functions/f', {}, { consistency });
    await put('doc', 'replaced');
    const withChange = (from: string, to: string) => replay(id, sourceOf(own.replace(from, to)));
    expect(await replay(id)).toMatchObject(SAME);
    expect(
      await withChange(
        'await',
        "console.log(await cloud.get('doc')); await cloud.put('out', 0); await",
      ),
    ).toMatchObject(SAME);
    expect(
      await withChange(
        'counter(2))',
        "counter(1)); await cloud.merge('sum', cloud.lattice.counter(1))",
      ),
    ).toMatchObject(SAME);
    expect(await withChange('n: 1', 'n: 1, last: true')).toMatchObject(DIFFERS);
    expect(await withChange('60000', '30000')).toMatchObject(DIFFERS);
    expect(await withChange('counter(2)', 'counter(3)')).toMatchObject(DIFFERS);
    expect(await withChange('x: 1', 'x: 2')).toMatchObject(DIFFERS);
    expect(await withChange('return', "throw new Error('no'); return")).toMatchObject(DIFFERS);
  },
);

test('a read that the run did not make gets the state of that time, if that is known', async () => {
  const { run, define, put, replay } = await startServerWithPast();
  await define({ f: '(cloud) => 1', write: '(key, cloud) => cloud.put(key, 7)' });
  for (const key of ['kept', 'replaced', 'hidden']) await put(key, 1);
  const id = await run('functions/f');
  await put('replaced', 2);
  await put('later', 2);
  await run('functions/write', { key: 'hidden' }, { trace: 'off' });
  const reading = (key: string) =>
    replay(id, { f: `async (cloud) => (await cloud.get('${key}')) ?? 1` });
  for (const key of ['kept', 'replaced', 'later', 'absent'])
    expect(await reading(key), key).toMatchObject(SAME);
  expect(await reading('hidden')).toMatchObject(cannot('new-read', 'hidden'));
  await put('hidden', 3);
  expect(await reading('hidden')).toMatchObject(cannot('new-read', 'hidden'));
});

test.for(['lww', 'serializable'])(
  'at %s lists and queries get the rows of that time',
  async (consistency) => {
    const { ok, run, define, put, replay } = await startServerWithPast();
    const sourceOf = (limit: number) => ({
      f: `async (cloud) => [await cloud.list('row:'), await cloud.query({ prefix: 'row:', limit: ${limit} }), await cloud.count({ prefix: 'row:' }), await cloud.get('row:10')]`,
    });
    await define(sourceOf(12));
    for (let row = 10; row < 25; row += 1) await put(`row:${row}`, { row });
    const id = await run('functions/f', {}, { consistency });
    await put('row:10', 'other');
    await ok('DELETE', '/keys/row:11');
    expect(await replay(id)).toMatchObject(SAME);
    expect(await replay(id, sourceOf(13))).toMatchObject(cannot('new-read', 'cloud.query'));
  },
);

test('requests get their recorded responses, and none is sent', async () => {
  const { ok, run, define, replay } = await startServerWithPast();
  const service = await startMockService();
  await ok('PUT', '/outbound-hosts', { hosts: [service.host] });
  const sourceOf = (path: string, amount: number) => ({
    f: `async (cloud) => {
      const rate = await fetch('${service.url}/${path}');
      const headers = { 'idempotency-key': cloud.invocation.key };
      const body = JSON.stringify({ amount: ${amount}, run: cloud.invocation.id, key: cloud.invocation.key });
      const charge = await fetch('${service.url}/charge', { method: 'POST', headers, body });
      return [await rate.text(), charge.status];
    }`,
  });
  await define(sourceOf('rate', 5));
  const id = await run('functions/f');
  expect(await replay(id)).toMatchObject(SAME);
  expect(await replay(id, sourceOf('other', 5))).toMatchObject(cannot('new-request', '/other'));
  const { verdict, rows } = await replay(id, sourceOf('rate', 6));
  expect(verdict).toBe('differs');
  expect(rows.find(({ kind }) => kind === 'request').fields).toEqual([
    { path: 'amount', a: 5, b: 6 },
  ]);
  expect(rows.at(-1)).toMatchObject({ kind: 'result', state: 'unknown' });
  expect(service.received).toHaveLength(2);
});

test('a run with waits, lists, retries and sub-DAGs is replayed as one', async () => {
  const { ok, run, define, put, replay, settled } = await startServerWithPast();
  await define({
    items: "async (cloud) => { await cloud.put('state', 'asked'); return [1, 2, 3]; }",
    item: "async (n, cloud) => { await cloud.put('item:' + n, n); if (n === 2) throw new Error('two'); return n; }",
    finish: "async (answer, cloud) => [answer, await cloud.get('state')]",
  });
  await ok('PUT', '/dags/inner', {
    nodes: [{ id: 'item', function: 'item', retry: { maxRetries: 1, delayMs: 1 } }],
    edges: [],
  });
  const dagOf = (prompt: string) => ({
    nodes: [
      { id: 'items', function: 'items' },
      { id: 'each', dag: 'inner', each: 'n', continueOnError: true },
      { id: 'ask', wait: { prompt } },
      { id: 'finish', function: 'finish' },
    ],
    edges: [
      { from: 'items', to: 'each', parameter: 'n' },
      { from: 'each', to: 'ask' },
      { from: 'ask', to: 'finish', parameter: 'answer' },
    ],
  });
  await ok('PUT', '/dags/flow', dagOf('Ship?'));
  const id = await run('dags/flow');
  expect(await replay(id)).toMatchObject(cannot('unfinished', 'in progress'));
  await put('state', 'changed meanwhile');
  await ok('POST', `/invocations/${id}/resume`, { node: 'ask', value: 'yes' });
  await settled();
  await ok('GET', `/invocations/${id}?wait=20000`);
  expect(await replay(id)).toMatchObject(SAME);
  // The write of the failing item is dropped, so its value is no part of the outcome.
  const item = (value: string) => ({
    item: `async (n, cloud) => { await cloud.put('item:' + n, ${value}); if (n === 2) throw new Error('two'); return n; }`,
  });
  expect(await replay(id, item('n === 2 ? 0 : n'))).toMatchObject(SAME);
  expect(await replay(id, item('n === 3 ? 0 : n'))).toMatchObject(DIFFERS);
  expect(await replay(id, {}, [{ name: 'flow', ...dagOf('Refund?') }])).toMatchObject(
    cannot('new-request', 'ask'),
  );
});

test('a failed run is the same if it fails again, and differs if the draft repairs it', async () => {
  const { run, define, replay } = await startServerWithPast();
  await define({ f: "async (cloud) => { await cloud.put('k', 1); throw new Error('no'); }" });
  const id = await run('functions/f');
  expect(
    await replay(id, {
      f: "async (cloud) => {\n await cloud.put('k', 2); throw new Error('no'); }",
    }),
  ).toMatchObject(SAME);
  expect(await replay(id, { f: '(cloud) => 1' })).toMatchObject(DIFFERS);
});

test('what is unknown is never a verdict', async () => {
  const { run, define, put, replay } = await startServerWithPast();
  await define({
    one: '() => 1',
    slow: '(cloud) => cloud.sleep(60000)',
    size: "async (cloud) => (await cloud.get('doc')).length",
    write: "(cloud) => cloud.put('doc', 'short')",
    bytes: '() => [...crypto.getRandomValues(new Uint8Array(16))]',
    tail: "(cloud) => cloud.put('tail', 'x'.repeat(300) + [...crypto.getRandomValues(new Uint8Array(16))].map((byte) => byte % 10).join(''))",
  });
  expect(await replay(await run('functions/one', {}, { trace: 'off' }))).toMatchObject(
    cannot('no-trace', 'off'),
  );
  expect(await replay(await run('functions/slow', {}, { timeoutMs: 20 }))).toMatchObject(
    cannot('unfinished', 'timeout'),
  );
  await put('doc', 'x'.repeat(300));
  const size = await run('functions/size');
  await run('functions/write', {}, { trace: 'off' });
  expect(await replay(size)).toMatchObject(cannot('not-kept', 'doc'));
  expect(await replay(await run('functions/bytes'))).toMatchObject(
    cannot('not-reproducible', 'bytes'),
  );
  expect(await replay(await run('functions/tail'))).toMatchObject(
    cannot('not-reproducible', 'each time'),
  );
  const quick = await run('functions/one', {}, { timeoutMs: 2000 });
  expect(await replay(quick, { one: '(cloud) => cloud.sleep(60000)' })).toMatchObject(
    cannot('limit'),
  );
});

test('times, UUIDs and random numbers repeat, and the seed is kept only if it was used', async () => {
  const { ok, run, define, replay, settled } = await startServerWithPast();
  const own = '[Date.now(), crypto.randomUUID(), Math.random()]';
  await define({ f: `() => ${own}`, plain: '() => 1' });
  const id = await run('functions/f');
  await settled();
  expect(await replay(id)).toMatchObject(SAME);
  expect(await replay(id, { f: `() => { const all = ${own}; return all; }` })).toMatchObject(SAME);
  expect(await replay(id, { f: `() => ${own}.reverse()` })).toMatchObject(DIFFERS);
  expect(
    await replay(await run('functions/plain'), { plain: '() => Math.random() * 0 + 1' }),
  ).toMatchObject(SAME);
  expect(
    JSON.stringify([
      await ok('GET', `/invocations/${id}`),
      await ok('GET', `/invocations/${id}/trace`),
    ]),
  ).not.toMatch(/"seed"/u);
});

test('a run that depends on a module variable cannot be replayed', async () => {
  const { ok, run, replay } = await startServerWithPast();
  await ok('PUT', '/functions/count', {
    source: 'let calls = 0; export default () => (calls += 1);',
  });
  const ids = [];
  // There are fewer instances than runs.
  for (let at = 0; at < 8; at += 1) ids.push(await run('functions/count'));
  const { runs } = await ok('POST', '/replays', { invocations: ids });
  expect(await replay(ids[0] ?? '')).toMatchObject(SAME);
  expect(runs).toContainEqual(
    expect.objectContaining(cannot('not-reproducible', 'module variable')),
  );
  expect(runs).not.toContainEqual(expect.objectContaining(DIFFERS));
});

test('code that names a masked field is not replayed', async () => {
  const { run, define, replay } = await startServerWithPast();
  await define({ f: '(user) => user.name' });
  const id = await run('functions/f', { user: { name: 'Ada', pin: '[masked]' } });
  expect(await replay(id)).toMatchObject(SAME);
  expect(await replay(id, { f: '(user) => user.pin.length' })).toMatchObject(
    cannot('not-kept', 'pin'),
  );
});

test('the writes of parallel branches keep the order of the run', async () => {
  const { ok, run, define, replay } = await startServerWithPast();
  const late = "async (cloud) => { await cloud.sleep(50); await cloud.put('k', 'late'); }";
  const early = "(cloud) => cloud.put('k', 'early')";
  await define({ late, early, look: "(cloud) => cloud.get('k')" });
  await ok('PUT', '/dags/race', {
    nodes: ['late', 'early', 'look'].map((id) => ({ id, function: id })),
    edges: ['late', 'early'].map((from) => ({ from, to: 'look' })),
  });
  const id = await run('dags/race', {}, { consistency: 'lww' });
  const slow = "async (cloud) => { await cloud.sleep(200); await cloud.put('k', 'early'); }";
  expect(await replay(id, { early: slow })).toMatchObject(SAME);
  const twice = "async (cloud) => { await cloud.put('k', 1); await cloud.put('k', 'early'); }";
  expect(await replay(id, { early: twice })).toMatchObject(cannot('new-read', 'unknown order'));
});
