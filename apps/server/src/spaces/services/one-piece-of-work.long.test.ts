// A shop whose payment service sometimes acts and then answers 500, and whose webhooks come twice.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, onTestFinished, test } from 'vitest';
import { call, postJson } from '../../testkit/test-endpoints.ts';
import { startShop } from '../../testkit/test-shop.ts';

async function withHistory() {
  const folder = await mkdtemp(join(tmpdir(), 'stormglass-shop-'));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  return { history: { path: join(folder, 'history.sqlite'), bytesMax: 64 * 2 ** 20 } };
}

async function start(options = {}) {
  const shop = await startShop(options);
  const { put, define, send, settled } = shop;
  const ledger = new Map<unknown, string>();
  /** The orders whose next payment gets 500, after the service has acted. */
  const flaky = new Set<string>();
  const bank = await startMockService(({ headers, body }, response) => {
    const key = headers['idempotency-key'] ?? ledger.size;
    if (!ledger.has(key)) ledger.set(key, body);
    response.writeHead(flaky.delete(body) ? 500 : 201).end('{"access_token":"tok-51c0ffee77"}');
  });
  await put('outbound-hosts', { hosts: [bank.host] });
  const pay = (key: string, more = '') =>
    `fetch('${bank.url}/', { method: 'POST', body: order, headers: ${key ? `{ 'idempotency-key': ${key} }` : '{}'}, ${more} })`;
  const open = async (name: string, http: object = {}, target: object = { function: name }) => {
    const at = { path: `/${name}`, method: 'POST', auth: 'none', ...http };
    await put(`triggers/${name}`, { ...target, http: at });
    return async (body: unknown, headers?: object) => {
      const { url } = await send('GET', `triggers/${name}`);
      const response = await call(url, postJson(body, headers));
      await settled();
      return response;
    };
  };
  const serve = async (name: string, code: string, http?: object) => {
    await define(name, code);
    return open(name, http);
  };
  const toDo = async () => {
    const query = '?needsPerson=true&with=concerns';
    const { groups } = await send('GET', `invocations/groups${query}`);
    const runs = [];
    for (const { id } of groups)
      runs.push(...(await send('GET', `invocations/groups/${id}${query}`)).invocations);
    return runs;
  };
  const charged = () => [...ledger.values()].toSorted();
  return { ...shop, bank, flaky, pay, open, serve, toDo, charged };
}

const BY_ID = { idempotencyKey: 'request.body.id' };
const BROKEN = "if (await cloud.get('broken')) throw new Error('Late.')";

test('a shop with a right ledger has nothing to do, and a lost payment is its one entry', async () => {
  const { serve, pay, flaky, toDo, charged, send } = await start();
  const checkout = await serve(
    'checkout',
    `async (order, gently, cloud) => {
      const { ok } = await ${pay("'charge-' + order")};
      if (!ok && !gently) throw new Error('Not paid.');
      await cloud.put('order:' + order, ok);
      return ok;
    }`,
  );
  const hook = (http: object) =>
    serve(
      `hook${Object.keys(http).length}`,
      `async (order, cloud) => {
        if (!(await ${pay('cloud.invocation.key')}).ok) throw new Error('Not paid.');
        await cloud.update('shipped', (count = 0) => count + 1);
      }`,
      http,
    );
  const hooks = [await hook({}), await hook(BY_ID), await hook({ ...BY_ID, async: true })];
  const wanted: string[] = [];
  for (let at = 0; at < 12; at += 1) {
    const [order, fee] = [`o${at}`, `fee${at}`];
    wanted.push(order, fee);
    if (at % 4 !== 3) flaky.add(order).add(fee);
    const buy = () => checkout({ order, gently: at % 2 === 0 });
    if ((await buy()).json !== true) expect(await buy()).toMatchObject({ json: true });
    for (let again = 0; again < 3; again += 1)
      await hooks[at % 3]!({ id: at, order: fee }, { 'webhook-id': `msg${at}` });
  }
  expect([charged(), (await send('GET', 'keys/shipped')).value]).toEqual([wanted.toSorted(), 12]);
  expect(await toDo()).toEqual([]);
  flaky.add('lost');
  await checkout({ order: 'lost', gently: true });
  expect(await toDo()).toMatchObject([{ arguments: { order: 'lost' } }]);
});

test('a response settles only a run that began before it', async () => {
  const { serve, pay, flaky, toDo, advance } = await start();
  const rent = await serve(
    'rent',
    `async (order) => { if (!(await ${pay("'ann'")}).ok) throw Error() }`,
  );
  await rent({ order: 'a' });
  await advance(60_000);
  flaky.add('a');
  await rent({ order: 'a' });
  expect(await toDo()).toHaveLength(1);
  await rent({ order: 'a' });
  expect(await toDo()).toEqual([]);
});

test('an entry names the first run that wrote a key after it was read', async () => {
  const { serve, pay, flaky, toDo, send } = await start(await withHistory());
  const book = await serve('book', "(status, cloud) => cloud.put('order', status)");
  const code = `async (order, cloud) => { await cloud.get('order'); await ${pay("'a'")}; throw Error() }`;
  const checkout = await serve('checkout', code);
  await book({ status: 'open' });
  flaky.add('a');
  await checkout({ order: 'a' });
  const invocation = (await book({ status: 'paid' })).headers['x-invocation-id'];
  await book({ status: 'refunded' });
  const { writtenSince } = await send('GET', `invocations/${(await toDo())[0].invocation}/effects`);
  expect(writtenSince).toEqual([{ key: 'order', invocation }]);
});

test('a failed request stays in To do if its header comes again after a day', async () => {
  const { serve, toDo, advance } = await start();
  const order = await serve('order', '() => { throw Error() }');
  const counts = [];
  for (const delayMs of [0, 1_000, 25 * 3_600_000]) {
    await advance(delayMs);
    await order({}, { 'idempotency-key': '1' });
    counts.push((await toDo()).length);
  }
  expect(counts).toEqual([1, 1, 2]);
});

test.each(['', 'cloud.invocation.key', 'crypto.randomUUID()'])(
  'redeliveries, a restart and a retry pay once with the key "%s"',
  async (key) => {
    const { define, put, open, pay, restart, toDo, charged, accept } = await start();
    await define('pay', `async (order, cloud) => { await ${pay(key)}; ${BROKEN} }`);
    await put('dags/d', { nodes: [{ id: 'pay', function: 'pay' }] });
    const deliver = await open('hook', BY_ID, { dag: 'd' });
    await put('keys/broken', { value: true });
    for (const order of ['a', 'b', 'a']) await deliver({ id: order, order });
    await restart();
    for (const order of ['a', 'b', 'a']) await deliver({ id: order, order });
    const entries = await toDo();
    expect(entries).toHaveLength(2);
    await put('keys/broken', { value: false });
    await accept('dags/d', undefined, { rerun: { invocation: entries[0].invocation } });
    for (const order of ['a', 'b']) expect((await deliver({ id: order, order })).status).toBe(204);
    expect([charged(), await toDo()]).toEqual([['a', 'b'], []]);
  },
);

test('a later run gets the response to a request with once, until one commits it', async () => {
  const { define, put, pay, accept, charged } = await start();
  await define('sync', `async (order, cloud) => { await ${pay('', 'once: true')}; ${BROKEN} }`);
  const counts: number[] = [];
  for (const value of [true, true, false, false]) {
    await put('keys/broken', { value });
    await accept('functions/sync', { order: 'a' });
    counts.push(charged().length);
  }
  expect(counts).toEqual([1, 1, 1, 2]);
});

test('another body under a used key is refused or kept, and a missing id stops a write', async () => {
  const { serve, toDo, accept, send } = await start();
  const code = `async (status = 'ping', cloud) => {
    if (status !== 'ping') await cloud.put('status', status);
    return status;
  }`;
  const [order, hook] = [await serve('order', code), await serve('hook', code, BY_ID)];
  const header = { 'idempotency-key': '1' };
  await order({ status: 'ann' }, header);
  expect(await order({ status: 'ben' }, header)).toMatchObject({ status: 422 });
  expect(await order({ status: 'ann' }, header)).toMatchObject({ status: 200, text: 'ann' });
  for (const type of ['text/plain', 'application/x-www-form-urlencoded'])
    expect(await order({ status: 'ben' }, { 'content-type': type })).toMatchObject({ status: 400 });
  for (const body of [[1], true, -5]) expect(await order(body)).toMatchObject({ status: 400 });
  for (const status of ['paid', 'paid', 'refunded', 'refunded']) await hook({ id: 1, status });
  const [kept, ...others] = await toDo();
  expect([kept.error.detail, others]).toEqual([expect.stringMatching(/"paid".*"refunded"/u), []]);
  await accept('functions/hook', undefined, { rerun: { invocation: kept.invocation } });
  expect([(await send('GET', 'keys/status')).value, await toDo()]).toEqual(['refunded', []]);
  expect(await hook({})).toMatchObject({ status: 200, text: 'ping' });
  expect(await hook({ status: 'paid' })).toMatchObject({ status: 400 });
  for (const end of ['first', 'second']) await hook({ id: 2, status: 'x'.repeat(600) + end });
  expect((await toDo())[0].error.detail).toMatch(/xfirst.*xsecond/u);
  const login = await serve('login', code, { ...BY_ID, keepBodies: false });
  await login({ id: 1, status: 'paid' });
  expect(await login({ id: 1, status: 'refunded' })).toMatchObject({ status: 422 });
});

test('a large body is compared and checked like a small one', async () => {
  const { serve } = await start();
  const order = await serve('order', "(name = 'nobody') => name");
  const [file, header] = ['x'.repeat(200_000), { 'idempotency-key': '1' }];
  expect(await order({ file, name: 'ann' }, header)).toMatchObject({ text: 'ann' });
  expect(await order({ file, name: 'ben' }, header)).toMatchObject({ status: 422 });
  expect(await order([file])).toMatchObject({ status: 400 });
});

test('a refused request with a wait leaves its id free', async () => {
  const { define, put, open } = await start();
  await define('check', "(request) => { if (!request.body.amount) throw new Error('No amount.') }");
  const nodes = [
    { id: 'check', function: 'check' },
    { id: 'ask', wait: {} },
  ];
  await put('dags/d', { nodes, edges: [{ from: 'check', to: 'ask' }] });
  const deliver = await open('hook', BY_ID, { dag: 'd' });
  expect([await deliver({ id: 1 }), await deliver({ id: 1, amount: 5 })]).toMatchObject([
    { status: 500 },
    { status: 202 },
  ]);
});

test('losses that nobody hears of enter To do', async () => {
  const { serve, define, put, accept, advance, toDo } = await start();
  await (
    await serve('queued', '() => ({ statusCode: 401 })', { async: true })
  )({});
  const late = `{ fetch(request, env, ctx) { ctx.waitUntil(Promise.reject(new Error('Lost.'))); return new Response('ok') } }`;
  expect(await (await serve('late', late))({})).toMatchObject({ text: 'ok' });
  await define('release', '() => 1');
  await put('dags/order', {
    nodes: [
      { id: 'paid', wait: { timeoutMs: 1_000 } },
      { id: 'release', function: 'release' },
    ],
    edges: [{ from: 'paid', to: 'release', when: 'error' }],
  });
  const id = await accept('dags/order');
  await advance(5_000);
  await define('paid', "(id, cloud) => cloud.resume(id, 'paid', 1)");
  await accept('functions/paid', { id });
  const reasons = (await toDo()).map((run) => run.needsPerson?.[0].type ?? run.error.type);
  expect(reasons.toSorted((a, b) => a.localeCompare(b))).toEqual([
    'lost-work',
    'missed-resume',
    'rolled-back',
  ]);
});

test('no record shows a credential, and only a retry of the published code gets it back', async () => {
  const { define, put, open, pay, toDo, send, accept, resume, restart } = await start();
  await define(
    'login',
    `async (request, password, order, cloud) => {
      const { access_token } = await (await ${pay('')}).json();
      console.log('with', password, access_token, request.headers['x-auth-token']);
      return { a: password, b: access_token, c: request.headers['x-auth-token'] };
    }`,
  );
  await define('use', `async (all, cloud) => { ${BROKEN}; await cloud.put('got', all) }`);
  const dag = {
    nodes: [
      { id: 'login', function: 'login' },
      { id: 'ask', wait: {} },
      { id: 'use', function: 'use' },
    ],
    edges: [
      { from: 'login', to: 'ask' },
      { from: 'ask', to: 'use' },
      { from: 'login', to: 'use', parameter: 'all' },
    ],
  };
  await put('dags/d', dag);
  await put('keys/broken', { value: true });
  const sent = { password: 'hunter-2-x9', order: 'a', user: { apiKey: 'key-"51c0ffee' } };
  const signIn = await open('in', {}, { dag: 'd' });
  const { headers } = await signIn(sent, { 'x-auth-token': 'hdr-51c0ffee' });
  const id = headers['x-invocation-id']!;
  await restart();
  await resume(id, 'ask');
  const paths = ['', '/trace?with=keys', '/effects', '/requests/1', '/responses/1', '/waits'];
  const shown = [];
  for (const path of paths) shown.push(await send('GET', `invocations/${id}${path}`));
  const text = JSON.stringify([shown, await toDo()]);
  expect(text.match(/.{0,150}(?:hunter|51c0ffee|\[sealed).{0,20}/gu) ?? []).toEqual([]);
  await put('keys/broken', { value: false });
  const rerun = { invocation: id };
  const draft = { functions: [{ name: 'use', source: 'export default (all) => all' }] };
  expect(await send('POST', 'dags/d/invocations', { rerun, draft })).toMatchObject({
    type: expect.stringContaining('result-not-kept'),
  });
  await accept('dags/d', undefined, { rerun });
  expect((await send('GET', 'keys/got')).value).toEqual({
    a: 'hunter-2-x9',
    b: 'tok-51c0ffee77',
    c: 'hdr-51c0ffee',
  });
});

test('a retry gets back numbers, quotes and text that looks encrypted', async () => {
  const { define, put, send, accept, restart } = await start(await withHistory());
  await define(
    'f',
    `async (pin, password, again, note, cloud) => {
      if (await cloud.get('broken')) throw new Error('Not with ' + password + ' or ' + again.pwd);
      await cloud.put('got', { pin, password, again, note });
    }`,
  );
  const again = { same: 'swordfish', pwd: 'a"b51c0ffee' };
  const sent = { pin: 471_100, password: 'swordfish', again, note: `[sealed ${'a'.repeat(40)}]` };
  await put('keys/broken', { value: true });
  const invocation = await accept('functions/f', sent);
  await restart();
  const paths = [`/${invocation}`, `/${invocation}/trace`, '?argument=swordf', '?result=swordf'];
  for (const path of paths)
    expect(JSON.stringify(await send('GET', `invocations${path}`))).not.toMatch(
      /swordf|51c0ffee|471100/u,
    );
  await put('keys/broken', { value: false });
  await accept('functions/f', undefined, { rerun: { invocation } });
  expect((await send('GET', 'keys/got')).value).toEqual(sent);
});

test('only the caller who waits for an accepted run gets the credentials in its result', async () => {
  const { define, send, accept, restart, open } = await start(await withHistory());
  await define('swap', '(token) => ({ token })');
  const id = await accept('functions/swap', { token: 'ETH' });
  const queued = await (await open('swap', { async: true }))({ token: 'ETH' });
  await restart();
  const resultAt = async (path: string) => (await send('GET', `invocations/${path}`)).result.token;
  expect(await resultAt(`${id}?wait=0`)).toBe('ETH');
  expect(await resultAt(id)).toBe('[masked]');
  expect(await resultAt(`${queued.json.invocation}?wait=0`)).toBe('[masked]');
});

const STORED = { statusCode: 302, headers: { location: '/evil' } };

test('data stays data, also through an edge', async () => {
  const source =
    "export default (how, x, cloud) => how === 'get' ? cloud.get('k') : how === 'copy' ? { ...x } : how === 'stray' ? { ...x, id: 1 } : x";
  const { put, open } = await start();
  await put('keys/k', { value: STORED });
  await put('functions/f', { source });
  const nodes = ['a', 'b'].map((id) => ({ id, function: 'f' }));
  await put('dags/d', {
    nodes: [nodes[0], { ...nodes[1], arguments: { how: 'pass' } }],
    edges: [{ from: 'a', to: 'b', parameter: 'x' }],
  });
  for (const ask of [await open('f'), await open('d', {}, { dag: 'd' })]) {
    for (const how of ['get', 'echo'])
      expect(await ask({ how, x: STORED })).toMatchObject({
        status: 200,
        text: JSON.stringify(STORED),
      });
    expect(await ask({ how: 'copy', x: STORED })).toMatchObject({ status: 302 });
    expect(await ask({ how: 'stray', x: STORED })).toMatchObject({ status: 500 });
  }
});

test.each<[string, string, object?, object?]>([
  [
    'a part on an edge',
    "async (cloud) => ({ item: await cloud.get('k') })",
    { value: 'result.item' },
  ],
  ['a part of a response', '(x) => ({ statusCode: 200, body: x })', { value: 'result.body' }],
  ['JSON.parse', '(request) => JSON.parse(request.text).x'],
  ['an update', "(x, cloud) => cloud.update('new', (old) => ({ ...old, ...x }))"],
  ['an escape', `() => JSON.parse('{"statusCod\\\\u0065":302}')`],
  ['a callee', "async (x, cloud) => cloud.invoke('same', { v: x })"],
  ['a wrapped value', "async (x, cloud) => cloud.invoke('item', { v: { item: x } })"],
  ['a list', '(x) => [x]', {}, { each: 'v' }],
])('data stays data through %s', async (_, code, edge = {}, node = {}) => {
  const { define, put, open } = await start();
  await put('keys/k', { value: STORED });
  await define('first', code);
  await define('same', '(v) => v');
  await define('item', '(v) => v.item');
  await define('last', '(v) => [v].flat()[0]');
  await put('dags/d', {
    nodes: [
      { id: 'first', function: 'first' },
      { id: 'same', function: 'same', ...node },
      { id: 'last', function: 'last' },
    ],
    edges: [
      { from: 'first', to: 'same', parameter: 'v', ...edge },
      { from: 'same', to: 'last', parameter: 'v' },
    ],
  });
  const ask = await open('d', {}, { dag: 'd' });
  expect(await ask({ x: STORED })).toMatchObject({ status: 200, json: { statusCode: 302 } });
});

test('an argument reads no key, and neither does its retry', async () => {
  const { define, put, send, open, toDo, accept } = await start();
  await put('keys/private', { value: 7 });
  await define('f', `async (x, cloud) => { ${BROKEN}; await cloud.put('got', x); return x }`);
  const invoke = (body: object) => send('POST', 'functions/f/invocations', body);
  const x = { $ref: 'private' };
  expect((await invoke({ arguments: { x } })).detail).toContain('"references"');
  expect(await invoke({ references: { x: 'private' } })).toMatchObject({ result: 7 });
  await put('keys/broken', { value: true });
  await (
    await open('f', { async: true })
  )({ x });
  await put('keys/broken', { value: false });
  await accept('functions/f', undefined, { rerun: { invocation: (await toDo())[0].invocation } });
  expect((await send('GET', 'keys/got')).value).toEqual(x);
});
