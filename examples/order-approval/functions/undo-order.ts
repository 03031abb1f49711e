// The `onFailure` of the order: it runs once after a cancellation, a timeout or an error that no edge takes.
import { closeOrder, type Order } from '../lib/order.ts';

// A run that has ended before its first checkpoint has no results, and has left nothing.
export default async function undoOrder(results: { take?: Order }, error: Error, cloud: Cloud) {
  if (results.take !== undefined) await closeOrder(cloud, results.take.id, error.message);
}
