const ANSWERS_PER_SECOND = 5;

/**
 * Counts a request against the user's limit, and says whether it is allowed. Pass only a verified user: a
 * caller could vary any other name, and get a new count each time.
 */
export async function isWithinLimit(cloud: Cloud, user: string): Promise<boolean> {
  const key = `limit:${user}:${Math.floor(Date.now() / 1_000)}`;
  if (((await cloud.get<number>(key)) ?? 0) >= ANSWERS_PER_SECOND) return false;
  await cloud.update<number>(key, (count = 0) => count + 1, { ttlMs: 2_000 });
  return true;
}
