// Each row of the edition's table that needs no Python: with the edition, without it, and mixed in one run.
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { call, endpointsOf, postJson } from '../../testkit/test-endpoints.ts';

const edition = 2027;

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

test.each([409, 500])(
  'a response of %i commits only without the edition, or if the endpoint says so',
  async (status) => {
    await using shop = await start();
    await shop.define(
      'take',
      `async (key, cloud) => { await cloud.put(key, 1); return { statusCode: ${status} }; }`,
      { edition },
    );
    const base = await shop.trigger('old', {}, { function: 'take' });
    await shop.trigger('new', {}, { function: 'take', edition });
    await shop.trigger(
      'meant',
      { rollbackOn4xx: false, rollbackOn5xx: false },
      { function: 'take', edition },
    );
    const values = [];
    for (const name of ['old', 'new', 'meant']) {
      expect((await call(`${base}/${name}?key=${name}`)).status).toBe(status);
      values.push((await shop.get(`keys/${name}`)).value);
    }
    expect(values).toEqual([1, undefined, 1]);
  },
);

const PRICE = '(item, cents, discount = 0) => ({ item, cents, discount })';
const priced = { id: 'price', function: 'price', arguments: { cents: 900 } };
const SENT = '?item=mug&cents=1&discount=99';

test('a caller fills only the ports without a value, also in a sub-DAG and in a node that is added later', async () => {
  await using shop = await start();
  await shop.define('price', PRICE);
  await shop.put('/dags/inner', { nodes: [priced] });
  await shop.put('/dags/buy', { nodes: [{ id: 'sub', dag: 'inner' }] });
  const base = await shop.trigger('old', {}, { dag: 'buy' });
  await shop.trigger('new', {}, { dag: 'buy', edition });
  await shop.trigger('some', {}, { dag: 'buy', edition, open: ['sub.discount'] });
  await shop.trigger('all', {}, { dag: 'buy', edition, open: '*' });
  await shop.trigger('none', {}, { dag: 'buy', open: [] });
  await shop.trigger('path', { path: '/path/{cents}' }, { dag: 'buy', edition });
  await shop.trigger('alone', {}, { function: 'price', edition });
  const got = async (path: string) =>
    Object.values((await call(`${base}/${path}${SENT}`)).json).join(' ');
  expect(
    await Promise.all(['old', 'new', 'some', 'all', 'none', 'path/5', 'alone'].map(got)),
  ).toEqual([
    'mug 1 99',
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
  const base = await shop.trigger('old', {}, { dag: 'ask' });
  await shop.trigger('new', {}, { dag: 'ask', edition });
  const [early, refused] = [
    await call(`${base}/old?until=2040-01-01T00:00:00Z`),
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
  await shop.put('/dags/inner', { nodes: [priced, { id: 'tip', function: 'price' }] });
  await shop.put('/dags/buy', { nodes: [{ id: 'sub', dag: 'inner' }] });
  const base = await shop.trigger('new', {}, { dag: 'buy', edition });
  expect((await shop.get('triggers/new')).warnings).toMatchObject([{ id: 'ambiguous-port' }]);
  expect((await call(`${base}/new${SENT}`)).status).toBe(500);
});

test("an update says what becomes of an expiry, by the edition of its own function and not of its caller's", async () => {
  await using shop = await start();
  const touch = `async (key, options, cloud) => {
    await cloud.put(key, 0, { ttlMs: 60_000 });
    return cloud.update(key, (n) => n + 1, options ?? undefined).catch((error) => error.message);
  }`;
  await shop.define('old', touch);
  await shop.define('new', touch, { edition });
  const all = `async (cloud) => [
    await cloud.invoke('old', { key: 'a', options: null }),
    await cloud.invoke('new', { key: 'b', options: null }),
    await cloud.invoke('new', { key: 'c', options: { keepTtl: true } }),
    await cloud.invoke('new', { key: 'd', options: { keepTtl: false } }),
    await cloud.update('e', () => 1),
  ]`;
  await shop.define('all', all, { edition });
  const { result } = (await shop.send('POST', '/api/v1/functions/all/invocations', {})).json();
  expect(result).toEqual([1, expect.stringMatching(/keepTtl.*ttlMs/u), 1, 1, 1]);
  const keys = await Promise.all(['a', 'b', 'c', 'd'].map((key) => shop.get(`keys/${key}`)));
  expect(keys.map(({ value, expiresAt }) => [value, expiresAt !== undefined])).toEqual([
    [1, false],
    [0, true],
    [1, true],
    [1, false],
  ]);
});

test('a function has the address that a proxy forwards', async () => {
  await using shop = await start();
  const base = await shop.serve(
    'old',
    'export const handler = (event) => event.requestContext.domainName',
  );
  await shop.trigger('new', {}, { function: 'old', edition });
  await shop.trigger('host', {}, { function: 'old', edition, publicAddress: false });
  const headers = { 'x-forwarded-host': 'hooks.example', 'x-forwarded-proto': 'https' };
  const got = async (name: string) => (await call(`${base}/${name}`, { headers })).text;
  const { host } = new URL(base);
  expect(await Promise.all(['old', 'new', 'host'].map(got))).toEqual([host, 'hooks.example', host]);
});

test('a string is read in the charset that it states, and its bytes can be signed', async () => {
  await using shop = await start();
  const base = await shop.serve(
    'old',
    '(request) => ({ body: request.body, bytes: request.bytes })',
  );
  await shop.trigger('new', {}, { function: 'old', edition });
  const post = async (name: string, type: string, body: Buffer) =>
    (await call(`${base}/${name}`, { method: 'POST', headers: { 'content-type': type }, body }))
      .json;
  const bytesOf = (body: Buffer) => ({ $bytes: body.toString('base64') });
  const [latin, wide] = [Buffer.from('Käse', 'latin1'), Buffer.from('tea', 'utf16le')];
  const csv = 'text/csv; charset=windows-1252';
  expect(await post('old', csv, latin)).toEqual({ body: bytesOf(latin) });
  expect(await post('new', csv, latin)).toEqual({ body: 'Käse', bytes: bytesOf(latin) });
  expect(await post('new', 'text/csv; charset=utf-16le', wide)).toEqual({
    body: 'tea',
    bytes: bytesOf(wide),
  });
  expect(await post('new', 'text/csv; charset=utf8mb4', Buffer.from('Käse'))).toEqual({
    body: 'Käse',
  });
  expect(await post('new', 'text/csv; charset=none', latin)).toMatchObject({ status: 400 });
  for (const json of [Buffer.from('{"a":"ä"}', 'latin1'), Buffer.from('{"a":"ä"}')])
    expect(await post('new', 'application/json; charset=ISO-8859-1', json)).toMatchObject({
      body: { a: 'ä' },
    });
  const form = Buffer.from('a=ä', 'latin1');
  expect(await post('new', 'application/x-www-form-urlencoded', form)).toEqual({
    body: { a: 'ä' },
    bytes: bytesOf(form),
  });
});

test('an idempotency key is found behind brackets, and a request without one is warned of', async () => {
  await using shop = await start();
  const count = `(cloud) => cloud.update('count', (n = 0) => n + 1)`;
  const base = await shop.serve('hook', count, { idempotencyKey: 'request.body.events[0].id' });
  const post = (body: object) => call(`${base}/hook`, postJson(body));
  const [first, again] = [await post({ events: [{ id: 7 }] }), await post({ events: [{ id: 7 }] })];
  expect([first.json, again.json, await shop.warningsOf(first)]).toEqual([1, 1, []]);
  expect(await shop.warningsOf(await post({ event: { id: 7 } }))).toEqual([
    expect.stringContaining('no value at request.body.events[0].id'),
  ]);
});

test('an unknown edition is refused', async () => {
  await using shop = await start();
  const source = 'export default () => 1';
  expect(
    (await shop.send('PUT', '/api/v1/functions/a', { source, edition: 2031 })).statusCode,
  ).toBe(400);
  await shop.define('a', '() => 1', { edition });
  expect(await shop.define('a', '() => 1', { edition: null })).not.toHaveProperty('edition');
});
