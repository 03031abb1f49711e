// Replaying real runs, with real functions.
import { allLevels } from '@stormglass/core';
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, test, vi } from 'vitest';
import { call, endpointsOf } from '../../testkit/test-endpoints.ts';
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
  expect(await statusOf({ of: ['functions/misspelled'] })).toBe(400);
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

test('times, UUIDs and random numbers repeat, and no answer has the seed', async () => {
  const { ok, run, define, replay, settled, cluster } = await startServerWithPast();
  const invoke = vi.spyOn(cluster.gateway, 'invoke');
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
  const seed = invoke.mock.calls[0]?.[0].seed ?? '';
  expect(seed).toMatch(/^\w{20,}$/u);
  for (const path of ['', `/${id}`, `/${id}/trace`, `/${id}/comparison?with=${id}`])
    expect(JSON.stringify(await ok('GET', `/invocations${path}`))).not.toContain(seed);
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

test('code gets no mask, except in a header that no code of the run names', async () => {
  const { ok, run, define, replay } = await startServerWithPast();
  await define({ f: '(user) => user.name', g: '(request) => request.path' });
  const id = await run('functions/f', { user: { name: 'Ada', pin: '[masked]' } });
  expect(await replay(id)).toMatchObject(cannot('not-kept', 'user'));
  const request = { path: '/a', headers: { authorization: '[masked]' } };
  const withHeader = await run('functions/g', { request });
  expect(await replay(withHeader)).toMatchObject(SAME);
  const g = {
    name: 'g',
    source: "import check from './check.js'; export default (request) => check(request);",
    files: {
      'check.js': 'export default (one) => one.headers.authorization.length > 8 || one.path;',
    },
  };
  const { runs } = await ok('POST', '/replays', {
    invocations: [withHeader],
    draft: { functions: [g] },
  });
  expect(runs).toMatchObject([cannot('not-kept', 'authorization')]);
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

/** Calls `f` through an endpoint, and resolves with the id of the run once that has ended. */
async function runOfEndpoint(
  { define, ok, send }: Awaited<ReturnType<typeof startServerWithPast>>,
  code: string,
  http: object,
): Promise<string> {
  await define({ f: code });
  const base = await endpointsOf(send).trigger('f', http);
  const id = String((await call(`${base}/f`)).headers['x-invocation-id']);
  await ok('GET', `/invocations/${id}?wait=20000`);
  return id;
}

const refusal = (before: string) => `async (cloud) => { ${before}; return { statusCode: 409 }; }`;
const PUT = "await cloud.put('refused', 1)";
const COMMITTED = `${PUT}; await cloud.commit()`;

const ERROR_RESPONSES: [string, object, string, string, object][] = [
  ['a put fails a default endpoint', {}, '', PUT, DIFFERS],
  ['a start fails it too', {}, '', "await cloud.start('g')", DIFFERS],
  ['a draft repairs that failure', {}, PUT, '', DIFFERS],
  ['a committed put is kept', {}, COMMITTED, `console.log(1); ${COMMITTED}`, SAME],
  [
    'a put after a commit is not',
    {},
    `await cloud.start('g'); ${COMMITTED}`,
    `await cloud.start('g'); ${COMMITTED}; ${PUT}`,
    DIFFERS,
  ],
  ['rollbackOn4xx drops a put', { rollbackOn4xx: true }, '', PUT, SAME],
  ['an asynchronous endpoint fails', { async: true }, '', 'console.log(1)', SAME],
  ['or commits', { async: true, rollbackOn4xx: false }, PUT, `${PUT}; ${PUT}`, SAME],
];

test("an endpoint's rules for an error response apply to the draft", async () => {
  const server = await startServerWithPast();
  await server.define({ g: '() => 1' });
  for (const [name, http, own, draft, verdict] of ERROR_RESPONSES) {
    const id = await runOfEndpoint(server, refusal(own), http);
    expect(await server.replay(id, { f: refusal(draft) }), name).toMatchObject(verdict);
  }
});

test('a delivery without its id fails again at its write or its request', async () => {
  const post = "fetch('http://127.0.0.1:1/', { method: 'POST' })";
  const server = await startServerWithPast();
  const { ok, replay } = server;
  for (const effect of ["cloud.put('k', 1)", post]) {
    const id = await runOfEndpoint(server, `async (cloud) => { await ${effect}; }`, {
      idempotencyKey: 'headers.x-delivery',
    });
    expect((await ok('GET', `/invocations/${id}`)).error.type).toBe('invalid-idempotency-key');
    expect(await replay(id)).toMatchObject(SAME);
    expect(await replay(id, { f: '() => 1' })).toMatchObject(DIFFERS);
  }
});

test('an update of a flushed key fails in a replay as in a run', async () => {
  const { run, define, replay } = await startServerWithPast();
  const sourceOf = (between: string) => ({
    f: `async (cloud) => { await cloud.put('k', 1); ${between}; await cloud.update('k', (n) => n + 1); }`,
  });
  await define(sourceOf(''));
  const id = await run('functions/f', {}, { consistency: 'lww' });
  expect(await replay(id, sourceOf('await cloud.flush()'))).toMatchObject(DIFFERS);
});

test('a wait is a part of the outcome, and a write before it is no state of the store', async () => {
  const { ok, run, define, replay } = await startServerWithPast();
  await define({
    open: "(cloud) => cloud.put('state', 'asked')",
    close:
      "async (cloud) => { if (await cloud.get('state') === 'asked') await cloud.put('state', 'done'); }",
  });
  const nodes = ['open', 'close'].map((id) => ({ id, function: id }));
  await ok('PUT', '/dags/flow', {
    nodes: [...nodes, { id: 'ask', wait: {} }],
    edges: [
      { from: 'open', to: 'ask' },
      { from: 'ask', to: 'close' },
    ],
  });
  const id = await run('dags/flow');
  await ok('POST', `/invocations/${id}/resume`, { node: 'ask', value: 'yes' });
  await ok('GET', `/invocations/${id}?wait=20000`);
  expect(await replay(id, { open: '() => undefined' })).toMatchObject(cannot('new-read', 'state'));
  const unasked = { name: 'flow', nodes, edges: [{ from: 'open', to: 'close' }] };
  expect(await replay(id, {}, [unasked])).toMatchObject(DIFFERS);
});

test("a DAG's new timeout and its new handler apply to the draft", async () => {
  const { ok, run, define, replay } = await startServerWithPast();
  await define({ f: "async (cloud) => { await cloud.sleep(300); throw new Error('no'); }" });
  await define({ clean: '() => 1' });
  const dag = { nodes: [{ id: 'f', function: 'f' }], edges: [], timeoutMs: 60_000 };
  await ok('PUT', '/dags/d', dag);
  const id = await run('dags/d');
  const withSettings = (settings: object) => replay(id, {}, [{ name: 'd', ...dag, ...settings }]);
  expect(await withSettings({ timeoutMs: 100 })).toMatchObject(cannot('limit'));
  const { verdict, rows } = await withSettings({ onFailure: { function: 'clean' } });
  expect(verdict).toBe('differs');
  expect(rows).toContainEqual(expect.objectContaining({ kind: 'start' }));
});

test('a response takes its time, and one that the run gave up on is unknown', async () => {
  const { ok, run, define, replay } = await startServerWithPast();
  const service = await startMockService(({ url }, response) => {
    if (url === '/slow') setTimeout(() => response.end('slow'), 1_000);
  });
  await ok('PUT', '/outbound-hosts', { hosts: [service.host] });
  const sourceOf = (path: string, timeoutMs: number) => ({
    f: `() => fetch('${service.url}/${path}', { signal: AbortSignal.timeout(${timeoutMs}) }).then((one) => one.text(), () => 'fallback')`,
  });
  await define(sourceOf('slow', 60_000));
  expect(await replay(await run('functions/f'), sourceOf('slow', 1))).toMatchObject(DIFFERS);
  await define(sourceOf('never', 50));
  expect(await replay(await run('functions/f'), sourceOf('never', 20_000))).toMatchObject(
    cannot('new-request', 'longer'),
  );
});

test('a response holds only on its side of an unsafe request', async () => {
  const { ok, run, define, replay } = await startServerWithPast();
  let balance = 100;
  const service = await startMockService(({ method }, response) => {
    if (method === 'POST') balance -= 10;
    response.end(String(balance));
  });
  await ok('PUT', '/outbound-hosts', { hosts: [service.host] });
  const sourceOf = (body: string) => ({
    f: `async () => {
      const get = (init) => fetch('${service.url}/balance', init).then((one) => one.json());
      const post = (path) => fetch('${service.url}/' + path, { method: 'POST' });
      ${body};
    }`,
  });
  const verdictOf = async (own: string, draft: string) => {
    await define(sourceOf(own));
    return replay(await run('functions/f'), sourceOf(draft));
  };
  const [a, b] = ["await post('a')", "await post('b')"];
  const unknown = cannot('new-request');
  expect(
    await verdictOf(`const n = await get(); ${a}; return n`, `${a}; return get()`),
  ).toMatchObject(unknown);
  expect(await verdictOf(`await get(); ${a}; return get()`, `${a}; return get()`)).toMatchObject(
    SAME,
  );
  expect(await verdictOf(`${a}; ${b}`, `${b}; ${a}`)).toMatchObject(unknown);
  expect(await verdictOf(`${a}; ${b}`, b)).toMatchObject(DIFFERS);
  expect(await verdictOf('return get()', "return get({ redirect: 'manual' })")).toMatchObject(
    unknown,
  );
});

test('the order of members makes no difference, also beside a long number', async () => {
  const { run, define, replay } = await startServerWithPast();
  await define({ f: '() => ({ total: 0.1 + 0.2, id: 1 })' });
  const id = await run('functions/f');
  expect(await replay(id, { f: '() => ({ id: 1, total: 0.1 + 0.2 })' })).toMatchObject(SAME);
});

test('messages between the calls of a run are sent again', async () => {
  const { ok, run, define, replay } = await startServerWithPast();
  const sourceOf = (message: number) => ({
    f: `async (cloud) => { await cloud.send(cloud.id, ${message}); await cloud.recv(); }`,
  });
  await define(sourceOf(1));
  const id = await run('functions/f', {}, { consistency: 'lww' });
  expect((await ok('GET', `/invocations/${id}`)).status).toBe('succeeded');
  expect(await replay(id)).toMatchObject(SAME);
  expect(await replay(id, sourceOf(2))).toMatchObject(DIFFERS);
});

test.for(allLevels)(
  'at %s concurrent runs that restart replay as the same',
  async (consistency) => {
    const { ok, run, define, settled } = await startServerWithPast();
    await define({
      move: `async (from, to, cloud) => {
      const [had, has] = [(await cloud.get('account:' + from)) ?? 2, (await cloud.get('account:' + to)) ?? 2];
      if (had === 0) throw new Error('empty');
      await cloud.put('account:' + from, had - 1);
      await cloud.put('account:' + to, has + 1);
      await cloud.merge('moves', cloud.lattice.counter(1));
      return [crypto.randomUUID(), await cloud.update('last', (n) => (n ?? 0) + 1), await cloud.get('moves')];
    }`,
    });
    const invocations = await Promise.all(
      Array.from({ length: 6 }, (_, at) =>
        run('functions/move', { from: at % 2, to: 2 }, { consistency, store: `result:${at}` }),
      ),
    );
    await settled();
    const before = await ok('GET', '/keys?limit=100');
    const { runs } = await ok('POST', '/replays', { invocations });
    // A run that has lost too many validations met a fault.
    expect(
      runs.filter(({ verdict, reason }) => verdict !== 'same' && reason !== 'unfinished'),
    ).toEqual([]);
    expect(await ok('GET', '/keys?limit=100')).toEqual(before);
  },
);

test('a run that has lost its worker is replayed by its last attempt, and sends nothing again', async () => {
  const { ok, run, define, replay, cluster } = await startServerWithPast();
  const hasLost = Promise.withResolvers<void>();
  const service = await startMockService((_request, response) => {
    void hasLost.promise.then(() => response.end('7'));
  });
  await ok('PUT', '/outbound-hosts', { hosts: [service.host] });
  await define({
    f: `async (cloud) => {
      const rate = await (await fetch('${service.url}/rate')).json();
      await fetch('${service.url}/charge', { method: 'POST', body: crypto.randomUUID() });
      await cloud.put('rate', rate);
    }`,
  });
  const running = run('functions/f');
  await service.untilReceived(1);
  const [lost] = cluster.supervisor.workers();
  await cluster.supervisor.addWorker();
  cluster.supervisor.killWorker(lost?.id ?? '');
  hasLost.resolve();
  const id = await running;
  const sent = service.received.length;
  expect(await ok('GET', `/invocations/${id}`)).toMatchObject({ status: 'succeeded', attempts: 2 });
  expect(await replay(id)).toMatchObject(SAME);
  expect(service.received).toHaveLength(sent);
});

test('a forgotten run is not replayed', async () => {
  const { ok, run, define, send, settled } = await startServerWithPast();
  await define({ f: '() => crypto.randomUUID()' });
  const id = await run('functions/f');
  await settled();
  await ok('POST', '/forget', { invocations: [id] });
  expect((await send('POST', '/api/v1/replays', { invocations: [id] })).statusCode).toBe(404);
  expect(await ok('POST', '/replays', { of: ['functions/f'] })).toMatchObject({ runs: [] });
});

test('a retry is replayed with the outcomes that it began with', async () => {
  const { ok, run, define, put, replay } = await startServerWithPast();
  await define({
    first: '() => 2',
    second: "async (n, cloud) => n * (await cloud.get('rate')).value",
  });
  await ok('PUT', '/dags/d', {
    nodes: ['first', 'second'].map((id) => ({ id, function: id })),
    edges: [{ from: 'first', to: 'second', parameter: 'n' }],
  });
  const failed = await run('dags/d');
  await put('rate', { value: 3 });
  const { invocation, result } = await ok('POST', '/dags/d/invocations', {
    rerun: { invocation: failed },
  });
  expect(result).toBe(6);
  expect(await replay(invocation)).toMatchObject(SAME);
  expect(await replay(invocation, { second: '(n) => n' })).toMatchObject(DIFFERS);
});

test("a streamed body is compared by its bytes, however the function's parts were cut", async () => {
  const server = await startServerWithPast();
  const { ok, define, functionsOf, settled } = server;
  const streaming = (parts: string[]) => `() => new Response(new ReadableStream({
    start(controller) {
      for (const part of ${JSON.stringify(parts)}) controller.enqueue(new TextEncoder().encode(part));
      controller.close();
    },
  }))`;
  await define({ rows: streaming(['a,1', '\nä', ',2\n']) });
  const http = { method: 'GET', path: '/rows', auth: 'none', stream: true };
  const { url } = await ok('PUT', '/triggers/rows', { function: 'rows', http });
  expect(await call(url)).toMatchObject({ text: 'a,1\nä,2\n' });
  await settled();
  const replay = (parts: string[]) =>
    ok('POST', '/replays', { draft: { functions: functionsOf({ rows: streaming(parts) }) } });
  expect(await replay(['a,1\nä,2\n'])).toMatchObject({ same: 1, differs: 0 });
  expect(await replay(['a,1\nö,2\n'])).toMatchObject({ same: 0, differs: 1 });
});
