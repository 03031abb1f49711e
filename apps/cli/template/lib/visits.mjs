// Shared code. A function is deployed with the files that it imports.

/**
 * @param {Cloud} cloud
 * @param {string} name
 */
export async function countVisit(cloud, name) {
  // Runs behave as if they took turns, so no visit is lost.
  const visits = Number((await cloud.get(`visits:${name}`)) ?? 0) + 1;
  await cloud.put(`visits:${name}`, visits);
  return visits;
}
