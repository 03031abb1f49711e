import { allLevels } from '@stormglass/core';
import { describe, expect, it } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

const ORDERS = { prefix: 'order:', fields: ['customer', 'at'] };
const ANN = { index: 'orders', where: { customer: 'ann' } };

async function makeShop() {
  const app = await makeTestApp();
  const send = (method: Parameters<typeof app.send>[0], path: string, body?: unknown) =>
    app.send(method, `/api/v1${path}`, body);
  const put = (key: string, value: unknown, ttlMs?: number) =>
    send('PUT', `/keys/${key}`, { value, ttlMs });
  const declare = async (name: string, body: object) => {
    const answer = await send('PUT', `/indexes/${name}`, body);
    await expect
      .poll(async () => (await send('GET', `/indexes/${name}`)).json().status)
      .toBe('ready');
    return answer;
  };
  let functions = 0;
  const define = async (code: string) => {
    const name = `f${(functions += 1)}`;
    await send('PUT', `/functions/${name}`, {
      source: `export default async (cloud, x) => { ${code} }`,
    });
    return async (consistency = 'lww', x: unknown = 0) =>
      (
        await send('POST', `/functions/${name}/invocations`, { consistency, arguments: { x } })
      ).json();
  };
  const keysOf = async (query: object): Promise<string[]> =>
    (await send('POST', '/query', query)).json().rows.map(({ key }: { key: string }) => key);
  for (let at = 1; at <= 6; at += 1)
    await put(`order:${at}`, { customer: at % 2 ? 'ann' : 'ben', at });
  return { ...app, send, put, declare, define, keysOf };
}

describe('indexes', () => {
  it('[QRY1] belong to their space, which may have four, and go with it', async () => {
    await using shop = await makeShop();
    const { send } = shop;
    const inTeam = (method: Parameters<typeof send>[0], path: string, body?: unknown) =>
      send(method, `/spaces/team${path}`, body);
    await inTeam('PUT', '', {});
    await inTeam('PUT', '/keys/order:9', { value: { customer: 'ann', at: 9 } });
    const indexes = ['orders', 'b', 'c', 'd'].map((name) => ({ name, ...ORDERS }));
    await inTeam('POST', '/bundles', { stormglass: 1, indexes });
    expect((await inTeam('POST', '/count', ANN)).json()).toEqual({ count: 1 });
    expect((await inTeam('PUT', '/indexes/e', ORDERS)).json().limit).toBe('indexes');
    expect((await send('POST', '/count', ANN)).json().type).toBe('index-not-found');

    await inTeam('DELETE', '');
    await inTeam('PUT', '', {});
    expect((await inTeam('GET', '/indexes')).json()).toEqual({ indexes: [] });
    await inTeam('POST', '/bundles', { stormglass: 1, indexes });
    expect((await inTeam('POST', '/count', ANN)).json()).toEqual({ count: 0 });
  });

  it('[QRY5] of a bundle are ready when it is answered, and a refused bundle leaves none', async () => {
    await using shop = await makeShop();
    const { send, keysOf } = shop;
    const indexes = [{ name: 'orders', ...ORDERS }];
    const take = async (body: object, query = '') =>
      (await send('POST', `/bundles${query}`, { stormglass: 1, indexes, ...body })).json();
    expect((await take({ functions: [{ name: 'f', source: '(' }] })).type).toBe('syntax-error');
    expect((await take({}, '?dryRun=true')).created).toEqual(['indexes/orders']);
    expect((await send('GET', '/bundle')).json()).not.toHaveProperty('indexes');

    const data = [{ key: 'order:0', value: { customer: 'ann', at: 0 } }];
    expect((await take({ data })).created).toEqual(['indexes/orders']);
    expect(await keysOf({ ...ANN, limit: 2 })).toEqual(['order:0', 'order:1']);
    expect((await take({})).unchanged).toEqual(['indexes/orders']);

    const other = { indexes: [{ name: 'orders', prefix: '', fields: ['at'] }] };
    expect((await take({ ...other, onConflict: 'replace' })).type).toBe('name-taken');
    expect((await take({ ...other, onConflict: 'keep' })).kept).toEqual(['indexes/orders']);
    await take({ indexes: [], deploy: true, prune: true, onConflict: 'replace' });
    expect((await send('GET', '/bundle')).json().indexes).toEqual(indexes);
  });

  it('[QRY1] are built over the keys that exist, follow later writes, and never change', async () => {
    await using shop = await makeShop();
    const { send, put, keysOf } = shop;
    expect((await shop.declare('orders', ORDERS)).statusCode).toBe(201);
    expect(await keysOf({ ...ANN, order: 'desc' })).toEqual(['order:5', 'order:3', 'order:1']);
    await put('order:2', { customer: 'ann', at: 9 });
    await put('order:7', 'no object');
    await send('DELETE', '/keys/order:3');
    expect(await keysOf(ANN)).toEqual(['order:1', 'order:5', 'order:2']);
    expect(await keysOf({ index: 'orders', where: { customer: null } })).toEqual(['order:7']);
    expect((await send('POST', '/count', { index: 'orders' })).json()).toEqual({ count: 6 });

    const detail = { name: 'orders', ...ORDERS, status: 'ready' };
    const again = await send('PUT', '/indexes/orders', detail);
    expect([again.statusCode, again.json()]).toEqual([200, detail]);
    const other = await send('PUT', '/indexes/orders', { ...ORDERS, fields: ['at'] });
    expect([other.statusCode, other.json().type]).toEqual([409, 'name-taken']);
    expect((await send('GET', '/indexes')).json()).toEqual({ indexes: [detail] });

    expect((await send('DELETE', '/indexes/orders')).statusCode).toBe(204);
    expect((await send('POST', '/query', ANN)).json().type).toBe('index-not-found');
    await expect.poll(() => shop.cluster.nodeStore.count('!index/')).toBe(0);
  });

  it('[QRY2] leave out a key that has expired, and tell when a row will', async () => {
    await using shop = await makeShop();
    await shop.declare('orders', ORDERS);
    await shop.put('order:1', { customer: 'ann', at: 1 }, 1);
    await shop.put('order:3', { customer: 'ann', at: 3 }, 3_600_000);
    await expect.poll(async () => (await shop.send('POST', '/count', ANN)).json().count).toBe(2);
    const { expiresAt } = (await shop.send('GET', '/keys/order:3')).json();
    expect((await shop.send('POST', '/query', ANN)).json().rows).toEqual([
      { key: 'order:3', value: { customer: 'ann', at: 3 }, expiresAt },
      { key: 'order:5', value: { customer: 'ann', at: 5 } },
    ]);
  });
});

it('a value that is read and written back keeps its expiry', async () => {
  await using shop = await makeShop();
  const read = async () => (await shop.send('GET', '/keys/code')).json();
  await shop.put('code', 1, 3_600_000);
  const before = await read();
  await shop.send('PUT', '/keys/code', { ...before, value: 2 });
  expect(await read()).toMatchObject({ value: 2, expiresAt: before.expiresAt });
  await shop.send('PUT', '/keys/code', { ...before, ttlMs: 7_200_000 });
  expect(Date.parse((await read()).expiresAt)).toBeGreaterThan(Date.parse(before.expiresAt));
  expect((await shop.put('code', 1, Date.now() + 1_000)).statusCode).toBe(400);
});

it.each(['lww', 'serializable'])(
  'a function at %s gets all keys and rows if it states no limit',
  async (consistency) => {
    await using shop = await makeShop();
    const data = Array.from({ length: 1_500 }, (_, at) => ({ key: `n:${at}`, value: 2 }));
    await shop.send('POST', '/bundles', { stormglass: 2, data });
    const source = `export default async (cloud) => {
      await cloud.put('n:own', 1);
      const { rows, cursor = null } = await cloud.query({ prefix: 'n:' });
      return [(await cloud.list('n:')).length, rows.reduce((sum, { value }) => sum + value, 0), cursor];
    }`;
    await shop.send('PUT', '/functions/sum', { source });
    const run = await shop.send('POST', '/functions/sum/invocations', { consistency });
    expect(run.json().result).toEqual([1_501, 3_001, null]);
  },
);

describe('a mistake in a query', () => {
  it('[QRY3] is an error that names it, over HTTP and in a function', async () => {
    await using shop = await makeShop();
    await shop.declare('orders', ORDERS);
    const { cursor } = (await shop.send('POST', '/query', { ...ANN, limit: 1 })).json();
    const ask = await shop.define(
      'try { return await cloud.query(x) } catch (e) { return [e instanceof TypeError, e.message] }',
    );
    for (const [query, words] of [
      [{}, 'index or a prefix'],
      [{ ...ANN, prefix: 'order:' }, 'not both'],
      [{ ...ANN, filter: {} }, 'filter'],
      [{ ...ANN, order: 'newest' }, 'order'],
      [{ ...ANN, limit: 1_001 }, 'limit'],
      [{ index: 'orders', where: { at: 1 } }, 'skips customer'],
      [{ index: 'orders', where: { costumer: 'ann' } }, 'costumer'],
      [{ index: 'orders', where: { customer: { gt: 'a' }, at: 1 } }, 'range for customer'],
      [{ index: 'orders', where: { customer: { eq: 'ann' } } }, 'eq'],
      [{ index: 'orders', where: { customer: {} } }, 'empty range'],
      [{ index: 'orders', where: { customer: ['ann'] } }, 'customer'],
      [{ index: 'orders', where: { customer: { gt: 1, lt: 'z' } } }, 'a number and a string'],
      [{ index: 'orders', where: { customer: 'a'.repeat(200) } }, 'too long'],
      [{ prefix: 'order:', where: { customer: 'ann' } }, 'only the field $key'],
      [{ index: 'orders', where: { customer: 'ben' }, cursor }, 'cursor'],
      [{ ...ANN, order: 'desc', cursor }, 'cursor'],
      [{ ...ANN, cursor: '' }, 'cursor'],
    ] as const) {
      const answer = await shop.send('POST', '/query', query);
      expect([answer.statusCode, answer.body]).toEqual([400, expect.stringContaining(words)]);
      expect((await ask('lww', query)).result).toEqual([true, expect.stringContaining(words)]);
    }
    const unset = await shop.define(
      "return cloud.count({ index: 'orders', where: { customer: x.name } })",
    );
    expect((await unset()).detail).toContain('where.customer is undefined');
    const missing = await shop.define(
      "return cloud.query({ index: 'order' }).catch((e) => e.code)",
    );
    expect((await missing()).result).toBe('index-not-found');
  });
});

describe('a function', () => {
  it.each(allLevels)(
    '[QRY4] finds its own writes at %s, and the newest values of other keys',
    async (level) => {
      await using shop = await makeShop();
      await shop.declare('orders', ORDERS);
      await shop.declare('top', { prefix: 'score:', fields: ['$value'] });
      await (
        await shop.define(
          "await cloud.get('order:4'); await cloud.merge('score:a', cloud.lattice.counter(5))",
        )
      )(level);
      await shop.put('order:4', { customer: 'ann', at: 4 });
      const run = await shop.define(`
      const ann = ${JSON.stringify(ANN)};
      cloud.put('order:0', { customer: 'ann', at: 8 });
      cloud.put('order:1', { customer: 'ben', at: 1 });
      cloud.delete('order:3');
      cloud.merge('score:a', cloud.lattice.counter(2));
      cloud.merge('score:b', cloud.lattice.counter(6));
      const first = await cloud.query({ ...ann, limit: 2 });
      const second = await cloud.query({ ...ann, limit: 2, cursor: first.cursor });
      const top = await cloud.query({ index: 'top', order: 'desc' });
      const above = await cloud.count({ index: 'top', where: { $value: { gt: 6 } } });
      return [first.rows.map((row) => row.key), second, await cloud.count(ann), top.rows,
        above, await cloud.list('order:', { limit: 4 })];`);
      expect((await run(level)).result).toEqual([
        ['order:4', 'order:5'],
        { rows: [{ key: 'order:0', value: { customer: 'ann', at: 8 } }] },
        3,
        [
          { key: 'score:a', value: 7 },
          { key: 'score:b', value: 6 },
        ],
        1,
        ['order:0', 'order:1', 'order:2', 'order:4'],
      ]);
    },
  );

  it.each([
    ['count', "cloud.count({ index: 'days', where: { day: 'mon' } })"],
    [
      'query',
      "cloud.query({ index: 'days', where: { day: 'mon' } }).then(({ rows }) => rows.length)",
    ],
    ['list', "cloud.list('booking:').then((keys) => keys.length)"],
  ])(
    '[QRY6] keeps a limit by %s at serializable, among 30 that run concurrently',
    async (_method, counted) => {
      await using shop = await makeShop();
      await shop.declare('days', { prefix: 'booking:', fields: ['day'] });
      const book = await shop.define(`
      if ((await ${counted}) >= 3) return 'full';
      await cloud.sleep(1);
      await cloud.put('booking:' + Math.random(), { day: 'mon' });
      return 'booked';`);
      const answers = await Promise.all(Array.from({ length: 30 }, () => book('serializable')));
      expect(
        answers
          .map(({ result, type }) => result ?? type)
          .toSorted((a, b) => String(a).localeCompare(String(b))),
      ).toEqual([
        ...Array.from({ length: 3 }, () => 'booked'),
        ...Array.from({ length: 27 }, () => 'full'),
      ]);
      expect(await shop.keysOf({ prefix: 'booking:' })).toHaveLength(3);
    },
  );
});
