// The `onFailure` of the order: it runs once after a cancellation, a time-out or an error that no edge takes.
import { closeOrder, orderKey } from '../lib/order.ts';

export default async function undoOrder(
  invocation: string,
  error: { message: string },
  cloud: Cloud,
) {
  // A run that has ended before its first checkpoint has left nothing.
  if ((await cloud.get(orderKey(invocation))) === undefined) return;
  await closeOrder(cloud, invocation, error.message);
}
