// Holds, judged by the requests that reach a service.
import { expect, test } from 'vitest';
import { startShop } from '../../testkit/test-shop.ts';

const ORDER = {
  nodes: [
    { id: 'ok', wait: { answer: 'yes-no', timeoutMs: 5_000 } },
    { id: 'ship', function: 'mail', arguments: { to: 'shipped' } },
    { id: 'close', function: 'mail', arguments: { to: 'closed' } },
  ],
  edges: [
    { from: 'ok', to: 'ship', when: 'result.ok' },
    { from: 'ok', to: 'close', when: 'timeout' },
  ],
};

async function start(settings: object = {}) {
  const shop = await startShop();
  await shop.define('mail', 'async (to) => { await post(to) }', settings);
  // A node's function may have limits only if it also has runs of its own.
  const yearly = { function: 'mail', schedule: { at: '2070-01-01T00:00Z' }, arguments: { to: '' } };
  if ('limits' in settings) await shop.put('triggers/yearly', yearly);
  await shop.put('dags/order', ORDER);
  return shop;
}

test('accepted runs outlast a hold, a restart and a rename, and continue in order', async () => {
  const { put, send, accept, find, sent, restart } = await start({ limits: [{ concurrent: 1 }] });
  expect(await put('holds/functions/mail')).toMatchObject({
    function: 'mail',
    warning: expect.stringContaining('dags/order'),
  });
  const ids: string[] = [];
  for (const to of ['a', 'b', 'c', 'd']) ids.push(await accept('functions/mail', { to }));
  const call = await send('POST', 'functions/mail/invocations', { arguments: { to: 'x' } });
  expect(call).toMatchObject({ code: 503, type: 'on-hold' });
  await send('PATCH', 'functions/mail', { name: 'write' });
  await restart();
  expect(await send('DELETE', `invocations/${ids[1]}`)).toMatchObject({ status: 'cancelled' });
  const waiting = await find(ids[0]!);
  expect(waiting).toMatchObject({ status: 'running', onHold: true });
  expect(waiting).not.toHaveProperty('heldBy');
  expect(await send('GET', 'holds')).toMatchObject({
    holds: [{ function: 'write', due: { runs: 3 } }],
  });
  expect(sent()).toEqual([]);
  expect(await send('DELETE', 'holds/functions/write')).toEqual({ code: 204 });
  expect(sent()).toEqual(['a', 'c', 'd']);
});

test('the end of a hold does not let more runs begin than a rate allows', async () => {
  const { put, send, accept, sent, advance } = await start({ limits: [{ runs: 1, perMs: 1_000 }] });
  await put('holds/all');
  for (const to of ['a', 'b', 'c']) await accept('functions/mail', { to });
  await advance(5_000);
  await send('DELETE', 'holds/all');
  expect(sent()).toEqual(['a']);
  await advance(1_000);
  expect(sent()).toEqual(['a', 'b']);
});

test('no wait times out on hold, so a late resume wins', async () => {
  const { put, send, accept, resume, find, sent, advance } = await start();
  const [resumed] = [await accept('dags/order'), await accept('dags/order')];
  await put('holds/dags/order');
  await advance(20_000);
  expect(await resume(resumed, 'ok')).toMatchObject({ code: 202 });
  expect(await find(resumed)).toMatchObject({ status: 'suspended', onHold: true });
  const ended = [{ node: 'ok', by: 'request', at: expect.any(String), answer: 'Yes' }];
  expect(await send('GET', `invocations/${resumed}/waits`)).toMatchObject({ open: [], ended });
  expect(await send('GET', 'holds')).toMatchObject({ holds: [{ due: { runs: 0, waits: 2 } }] });
  await put('holds/all');
  await send('DELETE', 'holds/dags/order');
  await advance(1_000);
  expect(sent()).toEqual([]);
  await send('DELETE', 'holds/all');
  await advance(1);
  expect(sent().toSorted()).toEqual(['closed', 'shipped']);
  expect(await send('GET', `invocations/${resumed}/waits`)).toMatchObject({ open: [], ended });
});

test('a hold keeps back no other DAG', async () => {
  const { put, accept, sent, advance } = await start();
  await put('dags/other', ORDER);
  await accept('dags/order');
  await put('holds/dags/order');
  await advance(1_000);
  await accept('dags/other');
  await advance(6_000);
  expect(sent()).toEqual(['closed']);
});

test('a start on hold stops schedules and handlers', async () => {
  const { put, send, define, accept, sent, advance, restart } = await start();
  await define('undo', "async () => { await post('undone') }");
  await put('dags/order', { ...ORDER, onFailure: { function: 'undo' } });
  const order = await accept('dags/order');
  await put('triggers/tick', {
    function: 'mail',
    schedule: { everyMs: 240_000 },
    arguments: { to: 'tick' },
  });
  await restart({ startsOnHold: true });
  await send('DELETE', `invocations/${order}`);
  await advance(10 * 60_000);
  expect(await send('GET', 'holds')).toMatchObject({
    holds: [{ all: true, due: { runs: 1, waits: 0, schedules: 1 } }],
  });
  expect(sent()).toEqual([]);
  await send('DELETE', 'holds/all');
  await advance(1);
  expect(sent().toSorted()).toEqual(['tick', 'undone']);
});

test('a change of a key waits for the end of a hold', async () => {
  const { put, send, sendOnly, sent } = await start();
  await put('triggers/seen', { function: 'mail', key: { prefix: 'k' }, arguments: { to: 'seen' } });
  await put('holds/all');
  await sendOnly('PUT', '/api/v1/keys/k', { value: 1 });
  const holds = async () => (await sendOnly('GET', '/api/v1/holds')).json();
  await expect.poll(holds).toMatchObject({ holds: [{ due: { runs: 1 } }] });
  expect(sent()).toEqual([]);
  await send('DELETE', 'holds/all');
  expect(sent()).toEqual(['seen']);
});

test('a mistyped name is refused', async () => {
  const { send } = await start();
  for (const method of ['PUT', 'DELETE'] as const)
    expect(await send(method, 'holds/dags/oder')).toMatchObject({ type: 'dag-not-found' });
});
