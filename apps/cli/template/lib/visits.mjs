// Shared code. A function is deployed with the files that it imports.

/**
 * @param {Cloud} cloud
 * @param {string} name
 */
export async function countVisit(cloud, name) {
  await cloud.merge(`visits:${name}`, cloud.lattice.counter(1));
  return cloud.get(`visits:${name}`);
}
