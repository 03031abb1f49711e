// Runs once for each item of the list, four side by side.
export default async function holdItem(item, cloud) {
  await cloud.merge(`order:held:${item.name}`, cloud.lattice.counter(item.count));
  return item;
}
