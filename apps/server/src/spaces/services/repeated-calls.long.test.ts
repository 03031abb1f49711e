// A caller repeats a synchronous call with its Idempotency-Key, after a try that has paid and then got 503.
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, test } from 'vitest';
import { startBusyShop, startShop } from '../../testkit/test-shop.ts';

async function start(key = '') {
  const shop = await startShop();
  const { put, define, send } = shop;
  const bank = await startMockService((_request, response) => response.writeHead(201).end('{}'));
  await put('outbound-hosts', { hosts: [bank.host] });
  // No machine has this label, so a call of the function is a fault of the platform.
  await define('absent', '() => 1', { needs: ['gpu'] });
  await define(
    'pay',
    `async (order, cloud) => {
      const headers = ${key ? `{ 'idempotency-key': ${key} }` : '{}'};
      if (order !== 'free') await fetch('${bank.url}/', { method: 'POST', body: order, headers });
      const fault = await cloud.get('fault');
      if (fault === 'platform') await cloud.invoke('absent', {});
      if (fault === 'own') throw new Error('Late.');
      await cloud.update('orders', (count = 0) => count + 1);
      return cloud.invocation.key;
    }`,
  );
  await put('dags/d', { nodes: [{ id: 'pay', function: 'pay' }] });
  const pay = async (order: string, fault = 'none', idempotencyKey = 'k') => {
    await put('keys/fault', { value: fault });
    const body = { arguments: { pay: { order } } };
    return send('POST', 'dags/d/invocations', body, { 'idempotency-key': idempotencyKey });
  };
  const retry = (invocation: string) =>
    send('POST', 'dags/d/invocations', { rerun: { invocation, unlessSuperseded: true } });
  const orders = async () => (await send('GET', 'keys/orders')).value;
  return { ...shop, pay, retry, orders, charged: () => bank.received.map(({ body }) => body) };
}

test.each(['', 'cloud.invocation.key', 'crypto.randomUUID()'])(
  'repeats of a call pay once with the key "%s", also across a restart',
  async (key) => {
    const { pay, restart, charged, orders, send } = await start(key);
    expect(await pay('a', 'platform')).toMatchObject({ code: 503 });
    await restart();
    expect(await pay('a', 'platform')).toMatchObject({ code: 503 });
    expect([await pay('a'), await pay('a')]).toMatchObject([{ code: 200 }, { code: 200 }]);
    expect([charged(), await orders()]).toEqual([['a'], 1]);
    expect(await send('GET', 'invocations/groups?needsPerson=true')).toMatchObject({ groups: [] });
  },
);

test('a call with another key is new work', async () => {
  const { pay, charged } = await start('cloud.invocation.key');
  await pay('a', 'platform');
  const [other, repeat] = [await pay('a', 'none', 'other'), await pay('a')];
  expect(other.result).not.toEqual(repeat.result);
  expect(charged()).toEqual(['a', 'a']);
});

test('another body under the key of a try that has paid is refused', async () => {
  const { pay, charged } = await start('cloud.invocation.key');
  await pay('a', 'platform');
  expect(await pay('b')).toMatchObject({ code: 422 });
  expect(charged()).toEqual(['a']);
});

test('of a repeat and a retry of the try that got 503, only the first takes effect', async () => {
  const { pay, retry, put, orders, charged } = await start();
  const [first, second] = [await pay('a', 'platform', 'a'), await pay('b', 'platform', 'b')];
  await put('keys/fault', { value: 'none' });
  expect([await pay('a', 'none', 'a'), await retry(first.invocation)]).toMatchObject([
    { code: 200 },
    { code: 409 },
  ]);
  expect([await retry(second.invocation), await pay('b', 'none', 'b')]).toMatchObject([
    { code: 200 },
    { code: 200 },
  ]);
  expect([charged(), await orders()]).toEqual([['a', 'b'], 2]);
});

test('a success with another body supersedes no try', async () => {
  const { pay, find } = await start();
  const { invocation } = await pay('free', 'platform');
  expect(await pay('b')).toMatchObject({ code: 200 });
  expect(await find(invocation)).not.toHaveProperty('supersededBy');
});

test("a function's own failure uses the key up, and its retry does not pay again", async () => {
  const { pay, retry, find, put, charged } = await start();
  await pay('a', 'platform');
  const { invocation } = await pay('a', 'own');
  expect(await pay('a')).toMatchObject({ invocation, detail: expect.stringContaining('Late.') });
  expect(await find(invocation)).not.toHaveProperty('mayBeSuperseded');
  await put('keys/fault', { value: 'none' });
  expect([await retry(invocation), charged()]).toMatchObject([{ code: 200 }, ['a']]);
});

test('a repeat that asks for a 202 does not pay again', async () => {
  const { pay, put, send, charged, orders } = await start('cloud.invocation.key');
  await pay('a', 'platform');
  await put('keys/fault', { value: 'none' });
  const body = { arguments: { pay: { order: 'a' } } };
  const headers = { 'idempotency-key': 'k', prefer: 'respond-async' };
  expect(await send('POST', 'dags/d/invocations', body, headers)).toMatchObject({ code: 202 });
  expect([charged(), await orders()]).toEqual([['a'], 1]);
});

test('a repeat that a 202 has joined keeps what it has inherited after a fault', async () => {
  const { define, put, send, ended } = await startBusyShop();
  const held = Promise.withResolvers<() => void>();
  const bank = await startMockService(({ method }, response) => {
    if (method === 'GET') held.resolve(() => response.end('{}'));
    else response.writeHead(201).end('{}');
  });
  await put('outbound-hosts', { hosts: [bank.host] });
  await define('absent', '() => 1', { needs: ['gpu'] });
  await define(
    'pay',
    `async (cloud) => {
      await fetch('${bank.url}/', { method: 'POST', body: cloud.invocation.key });
      const step = await cloud.get('step');
      if (step === 'wait') await fetch('${bank.url}/');
      if (step !== 'end') await cloud.invoke('absent', {});
      return cloud.invocation.key;
    }`,
  );
  const call = (headers = {}) =>
    send('POST', 'functions/pay/invocations', {}, { 'idempotency-key': 'k', ...headers });
  await put('keys/step', { value: 'fault' });
  expect(await call()).toMatchObject({ code: 503 });
  await put('keys/step', { value: 'wait' });
  const repeat = call();
  const release = await held.promise;
  const { invocation } = await call({ prefer: 'respond-async' });
  release();
  await put('keys/step', { value: 'end' });
  await repeat;
  const { result } = await ended(invocation);
  const payments = bank.received.filter(({ method }) => method === 'POST');
  expect(payments.map(({ body }) => body)).toEqual([result]);
});
