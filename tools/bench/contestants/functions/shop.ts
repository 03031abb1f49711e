/**
 * A shop's modules, as Stormglass and one Node process both run them. Every order takes from the same two
 * stocks, and starts a flow that pays through `stripe`.
 */
export const ITEMS = ['mug', 'kettle'];
export const ORDER_CENTS = 3_700;

export const SHOP_MODULES = {
  restock: `export default async (count, cloud) => {
    for (const item of ${JSON.stringify(ITEMS)}) await cloud.put('stock/' + item, count);
  }`,
  order: `export default async (id, items, cloud) => {
    for (const item of items) {
      await cloud.update('stock/' + item, (left) => {
        if (left < 1) throw new Error(item + ' is sold out.');
        return left - 1;
      });
    }
    await cloud.put('orders/' + id, { items, status: 'open' });
    await cloud.start('pay', { id });
    return id;
  }`,
  charge: `import Stripe from 'stripe';
    const address = { host: '127.0.0.1', port: process.env.PAYMENTS_PORT, protocol: 'http' };
    const stripe = new Stripe('sk_test_bench', { ...address, telemetry: false });
    export default async (id) => {
      const payment = { amount: ${ORDER_CENTS}, currency: 'eur', confirm: true, metadata: { order: id } };
      const intent = await stripe.paymentIntents.create(payment, { idempotencyKey: id });
      return { id, payment: intent.id };
    }`,
  settle: `export default async (paid, cloud) => {
    const { id, payment } = paid;
    await cloud.update('orders/' + id, (order) => ({ ...order, status: 'paid', payment }));
  }`,
  audit: `export default async (keys, cloud) => cloud.get(keys)`,
};

/** The flow `pay`. */
export const PAY_DAG = {
  nodes: [
    { id: 'charge', function: 'charge' },
    { id: 'settle', function: 'settle' },
  ],
  edges: [{ from: 'charge', to: 'settle', parameter: 'paid' }],
};
