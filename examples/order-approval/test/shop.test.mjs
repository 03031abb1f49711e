// Run with `node --test`. It needs no server: `testFolder` runs the DAGs in memory.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testFolder } from 'stormglass/testing';
import { paymentService, reportOf, SECRETS } from '../payment-service.mjs';

const HOUR = 3_600_000;
const SMALL = { card: 'valid', basket: { tea: 2 } };
const LARGE = { card: 'valid', basket: { samovar: 1, pot: 1 } };
const STOCK = { 'stock/tea': 10, 'stock/pot': 3, 'stock/samovar': 1 };

/** @param between stands between the shop and the payment service */
async function openShop(between = (request, answer) => answer(request)) {
  const { ledger, answer } = paymentService();
  const shop = await testFolder(new URL('..', import.meta.url), {
    keys: STOCK,
    secrets: SECRETS,
    fetch: (request) => between(request, answer),
  });
  const report = (payment = ledger.payments[0]) => {
    const { headers, body } = reportOf(payment);
    return shop.run('payment-webhook', { request: { headers, text: body, body: payment } });
  };
  const orderOf = (run) => shop.get(`orders/${run.id}`);
  async function assertNothingSold() {
    for (const [key, count] of Object.entries(STOCK)) assert.equal(await shop.get(key), count);
    const paid = ledger.payments.filter(({ status }) => status === 'succeeded').map(({ id }) => id);
    assert.deepEqual(
      ledger.refunds.map(({ payment }) => payment),
      paid,
    );
  }
  return { shop, ledger, report, orderOf, assertNothingSold };
}

test('an order is shipped when its payment is reported, and a second report changes nothing', async () => {
  const { shop, ledger, report, orderOf } = await openShop();
  const run = await shop.run('order', SMALL);
  assert.equal(run.waits[0].node, 'paid');
  await report();
  await report();
  assert.equal((await shop.find(run)).result, 'Shipped for 8.00 EUR');
  assert.equal((await orderOf(run)).payment, 'pay_1');
  assert.equal(await shop.get('stock/tea'), 8);
  assert.deepEqual([ledger.payments.map(({ amount }) => amount), ledger.refunds], [[800], []]);
});

test('orders are listed by customer and by status, newest first, and without their cards', async () => {
  const { shop, report } = await openShop();
  const ids = [];
  for (const customer of ['ann', 'ben', 'ann']) {
    ids.push((await shop.run('order', { ...SMALL, customer })).id);
    await shop.advance(1_000);
  }
  await report();
  const list = async (values) => (await shop.run('list-orders', values)).result;
  const idsOf = async (values) => (await list(values)).orders.map(({ id }) => id);
  assert.deepEqual(await idsOf({ customer: 'ann' }), [ids[2], ids[0]]);
  assert.deepEqual(await idsOf({ status: 'open' }), [ids[2], ids[1]]);
  assert.deepEqual(await idsOf({ status: 'shipped' }), [ids[0]]);
  assert.equal('card' in (await list({ customer: 'ben' })).orders[0], false);
  assert.equal((await list({})).statusCode, 400);
});

test('a report may come before the answer to the charge', async () => {
  const { shop, report } = await openShop(async (request, answer) => {
    const response = await answer(request);
    await report();
    return response;
  });
  assert.equal((await shop.run('order', SMALL)).result, 'Shipped for 8.00 EUR');
});

test('a report without the signature ships nothing', async () => {
  const { shop, ledger } = await openShop();
  const run = await shop.run('order', SMALL);
  const [body] = ledger.payments;
  const request = { headers: { 'x-signature': 'a guess' }, text: JSON.stringify(body), body };
  assert.equal((await shop.run('payment-webhook', { request })).result.statusCode, 401);
  assert.equal((await shop.find(run)).status, 'suspended');
});

test('orders at the same time buy only what is in stock', async () => {
  const { shop, ledger } = await openShop();
  const order = () => shop.run('order', { card: 'valid', basket: { pot: 1, tea: 1 } });
  const runs = await Promise.all(Array.from({ length: 8 }, order));
  assert.equal(runs.filter(({ result }) => result?.statusCode === 409).length, 5);
  assert.deepEqual([await shop.get('stock/pot'), await shop.get('stock/tea')], [0, 7]);
  assert.equal(ledger.payments.length, 3);
});

test('a mistake in the basket is refused', async () => {
  const { shop, assertNothingSold } = await openShop();
  for (const basket of [undefined, { tea: -1 }, { tea: '2' }, { coffee: 1 }])
    assert.equal((await shop.run('order', { card: 'valid', basket })).result.statusCode, 400);
  await assertNothingSold();
});

test('a large order is charged only after its approval', async () => {
  const { shop, ledger, report } = await openShop();
  const run = await shop.run('order', LARGE);
  assert.deepEqual([run.waits[0].node, ledger.payments], ['approve', []]);
  await assert.rejects(shop.resume(run, 'approve', { ok: 'rejected' }), /still open/u);
  await shop.resume(run, 'approve', { ok: true });
  await report();
  assert.equal((await shop.find(run)).result, 'Shipped for 505.00 EUR');
});

test('a refusal frees the items, and so do three days without an answer', async () => {
  const { shop, assertNothingSold } = await openShop();
  const refused = await shop.resume(await shop.run('order', LARGE), 'approve', { ok: false });
  assert.equal(refused.result, 'Not sold: It was not approved.');
  const forgotten = await shop.run('order', LARGE);
  await shop.advance(71 * HOUR);
  assert.equal(await shop.get('stock/samovar'), 0);
  await shop.advance(HOUR);
  assert.equal((await shop.find(forgotten)).result, 'Not sold: No answer came in time.');
  await assertNothingSold();
});

test('a card that is declined, immediately or later, frees the items', async () => {
  const { shop, report, assertNothingSold } = await openShop();
  const declined = await shop.run('order', { ...SMALL, card: 'declined' });
  assert.equal(declined.result, 'Not sold: The card was declined.');
  const bouncing = await shop.run('order', { ...SMALL, card: 'bouncing' });
  await report();
  assert.equal((await shop.find(bouncing)).result, 'Not sold: The payment has failed.');
  await assertNothingSold();
});

test('a charge whose answer is lost is sent again, and pays once', async () => {
  let sent = 0;
  const { shop, ledger } = await openShop(async (request, answer) => {
    const response = await answer(request);
    if ((sent += 1) === 1) throw new Error('The connection broke.');
    return response;
  });
  assert.equal((await shop.run('order', SMALL)).waits[0].node, 'paid');
  assert.deepEqual([sent, ledger.payments.length], [2, 1]);
});

test('money that comes after a cancellation or a timeout goes back', async () => {
  const { shop, ledger, report, orderOf, assertNothingSold } = await openShop();
  const cancelled = await shop.cancel(await shop.run('order', SMALL));
  assert.equal((await shop.find(cancelled.handledBy)).status, 'succeeded');
  await assert.rejects(shop.retry(cancelled), { code: 'already-handled' });
  await shop.run('order', SMALL);
  await shop.advance(HOUR);
  for (const payment of [...ledger.payments, ...ledger.payments]) await report(payment);
  assert.equal((await orderOf(cancelled)).refund, 're_1');
  assert.equal(ledger.refunds.length, 2);
  await assertNothingSold();
});

test('a cancellation waits for the charge, and refunds what the service has taken', async () => {
  const { shop, ledger, report, assertNothingSold } = await openShop(async (request, answer) => {
    const response = await answer(request);
    if (request.url.endsWith('/payments')) {
      await report();
      assert.equal((await shop.cancel(ledger.payments[0].reference)).status, 'running');
    }
    return response;
  });
  assert.equal((await shop.run('order', SMALL)).status, 'cancelled');
  assert.equal(ledger.refunds.length, 1);
  await assertNothingSold();
});

test('a return is refunded once, even if the refund fails and is retried', async () => {
  let isDown = true;
  const { shop, ledger, report, orderOf } = await openShop(async (request, answer) => {
    const response = await answer(request);
    return isDown && request.url.endsWith('/refunds')
      ? new Response(null, { status: 504 })
      : response;
  });
  const run = await shop.run('order', SMALL);
  assert.equal((await shop.run('return-order', { id: run.id })).result.statusCode, 409);
  await report();
  await shop.run('return-order', { id: run.id });
  await shop.run('return-order', { id: run.id });
  const refunds = await shop.runs('refund');
  assert.deepEqual(
    refunds.map(({ status }) => status),
    ['failed'],
  );
  isDown = false;
  assert.equal((await shop.retry(refunds[0])).result, 're_1');
  assert.deepEqual([(await orderOf(run)).refund, ledger.refunds.length], ['re_1', 1]);
});
