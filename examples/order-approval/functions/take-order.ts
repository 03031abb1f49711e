// The total decides which edge is taken: an order above 500 waits for an approval.
import type { Order } from '../lib/order.ts';

const PRICES = new Map([
  ['tea', 4],
  ['pot', 25],
  ['samovar', 480],
]);

export default async function takeOrder(
  card: string,
  basket: Record<string, number>,
  cloud: Cloud,
): Promise<Order> {
  const items = Object.entries(basket).map(([name, count]) => ({ name, count }));
  let total = 0;
  for (const { name, count } of items) {
    const price = PRICES.get(name);
    if (price === undefined) throw new Error(`We sell tea, pot and samovar, but no ${name}.`);
    if (!Number.isInteger(count) || count < 1) throw new Error(`${count} is no count of ${name}.`);
    total += price * count;
  }
  // A real shop would mail this link to whoever approves.
  if (total > 500) console.log(`approve at ${await cloud.resumeUrl('approve')}`);
  return { id: cloud.invocation.id, card, items, total };
}
