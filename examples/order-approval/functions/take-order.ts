// The prices are the shop's. The caller chooses only the card, the counts and a name.
import { type Order, refusal } from '../lib/order.ts';

const PRICES = new Map([
  ['tea', 400],
  ['pot', 2_500],
  ['samovar', 48_000],
]);

export default function takeOrder(
  card: unknown,
  basket: unknown,
  cloud: Cloud,
  customer: unknown = null,
): Order {
  const items = Object.entries(basket ?? {}).map(([name, count]) => ({ name, count }));
  if (typeof card !== 'string' || items.length === 0)
    throw refusal('invalid-order', 'An order has a card and a basket.');
  if (customer !== null && (typeof customer !== 'string' || customer.length > 100))
    throw refusal('invalid-order', 'A customer is a name of at most 100 characters.');
  let total = 0;
  for (const { name, count } of items) {
    const price = PRICES.get(name);
    if (price === undefined)
      throw refusal('invalid-order', `We sell tea, pot and samovar, but no ${name}.`);
    if (!Number.isSafeInteger(count) || count < 1)
      throw refusal('invalid-order', `${JSON.stringify(count)} is no count of ${name}.`);
    total += price * count;
  }
  const placedAt = new Date().toISOString();
  return { id: cloud.invocation.id, customer, placedAt, card, items, total, status: 'open' };
}
