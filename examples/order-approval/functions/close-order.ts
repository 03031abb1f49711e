// No failure takes a checkpoint back, so this step undoes the reservation itself.
import { closeOrder, type Order } from '../lib/order.ts';

/** `why` is the refusal, the error of the payment, or `null` if a wait has timed out. */
export default async function close(
  order: Order,
  why: { message?: string; note?: string } | null,
  cloud: Cloud,
) {
  const reason =
    why === null ? 'No answer came in time.' : (why.message ?? why.note ?? 'It was not approved.');
  await closeOrder(cloud, order.id, reason);
  return `Not sold: ${reason}`;
}
