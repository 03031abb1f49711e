// A page of orders, newest first: those of one customer, or those with one status.
import type { Order } from '../lib/order.ts';

const PAGE_LENGTH = 20;

export default async function listOrders(cloud: Cloud, customer = '', status = '', cursor = '') {
  if ((customer === '') === (status === ''))
    return { statusCode: 400, body: { error: 'Ask for either a customer or a status.' } };
  const [field, wanted] = customer === '' ? ['status', status] : ['customer', customer];
  const page = await cloud.query<Order>({
    index: `orders-by-${field}`,
    where: { [field]: String(wanted) },
    order: 'desc',
    limit: PAGE_LENGTH,
    ...(cursor !== '' && { cursor }),
  });
  const orders = page.rows.map(({ value: { card: _card, ...order } }) => order);
  return { orders, cursor: page.cursor };
}
