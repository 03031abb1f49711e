// What an endpoint does when its trigger states no setting, and the settings that say otherwise.
import { once } from 'node:events';
import { get as httpGet } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { call, endpointsOf, postJson } from '../../testkit/test-endpoints.ts';

async function start() {
  const server = await makeTestApp();
  const endpoints = endpointsOf(server.send);
  const get = async (path: string) => (await server.send('GET', `/api/v1/${path}`)).json();
  const warningsOf = async ({ headers }) => {
    await server.settled();
    const { events } = await get(`invocations/${headers['x-invocation-id']}/trace`);
    return events.flatMap((event) => (event.level === 'warn' ? event.text : []));
  };
  const define = (name: string, code: string, more = {}) =>
    endpoints.put(`/functions/${name}`, { source: `export default ${code}`, ...more });
  return { ...server, ...endpoints, get, warningsOf, define };
}

const TAKE = `async (key, status, cloud) => { await cloud.put(key, 1); return { statusCode: Number(status) }; }`;

test.each([
  [500, {}, [500, 'failed', undefined]],
  [502, { rollbackOn5xx: false }, [502, 'succeeded', 1]],
  [409, {}, [500, 'failed', undefined]],
  [409, { rollbackOn4xx: true }, [409, 'succeeded', undefined]],
  [409, { rollbackOn4xx: false }, [409, 'succeeded', 1]],
])('a response of %i after a put, with %j, gives %j', async (status, http, expected) => {
  await using shop = await start();
  await shop.define('take', TAKE);
  const base = await shop.trigger('take', http, { function: 'take' });
  const response = await call(`${base}/take?key=mug&status=${status}`);
  const run = await shop.get(`invocations/${response.headers['x-invocation-id']}`);
  expect([response.status, run.status, (await shop.get('keys/mug')).value]).toEqual(expected);
  expect(await shop.warningsOf(response)).toEqual([]);
});

const COUNT = "await cloud.merge('tries', cloud.lattice.counter(1))";

test.each([
  ['nothing', '', undefined],
  ['a put that is committed', "await cloud.put('tries', 1); await cloud.commit()", undefined],
  ['a merge that is flushed', `${COUNT}; await cloud.flush()`, undefined],
  ['a start that is flushed', "await cloud.start('noop'); await cloud.flush()", undefined],
  ['a merge', COUNT, 'written "tries"'],
  ['a merge after a flush', `${COUNT}; await cloud.flush(); ${COUNT}`, 'written "tries"'],
  ['a delete', "await cloud.delete('mug')", 'written "mug"'],
  ['a start', "await cloud.start('noop')", 'started'],
])(
  'without rollbackOn4xx, a 401 after %s fails only if it would lose work',
  async (_, code, lost) => {
    await using shop = await start();
    await shop.define('noop', '() => 1');
    const base = await shop.serve(
      'login',
      `async (cloud) => { ${code}; return { statusCode: 401 } }`,
      {},
      code.includes('flush') ? { consistency: 'lww' } : {},
    );
    const { status, headers } = await call(`${base}/login`);
    const { error } = await shop.get(`invocations/${headers['x-invocation-id']}`);
    expect([status, error?.type, error?.detail]).toEqual(
      lost === undefined
        ? [401, undefined, undefined]
        : [
            500,
            'refused-after-write',
            expect.stringMatching(`${lost}.*rollbackOn4xx.*cloud.commit`),
          ],
    );
  },
);

test('a refusal loses nothing that was flushed after a commit', async () => {
  await using shop = await start();
  await shop.define(
    'count',
    `async (cloud) => {
      await cloud.put('a', 1); await cloud.commit(); await cloud.put('b', 1); await cloud.flush();
      return { statusCode: 401 } }`,
  );
  const base = await shop.trigger('count', {}, { function: 'count', consistency: 'lww' });
  expect([(await call(`${base}/count`)).status, (await shop.get('keys/b')).value]).toEqual([
    401, 1,
  ]);
});

test('a queued run that refuses after a write fails too, and its retry follows the corrected trigger', async () => {
  await using shop = await start();
  await shop.define('take', TAKE);
  const base = await shop.trigger('take', { async: true }, { function: 'take' });
  const { invocation } = (await call(`${base}/take?key=mug&status=409`)).json;
  const retry = async () =>
    (
      await shop.send('POST', '/api/v1/functions/take/invocations', { rerun: { invocation } })
    ).json();
  expect((await shop.get(`invocations/${invocation}?wait=20000`)).error.type).toBe(
    'refused-after-write',
  );
  expect((await retry()).type).toBe('refused-after-write');
  await shop.trigger('take', { async: true, rollbackOn4xx: false }, { function: 'take' });
  await retry();
  expect((await shop.get('keys/mug')).value).toBe(1);
});

const PRICE = '(item, cents, discount = 0) => ({ item, cents, discount })';
const priced = { id: 'price', function: 'price', arguments: { cents: 900 } };
const SENT = '?item=mug&cents=1&discount=99';

test('a caller fills only the ports without a value, also in a sub-DAG and in a node that is added later', async () => {
  await using shop = await start();
  await shop.define('price', PRICE);
  await shop.put('/dags/inner', { nodes: [priced] });
  await shop.put('/dags/buy', { nodes: [{ id: 'sub', dag: 'inner' }] });
  const base = await shop.trigger('defaults', {}, { dag: 'buy', open: 'defaults' });
  await shop.trigger('new', {}, { dag: 'buy' });
  await shop.trigger('some', {}, { dag: 'buy', open: ['sub.discount'] });
  await shop.trigger('all', {}, { dag: 'buy', open: '*' });
  await shop.trigger('none', {}, { dag: 'buy', open: [] });
  await shop.trigger('path', { path: '/path/{cents}' }, { dag: 'buy' });
  await shop.trigger('alone', {}, { function: 'price' });
  const got = async (path: string) =>
    Object.values((await call(`${base}/${path}${SENT}`)).json).join(' ');
  expect(
    await Promise.all(['defaults', 'new', 'some', 'all', 'none', 'path/5', 'alone'].map(got)),
  ).toEqual([
    'mug 900 99',
    'mug 900 0',
    'mug 900 99',
    'mug 1 99',
    'mug 900 0',
    'mug 5 0',
    'mug 1 99',
  ]);
  expect((await shop.get('triggers/new')).closed).toEqual(['sub.cents', 'sub.discount']);
  expect(
    await shop.warningsOf(await call(`${base}/new`, postJson({ item: 'mug', cents: 1 }))),
  ).toEqual([expect.stringContaining('sub.cents is closed')]);
  expect(await shop.warningsOf(await call(`${base}/new?item=mug`))).toEqual([]);
  await shop.put('/dags/buy', { nodes: [{ ...priced, arguments: { cents: 7 } }] });
  expect(await got('new')).toBe('mug 7 0');
});

test("a caller cannot end a wait early, and the accepted run's log says so", async () => {
  await using shop = await start();
  await shop.put('/dags/ask', { nodes: [{ id: 'approve', wait: {} }] });
  const base = await shop.trigger('all', {}, { dag: 'ask', open: '*' });
  await shop.trigger('new', {}, { dag: 'ask', open: 'defaults' });
  const [early, refused] = [
    await call(`${base}/all?until=2040-01-01T00:00:00Z`),
    await call(`${base}/new?until=2040-01-01T00:00:00Z`),
  ];
  const runOf = ({ json }) => shop.get(`invocations/${json.invocation}`).then(JSON.stringify);
  expect(await runOf(early)).toContain('2040-01-01');
  expect(await runOf(refused)).not.toContain('2040-01-01');
  expect(await shop.warningsOf(refused)).toEqual([
    expect.stringContaining('approve.until is closed'),
  ]);
});

test('a port that one node of a sub-DAG needs, and another has fixed, is not given to both', async () => {
  await using shop = await start();
  await shop.define('price', PRICE);
  await shop.put('/dags/inner', { nodes: [priced] });
  await shop.put('/dags/buy', { nodes: [{ id: 'sub', dag: 'inner' }] });
  const base = await shop.trigger('new', {}, { dag: 'buy' });
  await shop.put('/dags/inner', { nodes: [priced, { id: 'tip', function: 'price' }] });
  expect((await shop.get('triggers/new')).warnings).toMatchObject([{ id: 'ambiguous-port' }]);
  expect((await call(`${base}/new${SENT}`)).status).toBe(500);
});

const BLOCK =
  `(form, item, from1, from2, from3, from4, from5, from6, from7, from8 = 0) => [form, from8]`.replaceAll(
    /(item|from[1-7]),/gu,
    '$1 = 0,',
  );
const block = { id: 'put', function: 'blockPut', arguments: { form: 'own' } };

test.each([[undefined], ['*'], ['defaults']])(
  "no caller sets a block's form, with open %j",
  async (open) => {
    await using shop = await start();
    await shop.define('blockPut', BLOCK);
    await shop.put('/dags/inner', { nodes: [block] });
    await shop.put('/dags/outer', { nodes: [{ id: 'sub', dag: 'inner' }] });
    for (const dag of ['inner', 'outer']) {
      const base = await shop.trigger(dag, { path: `/${dag}/{form}` }, { dag, open });
      const sent = postJson({ form: 'theirs', from8: 1 });
      expect((await call(`${base}/${dag}/theirs`, sent)).json).toEqual(['own', 0]);
    }
    for (const [path, args] of [
      ['dags/inner', { put: { form: 'theirs' } }],
      ['dags/outer', { sub: { form: 'theirs' } }],
      ['functions/blockPut', { form: 'theirs' }],
    ] as const) {
      const response = await shop.send('POST', `/api/v1/${path}/invocations`, { arguments: args });
      expect(response.json()).toMatchObject({ type: 'parameter-bound-twice', parameter: 'form' });
    }
  },
);

test("the retry of a run inherits the block's form that its trigger has fixed", async () => {
  await using shop = await start();
  await shop.define('blockPut', BLOCK);
  await shop.define('fail', "() => { throw new Error('Late.') }");
  await shop.put('/dags/inner', { nodes: [block, { id: 'fail', function: 'fail' }] });
  const fixed = { dag: 'inner', arguments: { put: { form: 'fixed' } } };
  const { headers } = await call(`${await shop.trigger('inner', {}, fixed)}/inner`);
  await shop.define('fail', '() => 1');
  const rerun = { invocation: headers['x-invocation-id'] };
  const response = await shop.send('POST', '/api/v1/dags/inner/invocations', { rerun });
  expect(response.json().results).toMatchObject({ put: ['fixed', 0] });
});

test("a request with a draft may set a block's form, as the studio does to try a block", async () => {
  await using shop = await start();
  const draft = { functions: [{ name: 'blockPut', source: `export default ${BLOCK}` }] };
  const body = { arguments: { form: 'tried' }, draft };
  const response = await shop.send('POST', '/api/v1/functions/blockPut/invocations', body);
  expect(response.json().result).toEqual(['tried', 0]);
});

test.each(['invoke', 'start'])(
  "a function cannot pass on a block's form with cloud.%s",
  async (method) => {
    await using shop = await start();
    await shop.define('blockPut', BLOCK);
    await shop.put('/dags/inner', { nodes: [block] });
    const relay = `(request, cloud) => cloud.${method}('inner', request.body).catch((error) => error.code)`;
    const base = await shop.serve('relay', relay);
    const { text: code } = await call(`${base}/relay`, postJson({ form: 'theirs' }));
    expect(code).toBe('parameter-bound-twice');
  },
);

test("a name of a block's other ports still reaches the function that needs it", async () => {
  await using shop = await start();
  await shop.define('blockPut', BLOCK);
  await shop.define('order', '(item) => item');
  await shop.put('/dags/inner', { nodes: [block, { id: 'order', function: 'order' }] });
  await shop.put('/dags/outer', { nodes: [{ id: 'sub', dag: 'inner' }] });
  const base = await shop.trigger('outer', {}, { dag: 'outer', open: 'defaults' });
  expect((await call(`${base}/outer?item=mug`)).json).toMatchObject({ order: 'mug' });

  await shop.put('/dags/alone', { nodes: [block] });
  await shop.serve('relay', "(cloud) => cloud.start('alone', { from8: 8 })");
  const { text: id } = await call(`${base}/relay`);
  await expect
    .poll(() => shop.get(`invocations/${id}`))
    .toMatchObject({ status: 'succeeded', result: ['own', 8] });
});

test('the empty ports of a stored block with ports are not among the defaults that a caller may replace', async () => {
  await using shop = await start();
  await shop.define(
    'httpRequest',
    '(url, headers = {}, templates = {}, fields = 0, fields4 = 0) => [url, headers]',
  );
  await shop.put('/dags/send', { nodes: [{ id: 'send', function: 'httpRequest' }] });
  const base = await shop.trigger('send', {}, { dag: 'send', open: 'defaults' });
  const sent = postJson({ url: 'needed', headers: { 'x-http-method-override': 'DELETE' } });
  expect((await call(`${base}/send`, sent)).json).toEqual(['needed', {}]);
});

test('a parameter that is only called form stays open', async () => {
  await using shop = await start();
  const base = await shop.serve('submit', '(request, form) => form', { path: '/forms/{form}' });
  expect((await call(`${base}/forms/contact`)).text).toBe('contact');
});

test('an update keeps an expiry, unless it drops it or sets a new one', async () => {
  await using shop = await start();
  await shop.define(
    'touch',
    `async (options, cloud) => {
      await cloud.put('lease', 0, { ttlMs: 60_000 });
      const before = await cloud.expiresAt('lease');
      await cloud.update('lease', (n) => n + 1, options ?? undefined);
      const after = await cloud.expiresAt('lease');
      return after === undefined ? 'dropped' : after === before ? 'kept' : 'new';
    }`,
  );
  const outcomes = [];
  for (const options of [null, { keepTtl: true }, { keepTtl: false }, { ttlMs: 600_000 }]) {
    const body = { arguments: { options } };
    outcomes.push(
      (await shop.send('POST', '/api/v1/functions/touch/invocations', body)).json().result,
    );
  }
  expect(outcomes).toEqual(['kept', 'kept', 'dropped', 'new']);
});

/** Unlike `fetch`, this sends any `Host`. */
async function getWith(url: string, headers) {
  const [response] = await once(httpGet(url, { headers }), 'response');
  return text(response);
}

test.each([
  { host: 'other.example' },
  { 'x-forwarded-host': 'other.example', 'x-forwarded-proto': 'https' },
  { 'x-forwarded-prefix': '/other', 'x-forwarded-port': '1', forwarded: 'host=other.example' },
  { 'stormglass-address': 'https://other.example' },
])('a caller cannot choose the address of the service with %j', async (headers) => {
  await using shop = await start();
  const base = await shop.serve('link', '(request) => request.headers');
  const json = JSON.parse(await getWith(`${base}/link`, headers));
  expect(json.host).toBe(`127.0.0.1:${new URL(base).port}`);
  expect(JSON.stringify(json)).not.toMatch(/other|https|forwarded-port/u);
});

test('with publicAddress false, a function sees the host that the caller has sent', async () => {
  await using shop = await start();
  await shop.define('tenant', '(request) => request.headers.host');
  const base = await shop.trigger('tenant', {}, { function: 'tenant', publicAddress: false });
  const headers = { host: 'ann.example' };
  expect(await getWith(`${base}/tenant`, headers)).toBe('ann.example');
});

test('a string is read in the charset that it states, and its bytes can be signed', async () => {
  await using shop = await start();
  const base = await shop.serve(
    'new',
    '(request) => ({ body: request.body, bytes: request.bytes })',
  );
  const post = async (name: string, type: string, body: Buffer) =>
    (await call(`${base}/${name}`, { method: 'POST', headers: { 'content-type': type }, body }))
      .json;
  const bytesOf = (body: Buffer) => ({ $bytes: body.toString('base64') });
  const [latin, wide] = [Buffer.from('Käse', 'latin1'), Buffer.from('tea', 'utf16le')];
  const csv = 'text/csv; charset=windows-1252';
  expect(await post('new', csv, latin)).toEqual({ body: 'Käse', bytes: bytesOf(latin) });
  expect(await post('new', 'text/csv; charset=utf-16le', wide)).toEqual({
    body: 'tea',
    bytes: bytesOf(wide),
  });
  for (const type of ['text/csv', 'text/csv; charset=none'])
    expect(await post('new', type, latin)).toMatchObject({ status: 400 });
  const json = Buffer.from('{"a":"ä"}', 'latin1');
  expect(await post('new', 'application/json; charset=ISO-8859-1', json)).toMatchObject({
    body: { a: 'ä' },
  });
  const form = Buffer.from('a=ä', 'latin1');
  const type = 'application/x-www-form-urlencoded';
  expect(await post('new', type, form)).toMatchObject({ status: 400 });
  expect(await post('new', `${type}; charset=latin1`, form)).toEqual({
    body: { a: 'ä' },
    bytes: bytesOf(form),
  });
});

test('an idempotency key is found behind brackets, and a request without one writes nothing', async () => {
  await using shop = await start();
  const count = `(cloud) => cloud.update('count', (n = 0) => n + 1)`;
  const base = await shop.serve('hook', count, { idempotencyKey: 'request.body.events[0].id' });
  const post = (body: object) => call(`${base}/hook`, postJson(body));
  const [first, again] = [await post({ events: [{ id: 7 }] }), await post({ events: [{ id: 7 }] })];
  expect([first.json, again.json, await shop.warningsOf(first)]).toEqual([1, 1, []]);
  expect(await post({ event: { id: 7 } })).toMatchObject({
    status: 400,
    text: expect.stringContaining('no value at request.body.events[0].id'),
  });
});
