/** Fills a server's history with traced runs, as quickly as the server takes them. */
import type { ApiClient } from './api-client.ts';
import { untilTaken } from './until-taken.ts';

const CALLERS = 64;
const SOURCE = `export default async (key, note, cloud) => {
  await cloud.put(key, { note, before: (await cloud.get(key))?.note });
}`;

/** Each run reads and writes the key that `keyOf` gives for its number. */
export async function fillRuns(
  api: ApiClient,
  count: number,
  keyOf: (run: number) => string,
): Promise<void> {
  await api.putFunction('note', SOURCE);
  const runs = Array.from({ length: count }).keys();
  const call = async (): Promise<void> => {
    for (const run of runs)
      await untilTaken(() => api.invokeFunction('note', { key: keyOf(run), note: `order ${run}` }));
  };
  await Promise.all(Array.from({ length: CALLERS }, call));
}
