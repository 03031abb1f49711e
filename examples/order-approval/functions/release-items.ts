// No failure takes a checkpoint back, so this step undoes the reservations itself.
import { type Item, reservedKey } from '../lib/order.ts';

/** `why` is the bank's error, the refusal, or `null` if nobody has answered in time. */
export default async function releaseItems(
  why: { message?: string } | null,
  reserved: Item[],
  cloud: Cloud,
) {
  for (const { name, count } of reserved)
    await cloud.merge(reservedKey(name), cloud.lattice.counter(-count));
  return `Not sold: ${why?.message ?? 'Nobody has approved it.'}`;
}
