// Triggers on failures, judged by the messages that reach a service.
import { expect, test } from 'vitest';
import { startShop } from '../../testkit/test-shop.ts';

async function start(failure: object = {}) {
  const shop = await startShop();
  await shop.define('refund', 'async (why) => { throw new Error(why) }');
  await shop.define('page', 'async (failure) => { await post(JSON.stringify(failure)) }');
  await shop.put('dags/order', { nodes: [{ id: 'refund', function: 'refund' }], edges: [] });
  await shop.put('triggers/page', { function: 'page', failure });
  return {
    ...shop,
    fail: (why = 'down') => shop.accept('dags/order', { refund: { why } }),
    notifications: () => shop.sent().map((text) => JSON.parse(text)),
  };
}

test('a group is reported immediately, then once a minute with its count, also across a restart', async () => {
  const { fail, notifications, find, send, advance, restart } = await start({ dag: 'order' });
  const first = await fail('order 1 is down');
  const { group } = await find(first);
  const error = { type: 'function-failed', message: 'order 1 is down', node: 'refund' };
  expect(notifications()).toMatchObject([
    { invocation: first, error, group, count: 1, url: `/d/order/r/${first}` },
  ]);
  await fail('order 2 is down');
  await restart();
  const call = await send('POST', 'dags/order/invocations', {
    arguments: { refund: { why: 'order 3 is down' } },
  });
  expect(notifications()).toHaveLength(1);
  await advance(60_000);
  expect(notifications().slice(1)).toMatchObject([
    { invocation: call.invocation, group, count: 2 },
  ]);
  await advance(180_000);
  expect(notifications()).toHaveLength(2);
  const retry = await send('POST', 'dags/order/invocations', { rerun: { invocation: first } });
  expect(notifications().slice(2)).toMatchObject([{ invocation: retry.invocation, count: 1 }]);
});

test('a trigger has ten runs a minute, and leaves no group out', async () => {
  const { fail, notifications, advance } = await start();
  for (const letter of 'abcdefghijkl') await fail(letter);
  expect(notifications()).toHaveLength(10);
  await advance(60_000);
  expect(
    notifications()
      .map(({ error }) => String(error.message))
      .toSorted()
      .join(''),
  ).toBe('abcdefghijkl');
});

test('a group has one run at a time', async () => {
  const { put, send, fail, resume, notifications, advance } = await start();
  const nodes = [
    { id: 'page', function: 'page' },
    { id: 'seen', wait: {} },
  ];
  await put('dags/ask', { nodes, edges: [{ from: 'page', to: 'seen' }] });
  await put('triggers/page', { dag: 'ask', failure: {} });
  for (let failures = 0; failures < 3; failures += 1) await fail();
  await advance(120_000);
  expect(notifications()).toHaveLength(1);
  const { invocations } = await send('GET', 'invocations?dag=ask');
  await resume(invocations[0].invocation, 'seen');
  expect(notifications()).toMatchObject([{ count: 1 }, { count: 2 }]);
});

test('a handler takes the place of a person, unless it fails itself', async () => {
  const { put, send, define, fail, accept, find, notifications } = await start({ dag: 'order' });
  await define(
    'undo',
    "async (error) => { if (error.message === 'worse') throw new Error('no undo') }",
  );
  await put('dags/order', {
    nodes: [{ id: 'refund', function: 'refund' }],
    edges: [],
    onFailure: { function: 'undo' },
  });
  await fail('declined');
  await accept('functions/refund', { why: 'of another' });
  await send('POST', 'dags/order/invocations?dryRun=true', {
    arguments: { refund: { why: 'dry' } },
  });
  expect(notifications()).toEqual([]);
  const { handledBy } = await find(await fail('worse'));
  expect(notifications()).toMatchObject([{ invocation: handledBy, error: { message: 'no undo' } }]);
  expect(await send('GET', 'invocations/groups')).toMatchObject({ failed: 4 });
  const { groups, ...totals } = await send('GET', 'invocations/groups?needsPerson=true');
  expect(totals).toMatchObject({ failed: 2, hidden: 2 });
  expect(groups.map(({ cause }) => cause).toSorted()).toEqual(['no undo', 'of another']);
});

test('no run that follows from a failure trigger starts one', async () => {
  const { define, send, fail, sent, advance } = await start();
  await define('undo', "async () => { throw new Error('of the handler') }");
  await define('relay', "async () => { throw new Error('of the start') }", {
    onFailure: { function: 'undo' },
  });
  await define(
    'page',
    "async (failure, cloud) => { await post('paged'); await cloud.start('relay'); await cloud.start('refund', { why: 'x' }) }",
  );
  await fail();
  await advance(120_000);
  expect(await send('GET', 'invocations/groups?needsPerson=true')).toMatchObject({ failed: 3 });
  expect(sent()).toEqual(['paged']);
});

test('on hold the failures are counted, and reported afterwards', async () => {
  const { put, send, fail, notifications } = await start();
  await put('holds/functions/page');
  for (let failures = 0; failures < 3; failures += 1) await fail();
  await send('DELETE', 'holds/functions/page');
  expect(notifications()).toMatchObject([{ count: 3 }]);
});

test('a trigger follows the rename of what it watches, and keeps that from being deleted', async () => {
  const { send } = await start({ dag: 'order' });
  await send('PATCH', 'dags/order', { name: 'sale' });
  expect(await send('GET', 'triggers/page')).toMatchObject({ failure: { dag: 'sale' } });
  expect(await send('DELETE', 'dags/sale')).toMatchObject({ type: 'dag-in-use' });
  const mistyped = { function: 'page', failure: { dag: 'oder' } };
  expect(await send('PUT', 'triggers/page', mistyped)).toMatchObject({ type: 'unknown-dag' });
});
