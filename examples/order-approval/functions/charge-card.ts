// Asks for the money. Whether it has come, the service says later, through the webhook.
import type { Order } from '../lib/order.ts';
import { sendOnce } from '../lib/payments.ts';

export default function chargeCard(order: Order, cloud: Cloud) {
  const { id: reference, card, total: amount } = order;
  return sendOnce(cloud, '/payments', { reference, card, amount, currency: 'EUR' });
}
