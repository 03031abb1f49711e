// A wait follows on both paths. Its checkpoint commits the order and the stock before any money moves.
import { type Order, orderKey } from '../lib/order.ts';

export default async function openOrder(order: Order, cloud: Cloud) {
  await cloud.put(orderKey(order.id), order);
  const needsApproval = order.total > 50_000;
  // A real shop would mail this link to whoever approves.
  if (needsApproval) console.log(`approve at ${await cloud.resumeUrl('approve')}`);
  return { needsApproval, question: { items: order.items, euros: order.total / 100 } };
}
