// The keys of a list's items and of renamed nodes, judged by a service that acts once for each key.
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, onTestFinished, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

const ANN = { id: 'ann' };
const [ABE, BEN, CY] = [{ id: 'abe' }, { id: 'ben' }, { id: 'cy' }];

const billing = (bill: object = {}, id = 'bill') => ({
  nodes: [
    { id: 'due', function: 'due' },
    { id, function: 'bill', each: 'customer', ...bill },
    { id: 'close', function: 'close' },
  ],
  edges: [
    { from: 'due', to: id, parameter: 'customer' },
    { from: id, to: 'close' },
  ],
});

/** `id` pays, a checkpoint commits that, and `close` follows. */
const paying = (id: string, callee: object = { function: 'bill' }) => ({
  nodes: [
    { id, ...callee },
    { id: 'saved', wait: { timeoutMs: 0 } },
    { id: 'close', function: 'close' },
  ],
  edges: [
    { from: id, to: 'saved' },
    { from: 'saved', to: 'close' },
  ],
});

async function start() {
  const server = await makeTestApp();
  const service = await startMockService();
  onTestFinished(() => server.app.close());
  const send = async (method, path: string, body?: unknown, headers?) => {
    const answer = await server.send(method, `/api/v1/${path}`, body, headers);
    return { code: answer.statusCode, ...(answer.body !== '' && answer.json()) };
  };
  const put = async (path: string, body: object) =>
    expect(await send('PUT', path, body)).not.toHaveProperty('detail');
  const define = (name: string, code: string) =>
    put(`functions/${name}`, { source: `export default ${code}` });
  const post = (key: string) =>
    `fetch('${service.url}/' + customer.id + '/' + ${key}, { method: 'POST' })`;
  await put('outbound-hosts', { hosts: [service.host] });
  await define('due', "(cloud) => cloud.get('due')");
  await define('bill', `async (customer, cloud) => { await ${post('cloud.invocation.key')} }`);
  await define(
    'close',
    "async (cloud) => { if (await cloud.get('broken')) throw new Error('Planned.') }",
  );
  const run = async (body: object = {}) => {
    const accepted = await send(
      'POST',
      'dags/d/invocations',
      { consistency: 'serializable', ...body },
      { prefer: 'respond-async' },
    );
    return accepted.code === 202
      ? send('GET', `invocations/${accepted.invocation}?wait=30000`)
      : accepted;
  };
  const sent = () => service.received.map(({ url }) => url.split('/').slice(-2));
  return {
    ...{ send, put, define, post, run, sent },
    /** Runs the DAG until `close` fails, and fixes that. */
    fail: async (dag: object, due: unknown, body?: object): Promise<string> => {
      await put('dags/d', dag);
      await put('keys/due', { value: due });
      await put('keys/broken', { value: true });
      const { invocation, error } = await run(body);
      expect(error).toMatchObject({
        type: 'function-failed',
        node: expect.stringMatching(/close$/u),
      });
      await put('keys/broken', { value: false });
      return invocation;
    },
    retry: async (invocation: string, due?: unknown, renamed?: object) => {
      if (due !== undefined) await put('keys/due', { value: due });
      return run({ rerun: { invocation, renamed } });
    },
    /** Who has paid, once for each key. */
    paid: () =>
      [
        ...new Map(
          sent()
            .map(([id, key]) => [key, id])
            .toReversed(),
        ).values(),
      ].toSorted((a, b) => a.localeCompare(b)),
    warningsOf: async (id: string) =>
      (await send('GET', `invocations/${id}/trace`)).events.flatMap((event) =>
        event.level === 'warn' ? event.text : [],
      ),
  };
}

test('with eachKey each customer pays once, wherever a retry finds them', async () => {
  const { fail, retry, paid } = await start();
  const failed = await fail(billing({ eachKey: 'id' }), [ANN, BEN, CY]);
  expect(await retry(failed, [ABE, CY, { ...ANN, due: 5 }, BEN])).toMatchObject({
    status: 'succeeded',
  });
  expect(paid()).toEqual(['abe', 'ann', 'ben', 'cy']);
});

test('with eachKey the nested calls of an item pay once too', async () => {
  const { put, define, fail, retry, paid } = await start();
  await define('relay', "(customer, cloud) => cloud.invoke('bill', { customer })");
  await put('dags/inner', { nodes: [{ id: 'relay', function: 'relay' }] });
  const failed = await fail(billing({ function: undefined, dag: 'inner', eachKey: 'id' }), [
    { id: 'a:[1]' },
    BEN,
  ]);
  await retry(failed, [ABE, BEN, { id: 'a:[1]' }]);
  expect(paid()).toEqual(['a:[1]', 'abe', 'ben']);
});

test.each([
  [[ANN, { name: 'ben' }], 'item 1 has neither'],
  [[ANN, { id: null }], 'item 1 has neither'],
  [[{ id: 7 }, BEN, { id: '7' }], 'the items 0 and 2'],
])('the list %j fails its node before any item runs', async (due, detail) => {
  const { put, run, sent } = await start();
  await put('dags/d', billing({ eachKey: 'id' }));
  await put('keys/due', { value: due });
  expect((await run()).error).toMatchObject({
    node: 'bill',
    detail: expect.stringContaining(detail),
  });
  expect(sent()).toEqual([]);
});

test('without eachKey a retry over moved items fails before it sends, and can be retried in turn', async () => {
  const { put, fail, retry, sent, paid, warningsOf } = await start();
  const failed = await fail({ ...billing(), onMismatch: 'send' }, [ANN, BEN, CY]);
  for (const due of [
    [ABE, ANN, BEN, CY],
    [BEN, CY],
    [ANN, CY, BEN],
    [ABE, BEN, CY, ANN],
  ])
    expect((await retry(failed, due)).error).toMatchObject({
      type: 'retry-does-not-fit',
      node: 'bill',
    });
  await put('dags/d', { ...billing({ eachKey: 'id' }), onMismatch: 'send' });
  expect((await retry(failed, [ANN, BEN, CY])).error.detail).toContain('now has "eachKey"');
  expect(sent()).toHaveLength(3);
  await put('dags/d', { ...billing(), onMismatch: 'send' });
  const last = await retry(failed, [ANN, { ...BEN, due: 5 }, CY, ABE]);
  expect(await warningsOf(last.invocation)).toEqual([
    expect.stringContaining('have changed since their idempotency keys were sent: 1.'),
  ]);
  expect(paid()).toEqual(['abe', 'ann', 'ben', 'cy']);
});

test('an item that has sent nothing must not move to a place whose key was sent', async () => {
  const { put, define, post, run, retry } = await start();
  await define(
    'bill',
    `async (customer, cloud) => { await ${post('cloud.invocation.key')}; throw new Error('Planned.') }`,
  );
  await put('dags/d', billing({ concurrency: 1 }));
  await put('keys/due', { value: [ANN, BEN, CY] });
  const { invocation } = await run();
  expect((await retry(invocation, [ANN, CY, BEN])).error.type).toBe('function-failed');
  expect((await retry(invocation, [CY, BEN])).error.type).toBe('retry-does-not-fit');
});

test('a key that is handed down counts as sent, and a list with keys of its own may move', async () => {
  const { define, post, fail, retry } = await start();
  await define('send', `async (customer, key) => { await ${post('key')} }`);
  await define(
    'bill',
    "(customer, cloud) => cloud.invoke('send', { customer, key: cloud.invocation.key })",
  );
  expect((await retry(await fail(billing(), [ANN, BEN]), [BEN, ANN])).error.type).toBe(
    'retry-does-not-fit',
  );
  await define(
    'bill',
    `async (customer, cloud) => { console.log(cloud.invocation); await ${post("'may'")} }`,
  );
  expect((await retry(await fail(billing(), [ANN, BEN]), [BEN, ANN])).status).toBe('succeeded');
});

test('a retry warns once of items that may send a part of their key', async () => {
  const { send, define, post, fail, retry } = await start();
  await define(
    'bill',
    `async (customer, cloud) => { await ${post('cloud.invocation.key.slice(-12)')} }`,
  );
  const warningsOf = async (id: string) =>
    (await send('GET', `invocations/${id}/trace`)).events.filter(({ level }) => level === 'warn');
  const failed = await fail(billing(), [ANN, BEN]);
  const { invocation, status } = await retry(failed, [BEN, ANN]);
  expect([status, await warningsOf(failed)]).toEqual(['succeeded', []]);
  expect(await warningsOf(invocation)).toMatchObject([
    { text: expect.stringContaining('Give the node an eachKey.') },
    { repeatedRequest: {} },
  ]);
});

test.each([0, 1, 2])(
  'a key counts as sent in a binary body, behind %i more bytes',
  async (count) => {
    const { define, post, fail, retry } = await start();
    const body = `new Uint8Array([255, ...new TextEncoder().encode('x'.repeat(${count}) + cloud.invocation.key)])`;
    await define(
      'bill',
      `async (customer, cloud) => { await ${post("'may'").replace('{ method', `{ body: ${body}, method`)} }`,
    );
    expect((await retry(await fail(billing(), [ANN, BEN]), [BEN, ANN])).error.type).toBe(
      'retry-does-not-fit',
    );
  },
);

test('the retry of a node around the list is held to the same rule', async () => {
  const { put, define, run, sent } = await start();
  await define(
    'due',
    "(cloud) => cloud.id.includes('~1') ? [{ id: 'abe' }, { id: 'ann' }] : [{ id: 'ann' }]",
  );
  await put('keys/broken', { value: true });
  await put('dags/inner', billing());
  await put('dags/d', {
    nodes: [{ id: 'all', dag: 'inner', retry: { maxRetries: 1, delayMs: 0 } }],
  });
  expect((await run()).error).toMatchObject({ type: 'retry-does-not-fit', node: 'all/bill[0]' });
  expect(sent()).toHaveLength(1);
});

const ORDER = { arguments: { pay: { customer: ANN } } };

test('a node that has committed is not called again under a new id, unless the retry says that it is gone', async () => {
  const { put, fail, retry, run, sent, paid } = await start();
  const [first, second] = [
    await fail(paying('pay'), [], ORDER),
    await fail(paying('pay'), [], ORDER),
  ];
  await put('dags/d', paying('charge'));
  expect(await retry(first)).toMatchObject({
    code: 409,
    type: 'retry-does-not-fit',
    node: 'pay',
    detail: expect.stringContaining('"renamed": {"pay":"charge"}'),
  });
  for (const renamed of [{ pay: 'none' }, { none: 'charge' }])
    expect(await retry(first, undefined, renamed)).toMatchObject({ type: 'unknown-node' });
  expect(await retry(first, undefined, { pay: 'charge' })).toMatchObject({ status: 'succeeded' });
  expect(sent()).toHaveLength(2);
  await run({
    rerun: { invocation: second, renamed: { pay: null } },
    arguments: { charge: { customer: BEN } },
  });
  expect(paid()).toEqual(['ann', 'ann', 'ben']);
});

test('a node that has sent keeps its keys over renames, also into a sub-DAG, and its former id gets others', async () => {
  const { put, fail, retry, run, sent, paid } = await start();
  const direct = (...nodes: object[]) => ({
    nodes: [...nodes, { id: 'close', function: 'close' }],
    edges: nodes.map(({ id }) => ({ from: id, to: 'close' })),
  });
  const failed = await fail(direct({ id: 'pay', function: 'bill' }), [], ORDER);
  await put('keys/broken', { value: true });
  await put('dags/d', direct({ id: 'charge', function: 'bill' }));
  expect((await retry(failed)).code).toBe(409);
  expect((await retry(failed, undefined, { pay: 'charge' })).error.node).toBe('close');
  await put('dags/inner', { nodes: [{ id: 'take', function: 'bill' }] });
  await put('dags/d', direct({ id: 'sub', dag: 'inner' }, { id: 'pay', function: 'bill' }));
  expect((await retry(failed)).code).toBe(409);
  const rerun = { invocation: failed, renamed: { charge: 'sub/take' } };
  await run({ rerun, arguments: { pay: { customer: BEN } } });
  expect([sent().length, paid()]).toEqual([2, ['ann', 'ben']]);
});

test.each([
  ['no "renamed"', 'charge', undefined, 'full'],
  ['the same "renamed", without a trace', 'charge', { pay: 'charge' }, 'off'],
  ['the same "renamed"', 'charge', { pay: 'charge' }, 'full'],
  ['a rename of the new id', 'take', { charge: 'take' }, 'full'],
  ['a rename of the old id', 'take', { pay: 'take' }, 'full'],
])(
  'a rename outlasts a retry that was cancelled before it began: %s',
  async (_name, id, renamed, trace) => {
    const { put, send, fail, retry, sent, paid } = await start();
    const direct = (pays: string) => ({
      nodes: [
        { id: pays, function: 'bill' },
        { id: 'close', function: 'close' },
      ],
      edges: [{ from: pays, to: 'close' }],
    });
    const failed = await fail(direct('pay'), [], ORDER);
    await put('dags/d', direct('charge'));
    await send('PUT', 'holds/all');
    const rerun = { invocation: failed, renamed: { pay: 'charge' } };
    const { invocation } = await send('POST', 'dags/d/invocations', { rerun, trace });
    expect(await send('DELETE', `invocations/${invocation}`)).toMatchObject({
      status: 'cancelled',
    });
    await send('DELETE', 'holds/all');
    await put('dags/d', direct(id));
    expect(await retry(invocation, undefined, renamed)).toMatchObject({ status: 'succeeded' });
    expect([sent().length, paid()]).toEqual([1, ['ann']]);
  },
);

const chain = (pays: string | undefined, closes = 'close') => ({
  nodes: [
    { id: 'due', function: 'due' },
    ...(pays === undefined ? [] : [{ id: pays, function: 'bill' }]),
    { id: 'close', function: closes },
  ],
  edges:
    pays === undefined
      ? []
      : [
          { from: 'due', to: pays, parameter: 'customer' },
          { from: pays, to: 'close' },
        ],
});

test.each([
  ['renames the node that has sent', 'd', chain('charge', 'fixed'), 'closed'],
  ['renames it in a sub-DAG', 'inner', chain('charge', 'fixed'), 'closed'],
  ['changes another node', 'd', chain('pay', 'fixed'), 'fixed'],
  ['deletes the node that has sent', 'd', chain(undefined, 'fixed'), 'fixed'],
])('a retry on hold pays once, if a deploy %s', async (_name, name, changed, result) => {
  const { put, send, define, fail, paid } = await start();
  await put('dags/inner', chain('pay'));
  const outer = { nodes: [{ id: 'close', dag: 'inner' }], edges: [] };
  const invocation = await fail(name === 'd' ? chain('pay') : outer, ANN);
  await define('close', "(cloud) => cloud.put('last', 'closed')");
  await define('fixed', "(cloud) => cloud.put('last', 'fixed')");
  await send('PUT', 'holds/all');
  const retry = await send('POST', 'dags/d/invocations', { rerun: { invocation } });
  await put(`dags/${name}`, changed);
  await send('DELETE', 'holds/all');
  const ended = await send('GET', `invocations/${retry.invocation}?wait=30000`);
  expect(paid()).toEqual(['ann']);
  expect(ended).toMatchObject({ status: 'succeeded' });
  expect(await send('GET', 'keys/last')).toMatchObject({ value: result });
});

test('a retry on hold pays once, if its function is renamed', async () => {
  const { put, send, define, post, sent, paid } = await start();
  await define(
    'once',
    `async (customer, cloud) => { await ${post('cloud.invocation.key')}; if (await cloud.get('broken')) throw new Error('Planned.') }`,
  );
  await put('keys/broken', { value: true });
  const accept = async (body: object) =>
    (await send('POST', 'functions/once/invocations', body, { prefer: 'respond-async' }))
      .invocation;
  const endOf = async (id: string) => (await send('GET', `invocations/${id}?wait=30000`)).status;
  const invocation = await accept({ arguments: { customer: ANN }, consistency: 'serializable' });
  expect(await endOf(invocation)).toBe('failed');
  await put('keys/broken', { value: false });
  await send('PUT', 'holds/all');
  const retry = await accept({ rerun: { invocation } });
  expect(await send('PATCH', 'functions/once', { name: 'twice' })).not.toHaveProperty('detail');
  await send('DELETE', 'holds/all');
  expect(await endOf(retry)).toBe('succeeded');
  expect([sent().length, paid()]).toEqual([1, ['ann']]);
});

test('a retry may say again that a node is gone', async () => {
  const { put, fail, run, paid } = await start();
  const failed = await fail(paying('pay'), [], ORDER);
  await put('dags/d', paying('charge'));
  const rerun = { invocation: failed, renamed: { pay: null } };
  await put('keys/broken', { value: true });
  await run({ rerun, arguments: { charge: { customer: BEN } } });
  await put('keys/broken', { value: false });
  expect(await run({ rerun })).toMatchObject({ status: 'succeeded' });
  expect(paid()).toEqual(['ann', 'ben']);
});

test('a renamed list keeps the keys of its items', async () => {
  const { put, fail, retry, paid } = await start();
  const failed = await fail(billing({ eachKey: 'id' }), [ANN, BEN]);
  await put('dags/d', billing({ eachKey: 'id' }, 'charge'));
  await retry(failed, [ABE, ANN, BEN], { bill: 'charge' });
  expect(paid()).toEqual(['abe', 'ann', 'ben']);
});

test('eachKey is refused without each', async () => {
  const { send } = await start();
  expect(
    (await send('PUT', 'dags/d', billing({ each: undefined, eachKey: 'id' }))).detail,
  ).toContain('only together with "each"');
});

test.each([
  ['with eachKey', 'id', 'arguments'],
  ['without eachKey', undefined, 'arguments'],
  ['in the node', 'id', 'node'],
])('a retry may not move the items of a list that has a checkpoint: %s', async (_, eachKey, by) => {
  const { put, run, paid } = await start();
  const listOf = (customer: object[]) => ({
    nodes: [
      {
        ...{ id: 'all', dag: 'inner', each: 'customer', eachKey },
        ...(by === 'node' && { arguments: { customer } }),
      },
    ],
  });
  const bodyOf = (customer: object[]) => by !== 'node' && { arguments: { all: { customer } } };
  await put('dags/inner', paying('pay'));
  await put('dags/d', listOf([ANN, BEN]));
  await put('keys/broken', { value: true });
  const { invocation } = await run({ ...bodyOf([ANN, BEN]) });
  await put('keys/broken', { value: false });
  const retry = async (customer: object[]) => {
    await put('dags/d', listOf(customer));
    return run({ rerun: { invocation }, ...bodyOf(customer) });
  };
  const refused = { code: 409, type: 'retry-does-not-fit', node: 'all' };
  expect(await retry([CY, ANN, BEN])).toMatchObject(refused);
  expect(await retry([BEN])).toMatchObject(refused);
  if (eachKey !== undefined) expect(await retry([ABE, BEN])).toMatchObject(refused);
  expect(await retry([{ ...ANN, due: 5 }, BEN, CY])).toMatchObject({ status: 'succeeded' });
  expect(paid()).toEqual(['ann', 'ben', 'cy']);
});

test.each(['in a sub-DAG', 'from a key', 'from a mock'])(
  'a retry fails if the list %s has moved items that have a checkpoint',
  async (how) => {
    const { put, define, run, sent } = await start();
    // No item sends its key, so only the checkpoint knows them.
    await define('note', '(customer) => customer.id');
    await define('pass', '(list) => list');
    await put('dags/inner', paying('pay', { function: 'note' }));
    const all = { id: 'all', dag: 'inner', each: 'customer' };
    await put('dags/middle', { nodes: [all] });
    const outer = {
      'in a sub-DAG': { nodes: [{ id: 'all', dag: 'middle' }] },
      'from a key': { nodes: [all] },
      'from a mock': {
        nodes: [{ id: 'due', function: 'pass', arguments: { list: [ANN, BEN] } }, all],
        edges: [{ from: 'due', to: 'all', parameter: 'customer' }],
      },
    };
    await put('dags/d', outer[how]);
    await put('keys/broken', { value: true });
    const withList = (customer) => ({ arguments: { all: { customer } } });
    const { invocation } = await run(how === 'from a mock' ? {} : withList([ANN, BEN]));
    await put('keys/broken', { value: false });
    const retry = async (list: object[]) => {
      await put('keys/due', { value: list });
      const body =
        how === 'from a mock'
          ? { mockResults: { due: list } }
          : how === 'from a key'
            ? { references: { all: { customer: 'due' } } }
            : withList(list);
      return run({ rerun: { invocation }, ...body });
    };
    for (const list of [[CY, ANN, BEN], [BEN]])
      expect(await retry(list)).toMatchObject({ error: { type: 'retry-does-not-fit' } });
    expect(await retry([{ ...ANN, due: 5 }, BEN, CY])).toMatchObject({ status: 'succeeded' });
    expect(sent()).toEqual([]);
  },
);
