// Refunds an order that was shipped. Whether its items can be sold again is for a person to say.
import { changeOrder, orderKey } from '../lib/order.ts';

export default async function returnOrder(id: string, cloud: Cloud) {
  if ((await cloud.get(orderKey(id))) === undefined) return { statusCode: 404 };
  const { status, payment } = await changeOrder(cloud, id, (order) =>
    order.status === 'shipped' ? { status: 'returned' } : {},
  );
  if (status === 'shipped') await cloud.start('refund', { id, payment });
  else if (status !== 'returned') return { statusCode: 409, body: { error: `It is ${status}.` } };
  return { statusCode: 202 };
}
