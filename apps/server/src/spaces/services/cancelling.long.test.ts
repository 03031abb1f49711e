// Cancelling and cleaning up, judged by the requests that reach a service.
import { expect, test } from 'vitest';
import { startBusyShop } from '../../testkit/test-shop.ts';

const WAITS = { nodes: [{ id: 'ok', wait: {} }], edges: [] };

test('cancelling many runs begins none of those that wait for a limit', async () => {
  const { define, accept, cancel, arrived, sent, settled, find } = await startBusyShop();
  const limits = [{ key: 'user', concurrent: 1 }];
  await define('mail', "async (user, n) => { await post('slow/' + user + n) }", { limits });
  const ids: string[] = [];
  for (const n of [0, 1, 2, 3, 4])
    for (const user of ['a', 'b']) ids.push(await accept('functions/mail', { user, n }));
  await Promise.all([arrived('/slow/a0'), arrived('/slow/b0')]);
  expect(await cancel({ function: 'mail' })).toEqual({ code: 200, cancelled: ids });
  await settled();
  expect(sent()).toHaveLength(2);
  for (const id of ids.slice(2))
    expect(await find(id)).toMatchObject({ status: 'cancelled', attempts: 0 });
});

test('a cancellation takes the runs of its status, and a handler only by its id', async () => {
  const { put, accept, cancel, settled, find } = await startBusyShop();
  await put('dags/undo', WAITS);
  await put('dags/order', { ...WAITS, onFailure: { dag: 'undo' } });
  await put('dags/other', WAITS);
  const [order, other] = [await accept('dags/order'), await accept('dags/other')];
  await settled();
  expect(await cancel({ all: true, status: 'running' })).toMatchObject({ cancelled: [] });
  expect(await cancel({ dag: 'order' })).toMatchObject({ cancelled: [order] });
  await settled();
  expect(await cancel({ all: true })).toMatchObject({ cancelled: [other] });
  const { handledBy } = await find(order);
  const ids = [order, handledBy, handledBy, 'unknown'];
  expect(await cancel({ ids })).toMatchObject({ cancelled: [handledBy] });
  expect(await find(handledBy)).toMatchObject({ status: 'cancelled' });
});

test.each([
  [{}, 400],
  [{ all: false }, 400],
  [{ all: true, dag: 'order' }, 400],
  [{ all: true, status: 'succeeded' }, 400],
  [{ dag: 'oder' }, 404],
])('the cancellation %j is refused', async (body, code) => {
  const { cancel } = await startBusyShop();
  expect(await cancel(body)).toMatchObject({ code });
});

const ONE_SEAT = [{ key: 'book.seat', concurrent: 1, whileSuspended: true }];

/** A booking takes its seat, and then waits. */
async function startBookings(onFailure: object) {
  const shop = await startBusyShop();
  await shop.define('book', "async (seat, user) => { await post('book/' + user) }");
  await shop.define('free', "async (args) => { await post('slow/' + args.book.user) }");
  await shop.put('dags/undo', WAITS);
  await shop.put('dags/trip', {
    nodes: [{ id: 'book', function: 'book' }, ...WAITS.nodes],
    edges: [{ from: 'book', to: 'ok' }],
    ...{ limits: ONE_SEAT, onFailure },
  });
  const book = (user: string, seat = 1) => shop.accept('dags/trip', { book: { seat, user } });
  const [ann, ben] = [await book('ann'), await book('ben')];
  await book('cy');
  await shop.settled();
  return { ...shop, book, ann, ben };
}

test('a cancelled run keeps its slot until its handler has ended', async () => {
  const { ann, ben, book, cancel, arrived, find, sent, settled } = await startBookings({
    function: 'free',
  });
  await cancel({ ids: [ann] });
  const cleanUp = await arrived('/slow/ann');
  expect(await find(ben)).toMatchObject({ heldBy: { key: '1' } });
  expect(await find(await book('dee', 2))).not.toHaveProperty('heldBy');
  cleanUp.end();
  await settled();
  expect(sent().filter((path) => path !== 'book/dee')).toEqual([
    'book/ann',
    'slow/ann',
    'book/ben',
  ]);
});

test('a handler frees the slot when it is suspended, and a held run has none to keep', async () => {
  const { ann, ben, cancel, sent, settled } = await startBookings({ dag: 'undo' });
  await cancel({ ids: [ann, ben] });
  await settled();
  expect(sent()).toEqual(['book/ann', 'book/cy']);
});

test('a slot stays with a handler that waits, also over a restart and a change of the limits', async () => {
  const shop = await startBookings({ dag: 'undo' });
  const { ann, ben, accept, put, send, cancel, find, sent, settled, restart } = shop;
  await put('dags/undo', { ...WAITS, limits: [{ concurrent: 1, whileSuspended: true }] });
  const blocker = await accept('dags/undo');
  await settled();
  await cancel({ ids: [ann] });
  await settled();
  await restart();
  await settled();
  expect(await find(ben)).toHaveProperty('heldBy');
  const { nodes, edges, onFailure } = await send('GET', 'dags/trip');
  await put('dags/trip', { nodes, edges, onFailure, limits: [{ concurrent: 5 }, ...ONE_SEAT] });
  await settled();
  expect(await find(ben)).toHaveProperty('heldBy');
  await cancel({ ids: [blocker] });
  await settled();
  expect(sent()).toEqual(['book/ann', 'book/ben']);
});

test('a synchronous call keeps its slot for its handler, which needs none itself', async () => {
  const { define, send, arrived, settled } = await startBusyShop();
  const code =
    "async (error = null) => { if (error) await post('slow'); else throw new Error('Planned.') }";
  await define('both', code);
  await define('both', code, {
    limits: [{ concurrent: 1, whileSuspended: true }],
    onFailure: { function: 'both' },
  });
  const call = () => send('POST', 'functions/both/invocations', {});
  expect(await call()).toMatchObject({ type: 'function-failed' });
  const cleanUp = await arrived('/slow');
  expect(await call()).toMatchObject({ code: 429 });
  cleanUp.end();
  await settled();
});

test('a triggered run that lacks an argument starts its handler', async () => {
  const { define, put, sent, settled } = await startBusyShop();
  const onFailure = { function: 'alert' };
  await define('alert', 'async (error) => { await post(error.type) }');
  await define('watcher', '(change) => 1', { onFailure });
  await put('triggers/watch', { function: 'watcher', key: { prefix: 'order' } });
  await define('watcher', '(change, more) => 1', { onFailure });
  await put('keys/order', { value: 1 });
  await settled();
  expect(sent()).toEqual(['missing-argument']);
});

test('the handler after a loop runs once, and leads to no further run', async () => {
  const { define, accept, sent, settled } = await startBusyShop();
  const again = "await cloud.start('echo', { n: 1 })";
  await define(
    'alert',
    `async (error, args, cloud) => { await post(error.type + args.n); ${again} }`,
  );
  await define('echo', `async (n, cloud) => { ${again} }`, { onFailure: { function: 'alert' } });
  await accept('functions/echo', { n: 0 });
  await settled();
  expect(sent()).toEqual(['trigger-loop1']);
});

const FAILS_ONCE = `async (cloud, order = 0) => {
  const path = order + '/' + cloud.invocation.key;
  await post(path);
  if (!(await cloud.get('fixed'))) throw new Error('Planned.');
  return path;
}`;

test('the retry of a function keeps its arguments and its key, even after a rename', async () => {
  const { define, put, send, accept, ended, find, sent } = await startBusyShop();
  await define('charge', FAILS_ONCE);
  const invocation = await accept('functions/charge', { order: 7 });
  await ended(invocation);
  const retry = (name: string) =>
    send('POST', `functions/${name}/invocations`, { rerun: { invocation } });
  expect(await retry('charge')).toMatchObject({ type: 'function-failed' });
  await send('PATCH', 'functions/charge', { name: 'bill' });
  expect(await retry('bill')).toMatchObject({ type: 'function-failed' });
  await put('keys/fixed', { value: true });
  const last = await retry('bill');
  expect([last.code, (await retry('bill')).invocation]).toEqual([200, last.invocation]);
  expect(await find(last.invocation)).toMatchObject({ arguments: { order: 7 } });
  // Each retry makes the same request, and so gets the recorded response.
  expect([last.result, sent().length]).toEqual([sent()[0], 1]);
});

test('a handler can be retried, and the run that it handles cannot', async () => {
  const { define, put, send, accept, ended, find, sent, settled } = await startBusyShop();
  await define('refund', FAILS_ONCE);
  await define('order', "() => { throw new Error('Planned.') }", {
    onFailure: { function: 'refund' },
  });
  const { invocation, handledBy } = await ended(await accept('functions/order'));
  await settled();
  await put('keys/fixed', { value: true });
  const retry = (name: string, id: string) =>
    send('POST', `functions/${name}/invocations`, { rerun: { invocation: id } });
  expect(await retry('order', invocation)).toMatchObject({ type: 'already-handled' });
  expect(await retry('order', handledBy)).toMatchObject({ code: 400 });
  const again = await retry('refund', handledBy);
  expect(await find(again.invocation)).toMatchObject({ status: 'succeeded', handles: invocation });
  expect(sent()).toEqual([again.result]);
});

test('neither a synchronous call nor a run that has committed is retried', async () => {
  const { define, send, accept, ended } = await startBusyShop();
  await define(
    'late',
    "async (cloud) => { await cloud.put('k', 1); await cloud.commit(); throw new Error('Planned.') }",
  );
  const call = (body: object) => send('POST', 'functions/late/invocations', body);
  const { invocation } = await ended(await accept('functions/late'));
  expect(await call({ rerun: { invocation } })).toMatchObject({ type: 'retry-does-not-fit' });
  expect(await call({ rerun: { invocation: (await call({})).invocation } })).toMatchObject({
    detail: expect.stringContaining('Only an accepted run'),
  });
});

test('[LIM5] saving refuses limits and handlers that a node or a callee does not use', async () => {
  const { define, put, send } = await startBusyShop();
  const refusalOf = async (path: string, body: object) => (await send('PUT', path, body)).detail;
  const [limits, onFailure] = [[{ concurrent: 1 }], { function: 'alert' }];
  const sms = { source: 'export default () => 1', limits, onFailure };
  const caller = { source: "export default (cloud) => cloud.invoke('sms', {})" };
  const dag = { nodes: [{ id: 'text', function: 'sms' }] };
  await define('alert', '() => 1');
  await put('functions/sms', sms);
  expect(await refusalOf('dags/d', dag)).toMatch(/limits of the function sms[^]*handler of the/u);
  expect(await refusalOf('dags/d', { ...dag, onFailure })).not.toContain('handler of the');
  expect(await refusalOf('functions/caller', caller)).toContain('when caller calls it');
  await define('sms', '() => 1');
  await put('dags/d', dag);
  expect(await refusalOf('functions/sms', sms)).toContain('the node text of the DAG d');
  const bundle = { stormglass: 2, functions: [{ name: 'sms', ...sms }], onConflict: 'replace' };
  expect(await send('POST', 'bundles', bundle)).toMatchObject({ type: 'ineffective-declaration' });
  await put('triggers/sms', { function: 'sms', schedule: { cron: '@yearly' } });
  await put('functions/sms', sms);
  await put('functions/caller', caller);
});

test('[LIM4] a run without a value at the key of a limit is told so', async () => {
  const { define, send, accept, settled } = await startBusyShop();
  await define('ship', '(order) => 1', {
    limits: [{ key: 'order.customer', runs: 2, perMs: 86_400_000 }],
  });
  const [without, withValue] = [{}, { customer: 1 }].map((order) => ({ arguments: { order } }));
  const call = (body) => send('POST', 'functions/ship/invocations', body);
  const ids = [
    (await call(without)).invocation,
    await accept('functions/ship', without.arguments),
    (await call(withValue)).invocation,
  ];
  await settled();
  const logOf = async (id: string) =>
    (await send('GET', `invocations/${id}/trace`)).events.flatMap((event) =>
      event.kind === 'log' ? event.text : [],
    );
  const missing = expect.stringContaining('no value at order.customer');
  expect(await Promise.all(ids.map(logOf))).toEqual([[missing], [missing], []]);
  expect(await call(without)).toMatchObject({ code: 429, detail: missing });
});

/** An order commits its reservation, and then fails. Only a cancellation starts its handler. */
async function startFailedOrders() {
  const shop = await startBusyShop();
  await shop.define('reserve', '(count) => count');
  await shop.define('ship', "() => { throw new Error('Planned.') }");
  await shop.define(
    'undo',
    "async (error, results, args) => { await post([error.type, results.reserve, args.reserve.count].join('/')) }",
  );
  await shop.put('dags/order', {
    nodes: [
      { id: 'reserve', function: 'reserve' },
      { id: 'saved', wait: { timeoutMs: 0 } },
      { id: 'ship', function: 'ship' },
    ],
    edges: [
      { from: 'reserve', to: 'saved' },
      { from: 'saved', to: 'ship' },
    ],
    onFailure: { function: 'undo', when: "error.type == 'cancelled'" },
  });
  const fail = async (count: number): Promise<string> =>
    (await shop.ended(await shop.accept('dags/order', { reserve: { count } }))).invocation;
  const retry = async (invocation: string) => {
    const answer = await shop.send('POST', 'dags/order/invocations', { rerun: { invocation } });
    await shop.settled();
    return answer;
  };
  return { ...shop, fail, retry };
}

test('cancelling a failed run starts its handler once, and ends its family', async () => {
  const { fail, retry, cancel, send, find, sent, settled } = await startFailedOrders();
  const [first, second] = [await fail(1), await fail(2)];
  const { invocation: retried } = await retry(second);
  expect(await cancel({ all: true })).toMatchObject({ cancelled: [] });
  const answers = await Promise.all([1, 2].map(() => cancel({ dag: 'order', status: 'failed' })));
  const ids = answers.flatMap(({ cancelled }) => cancelled);
  expect([ids.length, new Set(ids)]).toEqual([2, new Set([first, retried])]);
  await settled();
  expect([sent().length, new Set(sent())]).toEqual([
    2,
    new Set(['cancelled/1/1', 'cancelled/2/2']),
  ]);
  const shown = await find(first);
  expect(shown).toMatchObject({ status: 'cancelled', error: { type: 'cancelled' } });
  expect(await find(shown.handledBy)).toMatchObject({ status: 'succeeded', handles: first });
  expect(await retry(second)).toMatchObject({ type: 'already-handled' });
  const listed = async (query: string) =>
    (await send('GET', `invocations?${query}`)).invocations.map(
      (invocation) => invocation.invocation,
    );
  expect(await listed('status=failed')).toEqual([second]);
  expect(await listed('retried=true')).toEqual([second]);
  expect(await listed('status=cancelled')).toEqual([retried, first]);
});

test('cloud.cancel takes a failed run only with "failed"', async () => {
  const { fail, define, send, find, sent, settled } = await startFailedOrders();
  await define('stop', '(id, failed, cloud) => cloud.cancel(id, { failed })');
  const id = await fail(3);
  for (const [failed, status] of [
    [false, 'failed'],
    [true, 'cancelled'],
  ]) {
    await send('POST', 'functions/stop/invocations', { arguments: { id, failed } });
    await settled();
    expect(await find(id)).toMatchObject({ status });
  }
  expect(sent()).toEqual(['cancelled/3/3']);
});

/** `ship` books a parcel, and `sent` is a checkpoint. The handler returns what it has received. */
async function startShipping(ship: object, more: object = {}) {
  const app = await startBusyShop();
  const { define, put, ended } = app;
  await define('book', "async (to = 'slow') => ({ parcel: await (await post(to)).text() })");
  await define('close', "(fails = false) => { if (fails) throw new Error('Planned.') }");
  await define('undo', '(results, requests, event) => ({ results, requests, event })');
  await put('dags/carrier', { nodes: [{ id: 'book', function: 'book', shield: true }], edges: [] });
  const dag = {
    nodes: [
      { id: 'ship', ...ship },
      { id: 'sent', wait: { timeoutMs: 0 } },
      { id: 'close', function: 'close' },
    ],
    edges: [
      { from: 'ship', to: 'sent' },
      { from: 'sent', to: 'close' },
    ],
    onFailure: { function: 'undo' },
    ...more,
  };
  await put('dags/d', dag);
  const handled = async (id: string) => (await ended((await ended(id)).handledBy)).result;
  return { ...app, dag, handled };
}

test.each([
  ['a node', { function: 'book', shield: true }, 'ship'],
  ['a node of a sub-DAG', { dag: 'carrier' }, 'ship/book'],
  ['a sub-DAG', { dag: 'carrier', shield: true }, 'ship/book'],
])(
  '[SHIELD1] the shield of %s holds a cancellation until the checkpoint',
  async (_, ship, node) => {
    const { accept, arrived, send, cancel, ended, handled, sent } = await startShipping(ship);
    const id = await accept('dags/d');
    const response = await arrived('/slow');
    const cancelled = cancel({ ids: [id] });
    const isWaiting = async () =>
      (await send('GET', `invocations/${id}/trace`)).events.some(({ text }) =>
        text?.startsWith('The cancellation is delayed'),
      );
    await expect.poll(isWaiting).toBe(true);
    response.end('p1');
    expect(await cancelled).toMatchObject({ cancelled: [id] });
    expect(await ended(id)).toMatchObject({ status: 'cancelled' });
    const { results, requests } = await handled(id);
    expect(results).toEqual({ ship: { parcel: 'p1' } });
    const { requests: traced } = await send('GET', `invocations/${id}/effects`);
    expect(requests).toEqual([{ ...traced[0], node, mayRepeat: false, result: { parcel: 'p1' } }]);
    expect(sent()).toEqual(['slow']);
  },
);

test('[SHIELD1] a shielded run that ends before a checkpoint keeps its outcome', async () => {
  const { put, accept, arrived, send, ended } = await startShipping({ function: 'book' });
  const id = await accept('dags/carrier');
  const response = await arrived('/slow');
  expect(await send('DELETE', `invocations/${id}`)).toMatchObject({ status: 'running' });
  response.end('p1');
  expect(await ended(id)).toMatchObject({ status: 'succeeded', result: { parcel: 'p1' } });
  const nodes = [{ id: 'ok', wait: {}, shield: true }];
  expect(await send('PUT', 'dags/w', { nodes, edges: [] })).toMatchObject({ code: 400 });
  await put('dags/w', { nodes: [{ ...nodes[0], shield: false }], edges: [] });
});

test('[SHIELD1] a shield that has not begun holds nothing back', async () => {
  const { put, accept, arrived, send, sent } = await startShipping({ function: 'book' });
  await put('dags/two', {
    nodes: [
      { id: 'first', function: 'book' },
      { id: 'ship', function: 'book', shield: true, arguments: { to: 'parcels' } },
    ],
    edges: [{ from: 'first', to: 'ship' }],
  });
  const id = await accept('dags/two');
  await arrived('/slow');
  expect(await send('DELETE', `invocations/${id}`)).toMatchObject({ status: 'cancelled' });
  expect(sent()).toEqual(['slow']);
});

test('a handler learns of the request that a cancellation has cut off, also without a trace', async () => {
  const { accept, arrived, cancel, handled } = await startShipping({ function: 'book' });
  const id = await accept('dags/d', undefined, { trace: 'off' });
  await arrived('/slow');
  await cancel({ ids: [id] });
  const { results, requests, event } = await handled(id);
  expect(results).toEqual({});
  expect(requests).toMatchObject([
    { node: 'ship', method: 'POST', count: 1, outcomes: [{ error: 'unanswered', count: 1 }] },
  ]);
  expect(requests[0]).not.toHaveProperty('result');
  expect(Object.keys(event)).toEqual(['error', 'arguments', 'results', 'invocation']);
});

test.each([
  ['a synchronous call', undefined],
  ['an accepted run', { prefer: 'respond-async' }],
])('the handler of %s gets the results of uncommitted calls that have sent', async (_, headers) => {
  const { put, send, dag, handled } = await startShipping({ function: 'book' });
  await put('dags/d', {
    ...dag,
    nodes: [{ id: 'ship', function: 'book', each: 'to' }, dag.nodes[2]],
    edges: [{ from: 'ship', to: 'close' }],
  });
  const body = { arguments: { ship: { to: ['a', 'b'] }, close: { fails: true } } };
  const { invocation } = await send('POST', 'dags/d/invocations', body, headers);
  const { results, requests } = await handled(invocation);
  expect(results).toEqual({});
  const sent = { mayRepeat: true, idempotencyKey: 'none', result: { parcel: '{}' } };
  expect(requests.toSorted((a, b) => a.node.localeCompare(b.node))).toMatchObject([
    { node: 'ship[0]', outcomes: [{ status: 200, count: 1 }], ...sent },
    { node: 'ship[1]', ...sent },
  ]);
});

test.each([
  ['from the start', { function: 'undo', when: "error.type == 'cancelled'" }],
  ['only afterwards', undefined],
])('a handler that is named %s has the requests of all segments and retries', async (_, first) => {
  const { put, define, accept, ended, cancel, dag, handled } = await startShipping(
    { function: 'book' },
    { onFailure: first },
  );
  await define('close', "async () => { await post('mail'); throw new Error('Planned.') }");
  const id = await accept('dags/d', { ship: { to: 'parcels' } });
  expect(await ended(id)).toMatchObject({ status: 'failed' });
  await put('dags/d', {
    ...dag,
    onFailure: { function: 'undo', when: "error.type == 'cancelled'" },
  });
  // The retry gets the recorded response to its first request, and sends the second.
  await define(
    'close',
    "async () => { await post('mail'); await post('mail'); throw new Error('Planned.') }",
  );
  const retry = await accept('dags/d', undefined, { rerun: { invocation: id } });
  expect(await ended(retry)).toMatchObject({ status: 'failed' });
  expect(await cancel({ ids: [retry], status: 'failed' })).toMatchObject({ cancelled: [retry] });
  expect((await handled(retry)).requests).toMatchObject([
    { node: 'ship', count: 1, invocations: [id], mayRepeat: false, result: { parcel: '{}' } },
    { node: 'close', count: 2, invocations: [id, retry], mayRepeat: true },
  ]);
});

test('a handler and its condition can tell that cloud.commit() has happened', async () => {
  const { define, accept, ended } = await startBusyShop();
  await define('undo', '(error, requests) => ({ error, requests })');
  const code = `async (commits, cloud) => {
    if (commits) await cloud.commit();
    await post('pay');
    throw new Error('Planned.');
  }`;
  await define('pay', code, { onFailure: { function: 'undo', when: 'error.hasCommitted' } });
  const run = async (commits: boolean) => ended(await accept('functions/pay', { commits }));
  expect(await run(false)).not.toHaveProperty('handledBy');
  expect((await ended((await run(true)).handledBy)).result).toMatchObject({
    error: { message: 'Planned.', hasCommitted: true },
    requests: [{ node: 'pay', outcomes: [{ status: 200 }], mayRepeat: false }],
  });
});

test('a cancellation aborts cloud.signal, and nothing leaves the run after it', async () => {
  const { define, accept, arrived, cancel, send, sent, settled } = await startBusyShop();
  const code = `async (cloud) => {
    cloud.signal.addEventListener('abort', () => console.log(cloud.signal.reason.message));
    post('slow').catch(() => {});
    await new Promise((resolve) => cloud.signal.addEventListener('abort', resolve));
    console.log('continues');
    await Promise.all([post('late'), cloud.put('late', 1)]);
  }`;
  await define('f', code);
  const id = await accept('functions/f');
  await arrived('/slow');
  await cancel({ ids: [id] });
  await settled();
  const { events } = await send('GET', `invocations/${id}/trace`);
  expect(events.flatMap(({ text }) => text ?? [])).toEqual([
    'The run was cancelled.',
    'continues',
    expect.stringContaining('got no response. The service may have acted'),
  ]);
  expect([sent(), (await send('GET', 'keys/late')).code]).toEqual([['slow'], 404]);
  expect(await send('GET', `invocations/${id}`)).toMatchObject({
    status: 'cancelled',
    isAccepted: true,
  });
});

test('a failed run is not cancelled if its arguments were left out, whatever they say', async () => {
  const { define, put, accept, cancel, ended } = await startBusyShop();
  await define('undo', '(args) => args');
  await define('note', "(text) => { throw new Error('Planned.') }");
  const onFailure = { function: 'undo', when: "error.type == 'cancelled'" };
  await put('dags/d', { nodes: [{ id: 'note', function: 'note' }], onFailure });
  const { invocation: said } = await ended(
    await accept('dags/d', { note: { text: '[not kept]' } }),
  );
  const http = { method: 'POST', path: '/note', auth: 'none', keepBodies: false, async: true };
  const { url } = await put('triggers/note', { dag: 'd', http });
  const accepted = await fetch(`${url}?text=private`, { method: 'POST' });
  await ended((await accepted.json()).invocation);
  expect(await cancel({ dag: 'd', status: 'failed' })).toMatchObject({ cancelled: [said] });
});

test('a run that has succeeded says whether its arguments were left out, and runs again if not', async () => {
  const { define, put, send, accept, ended } = await startBusyShop();
  await define('note', '(text) => 1');
  await put('dags/d', { nodes: [{ id: 'note', function: 'note' }] });
  const http = { method: 'POST', path: '/note', auth: 'none', keepBodies: false, async: true };
  const { url } = await put('triggers/note', { dag: 'd', http });
  const hidden = await (await fetch(`${url}?text=private`, { method: 'POST' })).json();
  const sent = ['[not kept]', 'plain'].map((text) => accept('dags/d', { note: { text } }));
  const ids = [hidden.invocation, ...(await Promise.all(sent))];
  const runs = await Promise.all(ids.map((id) => ended(id)));
  expect(runs.map(({ lacksArguments }) => lacksArguments)).toEqual([true, false, undefined]);
  const again = (invocation) =>
    send('POST', 'dags/d/invocations', { rerun: { invocation, from: ['note'] } });
  expect(await again(ids[0])).toMatchObject({ type: 'result-not-kept' });
  expect(await again(ids[1])).toMatchObject({ result: 1 });
});

test('a failed run is retried unless its arguments were left out, whatever they say', async () => {
  const { define, put, send, accept, ended } = await startBusyShop();
  await define('note', "(text) => { throw new Error('Planned.') }");
  const said = await accept('functions/note', { text: '[not kept]' });
  const http = { method: 'POST', path: '/note', auth: 'none', keepBodies: false, async: true };
  const { url } = await put('triggers/note', { function: 'note', http });
  const { invocation: hidden } = await (
    await fetch(`${url}?text=private`, { method: 'POST' })
  ).json();
  await Promise.all([ended(said), ended(hidden)]);
  await define('note', '(text) => text');
  const retry = (invocation) =>
    send('POST', 'functions/note/invocations', { rerun: { invocation } });
  expect(await retry(said)).toMatchObject({ result: '[not kept]' });
  expect(await retry(hidden)).toMatchObject({ type: 'result-not-kept' });
});
