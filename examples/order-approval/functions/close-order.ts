// No failure takes a checkpoint back, so this step undoes the reservation itself.
import { closeOrder, type Order } from '../lib/order.ts';

type Why = { ok?: false; note?: string; message?: string };

/** `why` is a refusal, the error of the payment, or the end of a wait that has timed out. */
export default async function close(order: Order, why: Why, cloud: Cloud) {
  const usual = why.ok === false ? 'It was not approved.' : 'No answer came in time.';
  const reason = why.message ?? why.note ?? usual;
  await closeOrder(cloud, order.id, reason);
  return `Not sold: ${reason}`;
}
