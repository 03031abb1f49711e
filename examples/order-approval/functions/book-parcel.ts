import type { Payment } from '../lib/order.ts';

export default async function bookParcel(payment: Payment, cloud: Cloud) {
  await cloud.put(`shipped/${payment.order}`, payment.amount);
  return `Shipped for ${payment.amount}`;
}
