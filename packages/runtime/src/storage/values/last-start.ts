/**
 * Persists the number of the last cluster start that a storage node served. Recovery reads values as of
 * that start until its interrupted commits are finished, because their clocks continue from those values.
 */
import { ignoreRefusal, type Store, type StoreEntry } from '../../ports/store.ts';

/** No keyspace begins with `!`. */
const START_KEY = '!start';

/** `undefined` before the first start, if the record is damaged, or if an earlier release wrote the data. */
export async function readStart(store: Pick<Store, 'load'>): Promise<number | undefined> {
  const bytes = await store.load(START_KEY).catch(ignoreRefusal);
  return bytes === undefined ? undefined : Number(String.fromCharCode(...bytes));
}

export const startEntry = (start: number): StoreEntry => ({
  key: START_KEY,
  bytes: Uint8Array.from(String(start), (digit) => digit.charCodeAt(0)),
});

/** Resolves when the number is durable. */
export const saveStart = (store: Store, start: number): Promise<void> =>
  store.save([startEntry(start)]);
