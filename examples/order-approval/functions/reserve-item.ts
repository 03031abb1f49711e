// Runs once for each item. If one is sold out, the writes of all are dropped.
import { type Item, refusal, stockKey } from '../lib/order.ts';

export default async function reserveItem(item: Item, cloud: Cloud) {
  const { name, count } = item;
  await cloud.update<number>(stockKey(name), (left = 0) => {
    if (left < count) throw refusal('sold-out', `There is not enough ${name} in stock.`);
    return left - count;
  });
}
