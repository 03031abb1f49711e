/**
 * Persists the number of the last cluster start that a storage node served. Recovery reads values as of
 * that start until its interrupted commits are finished, because their clocks continue from those values.
 */
import type { Store, StoreEntry } from '../../ports/store.ts';
import { numberEntry, readNumber } from './number-record.ts';

/** No keyspace begins with `!`. */
const START_KEY = '!start';

/** `undefined` if the record is damaged or absent, as it is before the first start. */
export const readStart = (store: Pick<Store, 'load'>): Promise<number | undefined> =>
  readNumber(store, START_KEY);

export const startEntry = (start: number): StoreEntry => numberEntry(START_KEY, start);

/** Resolves when the number is durable. */
export const saveStart = (store: Store, start: number): Promise<void> =>
  store.save([startEntry(start)]);
