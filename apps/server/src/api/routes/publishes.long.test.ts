// The publishes of a DAG, and restoring one.
import { expect, test } from 'vitest';
import { makeTestApp, type TestApp } from '../../testkit/test-app.ts';

const giving = (name: string, value: number) => ({ name, source: `export default () => ${value}` });
const calling = (name: string, id = 'n', callee = 'price') => ({
  name,
  nodes: [{ id, function: callee }],
});
const at = (path: string, dag = 'orders') => ({
  name: 'order',
  dag,
  http: { method: 'POST', path },
});

async function startWithOrders(app: TestApp, space = '') {
  const json = async (...[method, path, body]: Parameters<TestApp['send']>) => {
    const response = await app.send(method, `/api/v1/${space}${path}`, body);
    return response.statusCode === 204 ? undefined : response.json();
  };
  const publish = (bundle: object) =>
    json('POST', 'bundles', {
      stormglass: 2,
      onConflict: 'replace',
      enableTriggers: true,
      ...bundle,
    });
  const listed = async (query = '') =>
    (await json('GET', `dags/orders/publishes${query}`)).versions.map(
      ({ id, functions, triggers }) => [id, ...functions, ...triggers].join(' '),
    );
  await publish({
    functions: [giving('price', 1)],
    dags: [calling('orders')],
    triggers: [at('/old')],
  });
  const restore = (id: string, body = {}) =>
    json('POST', `dags/orders/publishes/${id}/restore`, body);
  return { json, publish, listed, restore };
}

test('each change of the drawing, a function or a trigger is listed, and a restore takes all of them back', async () => {
  await using app = await makeTestApp();
  const { json, publish, listed, restore } = await startWithOrders(app);
  const first = await json('GET', 'bundle');
  await publish({
    functions: [giving('price', 2)],
    dags: [calling('orders', 'm')],
    triggers: [at('/new')],
  });
  await json('PUT', 'functions/price', giving('price', 3));
  await json('PUT', 'functions/price', giving('price', 3));
  await json('PUT', 'triggers/daily', { dag: 'orders', schedule: { cron: '0 7 * * *' } });
  await publish({ functions: [giving('price', 4)], deleteTriggers: ['order'] });
  await json('PUT', 'functions/other', giving('other', 1));
  expect(await listed()).toEqual([
    '2.3 price order',
    '2.2 daily',
    '2.1 price',
    '2 price order',
    '1 order',
  ]);
  expect([await listed('?limit=1'), await listed('?cursor=2')]).toEqual([
    (await listed()).slice(0, 4),
    ['1 order'],
  ]);
  expect(await json('GET', 'dags/orders/publishes/2.1')).toMatchObject({
    dag: { nodes: [{ id: 'm' }] },
    functions: [giving('price', 3)],
    triggers: [at('/new')],
  });

  expect(await restore('1', { newest: '2.2' })).toMatchObject({ status: 412 });
  expect(await restore('1.1')).toMatchObject({ type: 'version-not-found' });
  expect(await restore('1', { newest: '2.3' })).toMatchObject({
    updated: ['functions/price', 'dags/orders'],
    created: ['triggers/order'],
    deleted: ['triggers/daily'],
  });
  await json('DELETE', 'functions/other');
  expect(await json('GET', 'bundle')).toEqual(first);
  expect((await listed())[0]).toBe('3 price daily order');
});

test('a restore leaves a trigger that another DAG has taken, and brings back a deleted function', async () => {
  await using app = await makeTestApp();
  const { json, publish, restore } = await startWithOrders(app);
  await publish({
    functions: [giving('next', 2)],
    dags: [calling('orders', 'n', 'next'), calling('other', 'n', 'next')],
    triggers: [at('/other', 'other')],
  });
  await json('DELETE', 'functions/price');
  expect(await restore('1')).toMatchObject({ created: ['functions/price', 'triggers/order-2'] });
  expect((await json('GET', 'triggers')).triggers).toMatchObject([
    at('/other', 'other'),
    { ...at('/old'), name: 'order-2' },
  ]);
});

test('pausing a trigger is no publish, and a restore leaves it paused', async () => {
  await using app = await makeTestApp();
  const { json, publish, listed, restore } = await startWithOrders(app);
  await publish({ triggers: [at('/new')] });
  await json('PUT', 'triggers/order', { ...at('/new'), enabled: false });
  expect(await listed()).toEqual(['1.1 order', '1 order']);
  await restore('1');
  expect(await json('GET', 'triggers/order')).toMatchObject({ ...at('/old'), enabled: false });
});

test('a publish whose code is no longer kept is not restored with other code', async () => {
  await using app = await makeTestApp();
  await app.send('PUT', '/api/v1/spaces/small', {});
  const { json, restore } = await startWithOrders(app, 'spaces/small/');
  const padding = `//${'x'.repeat(60_000)}`;
  for (let value = 2; value < 45; value += 1)
    await json('PUT', 'functions/price', { source: `export default () => ${value} ${padding}` });
  expect((await json('GET', 'dags/orders/publishes/1')).functions).toEqual([]);
  expect(await restore('1')).toMatchObject({ type: 'version-not-found', function: 'price' });
});

test('a bundle changes nothing if one of its triggers is not as it expects', async () => {
  await using app = await makeTestApp();
  const { json, publish } = await startWithOrders(app);
  const before = await json('GET', 'bundle');
  const bundle = {
    functions: [giving('price', 2)],
    deleteTriggers: ['order'],
    ifMatch: { 'triggers/order': null },
  };
  expect(await publish(bundle)).toMatchObject({ status: 412, trigger: 'order' });
  expect(await json('GET', 'bundle')).toEqual(before);
});
