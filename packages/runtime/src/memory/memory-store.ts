/**
 * The Store port without a disk: for tests, and for clusters that may forget everything when they
 * stop.
 */
import { assert, totalLength } from '@stormglass/core';
import { keysWithin, type Store, type StoreEntry } from '../ports/store.ts';

export function memoryStore(): Store {
  const entries = new Map<string, Uint8Array>();
  let isOpen = true;
  const assertOpen = (): void => assert(isOpen, 'The store is closed');
  return {
    load: async (key) => {
      assertOpen();
      return entries.get(key)?.slice();
    },
    save: async (saved, removed = []) => {
      assertOpen();
      for (const { key, bytes } of saved) entries.set(key, bytes.slice());
      for (const key of removed) entries.delete(key);
    },
    remove: async (keys) => {
      assertOpen();
      for (const key of keys) entries.delete(key);
    },
    scan: async ({ limit, bytesMax = Infinity, isKeysOnly, isKnown, ...bounds }) => {
      assertOpen();
      const keys = keysWithin(bounds, entries.keys());
      const found: StoreEntry[] = [];
      let bytesFound = 0;
      for (const key of keys) {
        if (found.length >= limit || bytesFound >= bytesMax) break;
        const isOmitted = isKnown?.(key) === true || isKeysOnly === true;
        const bytes = (isOmitted ? undefined : entries.get(key)?.slice()) ?? new Uint8Array();
        found.push({ key, bytes });
        bytesFound += bytes.length;
      }
      return found;
    },
    count: async (prefix) => {
      assertOpen();
      return entries
        .keys()
        .filter((key) => key.startsWith(prefix))
        .reduce((count) => count + 1, 0);
    },
    bytes: () => totalLength(entries.values()),
    close: async () => {
      isOpen = false;
    },
  };
}
