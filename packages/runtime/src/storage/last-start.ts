/**
 * Which start of the whole cluster a storage node has served last. Values are read as that start had them
 * until the commits that it left are finished: their counters go on from there.
 */
import { ignoreRefusal, type Store, type StoreEntry } from '../ports/store.ts';

/** No space begins with it. */
const START_KEY = '!start';

/** `undefined` before the first one, where it is damaged, and in data of versions that did not write it. */
export async function readStart(store: Store): Promise<number | undefined> {
  const bytes = await store.load(START_KEY).catch(ignoreRefusal);
  return bytes === undefined ? undefined : Number(String.fromCharCode(...bytes));
}

export const startEntry = (start: number): StoreEntry => ({
  key: START_KEY,
  bytes: Uint8Array.from(String(start), (digit) => digit.charCodeAt(0)),
});

/** Durable when it resolves. */
export const saveStart = (store: Store, start: number): Promise<void> =>
  store.save([startEntry(start)]);
