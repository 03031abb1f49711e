// This function loses updates. Its put reaches the store only when the whole run commits. Until then other
// orders read the same stock and put the same number, so several sales count as one.
//
// To repair it, count sales under a new key with cloud.merge(key, cloud.lattice.counter(1)).
export default async function reserveItem(order, cloud) {
  const key = `shop:stock:${order.item}`;
  const stock = (await cloud.get(key)) || 5000; // an empty shelf is filled again
  await cloud.put(key, stock - 1);
  return stock - 1;
}
