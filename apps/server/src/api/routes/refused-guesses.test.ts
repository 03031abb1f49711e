// Cases in which a run or a command could succeed with a wrong result, and is right or refused instead.
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { makeTestClass } from '../../testkit/test-class.ts';
import { call, endpointsOf, postJson } from '../../testkit/test-endpoints.ts';
import { openWatch } from '../../testkit/test-watch.ts';

async function start() {
  const server = await makeTestApp();
  const ask = async (method: 'GET' | 'PUT' | 'POST' | 'DELETE', path: string, body?: object) => {
    const answer = await server.send(method, `/api/v1/${path}`, body);
    return answer.body === '' ? {} : answer.json();
  };
  const define = (name: string, code: string, more = {}) =>
    ask('PUT', `functions/${name}`, { source: `export default ${code}`, ...more });
  return { ...server, ...endpointsOf(server.send), ask, define };
}

test('a run fails if the edges into a node disagree, and none states that one is enough', async () => {
  await using shop = await start();
  await shop.define('check', '(ok) => ({ ok })');
  await shop.define('pay', "() => 'paid'");
  const dagWith = (required?: boolean) => ({
    nodes: [
      { id: 'fraud', function: 'check' },
      { id: 'stock', function: 'check' },
      { id: 'pay', function: 'pay' },
    ],
    edges: ['fraud', 'stock'].map((from) => ({ from, to: 'pay', when: 'result.ok', required })),
  });
  expect((await shop.ask('PUT', 'dags/order', dagWith())).detail).toContain('[outvoted-edge]');
  const run = (fraud: boolean, stock: boolean, required?: boolean) =>
    shop.ask('POST', 'dags/order/invocations', {
      draft: { dag: dagWith(required) },
      arguments: { fraud: { ok: fraud }, stock: { ok: stock } },
    });
  expect(await run(false, true)).toMatchObject({
    type: 'invalid-condition',
    detail: expect.stringContaining('The edges into pay disagree'),
  });
  expect(await run(true, true)).toMatchObject({ result: 'paid' });
  expect(await run(false, false)).not.toHaveProperty('result');
  expect(await run(false, true, false)).toMatchObject({ result: 'paid' });
});

test('the API reads a resume by the same rule as a link, and silence fails a wait in a sub-DAG', async () => {
  await using shop = await start();
  await shop.define('pay', "() => 'paid'");
  await shop.ask('PUT', 'dags/ask', { nodes: [{ id: 'wait', wait: {} }] });
  await shop.ask('PUT', 'dags/order', {
    nodes: [
      { id: 'ask', dag: 'ask' },
      { id: 'pay', function: 'pay' },
    ],
    edges: [{ from: 'ask', to: 'pay', when: '!result.rejected' }],
  });
  // In a dry run a wait times out immediately.
  expect(await shop.ask('POST', 'dags/order/invocations?dryRun=true', {})).toMatchObject({
    type: 'timeout',
    node: 'ask/wait',
  });
  const path = `invocations/${(await shop.ask('POST', 'dags/order/invocations', {})).invocation}`;
  const resume = (rejected: string) =>
    shop.ask('POST', `${path}/resume`, { node: 'ask/wait', value: { rejected } });
  expect((await resume('perhaps')).detail).toContain('The wait is still open.');
  await resume('false');
  expect(await shop.ask('GET', `${path}?wait=30000`)).toMatchObject({ result: 'paid' });
});

test("an endpoint converts values to TypeScript's numbers and booleans, or refuses them", async () => {
  await using shop = await start();
  const code =
    '(cents: number, gift?: boolean | null, ids: Array<number> = [], note: string | number = 0) => [100 + cents, gift, ids, note]';
  await shop.define('price', code, { language: 'typescript' });
  const url = `${await shop.trigger('price', {}, { function: 'price' })}/price`;
  expect((await call(`${url}?cents=5&gift=false&ids=7&note=1`)).json).toEqual([
    105,
    false,
    [7],
    '1',
  ]);
  expect((await call(`${url}?cents=0.5&gift=`)).json).toEqual([100.5, null, [], 0]);
  for (const query of [
    'cents=5+EUR',
    'cents=',
    'cents=1&cents=2',
    'cents=1&gift=maybe',
    'cents=1&ids=1&ids=x',
  ])
    expect((await call(`${url}?${query}`)).status, query).toBe(400);
  expect(await call(url, postJson({ cents: [5] }))).toMatchObject({
    status: 400,
    json: { detail: 'The parameter cents takes number, not [5].' },
  });
});

test('TypeScript also converts by a default value, an alias and a union of literals', async () => {
  await using shop = await start();
  const code = `(cents: Cents, size: 1 | -2, count = 1, gift = true) => [cents, size, count, gift];
    type Cents = Whole | null
    export type Whole = number;`;
  await shop.define('price', code, { language: 'typescript' });
  const url = `${await shop.trigger('price', {}, { function: 'price' })}/price`;
  expect((await call(`${url}?cents=5&size=1&count=2&gift=false`)).json).toEqual([5, 1, 2, false]);
  await shop.define('price', '(count = 1) => [count]');
  expect((await call(`${url}?count=2`)).json).toEqual(['2']);
});

test('a prune is refused for names that another folder of the same project name has deployed', async () => {
  await using shop = await start();
  const deploy = (folder: string, name: string, more = {}) =>
    shop.ask('POST', 'bundles', {
      stormglass: 2,
      deploy: true,
      onConflict: 'replace',
      project: 'api',
      prune: true,
      folder,
      dags: [{ name, nodes: [{ id: 'n', wait: {} }] }],
      ...more,
    });
  await deploy('a', 'old');
  expect(await deploy('a', 'orders')).toMatchObject({ deleted: ['dags/old'] });
  expect(await deploy('b', 'posts')).toMatchObject({ type: 'names-taken', names: ['dags/orders'] });
  expect(await deploy('b', 'posts', { takeOver: true })).toMatchObject({
    deleted: ['dags/orders'],
  });
});

test('a folder replaces what another folder of the same project name has deployed only with takeOver', async () => {
  await using shop = await start();
  const deploy = (folder: string, content: number, more = {}) =>
    shop.ask('POST', 'bundles', {
      stormglass: 2,
      deploy: true,
      onConflict: 'replace',
      project: 'api',
      folder,
      dags: [
        { name: 'list', nodes: [{ id: `n${content}`, wait: {} }] },
        { name: `of-${folder}`, nodes: [{ id: 'n', wait: {} }] },
      ],
      ...more,
    });
  const replaced = { updated: ['dags/list'] };
  const refused = { type: 'names-taken', names: ['dags/list'] };
  await deploy('a', 1);
  expect(await deploy('b', 2)).toMatchObject(refused);
  // Deploying equal content gives no claim to a name.
  expect(await deploy('b', 1)).toMatchObject({ created: ['dags/of-b'] });
  expect(await deploy('b', 2)).toMatchObject(refused);
  expect(await shop.ask('GET', 'dags/list')).toMatchObject({ version: 1 });
  expect(await deploy('a', 3)).toMatchObject(replaced);
  expect(await deploy('b', 4, { takeOver: true })).toMatchObject(replaced);
  expect(await deploy('b', 5)).toMatchObject(replaced);
  expect(await deploy('a', 3)).toMatchObject(refused);
  const rollBack = (folder: string) =>
    shop.ask('POST', `bundles/rollback?project=api&folder=${folder}`, {});
  expect(await rollBack('a')).toMatchObject({ type: 'names-taken' });
  expect(await rollBack('b')).toMatchObject(replaced);
  // The remedy for one service in several folders.
  const named = { project: 'shop-api', folder: undefined };
  expect(await deploy('a', 6, { ...named, takeOver: true })).toMatchObject(replaced);
  expect(await deploy('b', 7, named)).toMatchObject(replaced);
});

test('a name stays with its folder until another takes it over, however many deploys follow', async () => {
  await using shop = await start();
  const deploy = (folder: string | undefined, name: string, content: number, more = {}) =>
    shop.ask('POST', 'bundles', {
      ...{ stormglass: 2, deploy: true, onConflict: 'replace', project: 'api', folder },
      dags: [{ name, nodes: [{ id: `n${content}`, wait: {} }] }],
      ...more,
    });
  const replaced = { updated: ['dags/list'] };
  const refused = { type: 'names-taken', names: ['dags/list'] };
  const rollBack = (folder: string) =>
    shop.ask('POST', `bundles/rollback?project=api&folder=${folder}`, {});
  await deploy('a', 'list', 1);
  for (let content = 0; content <= 20; content += 1) await deploy('b', 'other', content);
  expect.soft(await deploy('b', 'list', 2)).toMatchObject(refused);
  // A folder that was renamed, or checked out under another name, sends an empty `folder`.
  expect.soft(await deploy('', 'list', 3)).toMatchObject(refused);
  await deploy('', 'renamed', 1);
  expect.soft(await deploy('a', 'renamed', 2)).toMatchObject({ type: 'names-taken' });
  expect.soft(await rollBack('a')).toMatchObject({ type: 'names-taken' });

  expect(await deploy('b', 'list', 4, { takeOver: true })).toMatchObject(replaced);
  expect.soft(await rollBack('')).toMatchObject(refused);
  await rollBack('b');
  expect.soft(await deploy('b', 'list', 5)).toMatchObject(refused);
  expect(await deploy('a', 'list', 6)).toMatchObject(replaced);

  expect(await deploy('b', 'list', 6, { takeOver: true })).toMatchObject({ updated: [] });
  expect.soft(await rollBack('a')).toMatchObject(refused);
  expect(await deploy('b', 'list', 7)).toMatchObject(replaced);

  // A client that does not tell its folder leaves the name with the folder that has it.
  expect.soft(await deploy(undefined, 'list', 8)).toMatchObject(replaced);
  expect.soft(await deploy('a', 'list', 9)).toMatchObject(refused);
  expect(await deploy('b', 'list', 10)).toMatchObject(replaced);
});

test.each([
  [undefined, undefined],
  [true, 500],
])(
  'with runKeyTriggers: %s, an imported order adds %s to the revenue',
  async (runKeyTriggers, revenue) => {
    await using shop = await start();
    await shop.define(
      'book',
      "(change, cloud) => cloud.merge('revenue', cloud.lattice.counter(change.value))",
    );
    await shop.ask('PUT', 'triggers/book', { function: 'book', key: { prefix: 'order:' } });
    const data = [{ key: 'order:1', value: 500 }];
    await shop.ask('POST', 'bundles', { stormglass: 2, data, runKeyTriggers });
    await shop.settled();
    expect((await shop.ask('GET', 'keys/order:1')).value).toBe(500);
    expect((await shop.ask('GET', 'keys/revenue')).value).toBe(revenue);
  },
);

test('a watch ends when a key changes that its function has only read, or when any read key is deleted', async () => {
  await using shop = await start();
  const base = await shop.serve(
    'room',
    `async (cloud) => {
      await cloud.get(['members', 'room', 'seen']);
      await cloud.put('seen', 1);
      await cloud.watch('room');
    }`,
    { stream: true },
  );
  const put = (key: string, value: unknown) => shop.ask('PUT', `keys/${key}`, { value });
  const open = async () => {
    await Promise.all([put('members', ['ann']), put('room', 'first')]);
    const watch = await openWatch(`${base}/room`);
    expect(await watch.next()).toEqual({ key: 'room', value: 'first' });
    await put('seen', 2);
    await put('room', 'second');
    expect(await watch.next()).toEqual({ key: 'room', value: 'second' });
    return watch;
  };
  const member = await open();
  await put('members', []);
  expect(await member.next()).toBeUndefined();
  const visitor = await open();
  await shop.ask('DELETE', 'keys/room');
  expect([await visitor.next(), await visitor.next()]).toEqual([{ key: 'room' }, undefined]);
});

test.each([
  ["cloud.list('member:')", 'DELETE'],
  ["cloud.query({ prefix: 'member:' })", 'DELETE'],
  ["cloud.list('member:').then((keys) => cloud.get(keys))", 'PUT'],
] as const)('a watch that rests on %s ends at a %s of the key', async (check, method) => {
  await using shop = await start();
  const code = `async (cloud) => { await ${check}; await cloud.watch('room') }`;
  const base = await shop.serve('room', code, { stream: true });
  await shop.ask('PUT', 'keys/member:ann', { value: 1 });
  const watch = await openWatch(`${base}/room`);
  expect(await watch.next()).toEqual({ key: 'room' });
  await shop.ask('PUT', 'keys/room', { value: 1 });
  expect(await watch.next()).toEqual({ key: 'room', value: 1 });
  await shop.ask(method, 'keys/member:ann', method === 'PUT' ? { value: 2 } : undefined);
  await shop.settled();
  await shop.ask('PUT', 'keys/room', { value: 2 });
  expect(await watch.next()).toBeUndefined();
});

test('without a jail only main runs code, until the owner allows more', async () => {
  await using room = await makeTestClass(undefined, undefined, { doGuestsNeedJail: true });
  const [guest, presenter] = [await room.join('edit', 'Ann'), await room.join('present', 'Ben')];
  const run = async ({ send }: typeof room.owner, space: string) => {
    await send('PUT', `/spaces/${space}/functions/f`, { source: 'export default () => 1' });
    return (await send('POST', `/spaces/${space}/functions/f/invocations`, {})).statusCode;
  };
  expect([await run(room.owner, 'main'), await run(guest, guest.space)]).toEqual([200, 400]);
  expect(await room.owner.json('GET', '/class')).toMatchObject({ isGuestCodeRefused: true });
  const consent = { role: 'follow', allowsUnjailedCode: true };
  expect((await presenter.send('POST', '/invitations', consent)).statusCode).toBe(403);
  await room.owner.send('POST', '/invitations', consent);
  expect(await run(guest, guest.space)).toBe(200);
});
