// The total decides which edge is taken: an order above 500 goes to the review first.
export default async function readOrder(customer, card, basket, cloud) {
  const items = [];
  let total = 0;
  for (const [name, count] of Object.entries(basket)) {
    const price = await cloud.get(`order:price:${name}`);
    if (price === undefined) throw new Error(`We sell tea, pot and samovar, but no ${name}.`);
    items.push({ name, count });
    total += price * count;
  }
  return { customer, card, items, total };
}
