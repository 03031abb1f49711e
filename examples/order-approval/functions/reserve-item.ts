// Runs once for each item. The checkpoint commits the reservations, so they stand while the order waits.
import { type Item, reservedKey } from '../lib/order.ts';

export default async function reserveItem(item: Item, cloud: Cloud) {
  await cloud.merge(reservedKey(item.name), cloud.lattice.counter(item.count));
  return item;
}
