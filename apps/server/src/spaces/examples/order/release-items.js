// Runs when the payment fails or the review refuses. The failure is then handled, and the run succeeds.
export default async function releaseItems(why, held, cloud) {
  for (const { name, count } of held) {
    await cloud.merge(`order:held:${name}`, cloud.lattice.counter(-count));
  }
  return `Not sold: ${why}`;
}
