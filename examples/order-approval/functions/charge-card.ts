// This made-up bank is busy at every first call, so the node retries. It refuses the card "expired" for good.
import type { Item, Order, Payment } from '../lib/order.ts';

export default function chargeCard(
  order: Order,
  reserved: Item[],
  currency: string,
  cloud: Cloud,
): Payment {
  if (cloud.invocation.retry === 0)
    throw Object.assign(new Error('The bank is busy.'), { name: 'Busy' });
  if (order.card === 'expired') throw new Error('The card has expired.');
  console.log(`charged for ${reserved.map(({ name }) => name).join(', ')}`);
  return { order: order.id, amount: `${order.total} ${currency}`, checks: 0, pending: true };
}
