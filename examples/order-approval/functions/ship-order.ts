import { changeOrder, type Order } from '../lib/order.ts';

export default async function shipOrder(order: Order, cloud: Cloud) {
  const before = await changeOrder(cloud, order.id, () => ({ status: 'shipped' }));
  // Somebody may have resumed the wait by hand.
  if (before.payment === undefined) throw new Error('The order is not paid.');
  return `Shipped for ${(order.total / 100).toFixed(2)} EUR`;
}
