/**
 * Defects of a start of the whole cluster: in which form storage reads the values into which it joins what a
 * crash interrupted. Counters of one start go on from those of the start before.
 */
import type { Store } from '@stormglass/runtime';
import { readStart, startEntry } from '@stormglass/runtime';
import type { Defect } from './defect.ts';

/** What the disk says of the last start reaches the node as `told` makes it. */
const withStart =
  (distort: (start: number | undefined) => number | undefined) =>
  (store: Store): Store => ({
    load: async (key) => {
      if (key !== startEntry(0).key) return store.load(key);
      const start = distort(await readStart(store));
      return start === undefined ? undefined : startEntry(start).bytes;
    },
    scan: (range) => store.scan(range),
    count: (prefix) => store.count(prefix),
    bytes: () => store.bytes(),
    save: (entries, removed) => store.save(entries, removed),
    remove: (keys) => store.remove(keys),
    close: () => store.close(),
  });

export const startDefects: readonly Defect[] = [
  {
    name: 'forgotten-start',
    source: 'ADR 12',
    what: 'what a crash interrupted is joined into values as an earlier start had them',
    level: 'causal',
    isRare: true,
    // In the first one all values are as it made them.
    plant: () => ({ store: withStart((start) => (start === 1 ? start : undefined)) }),
  },
  {
    name: 'early-start',
    source: 'ADR 12',
    what: 'what a crash interrupted is joined into values that are in the form of the next start already',
    level: 'causal',
    // Later than the one that made them, and before every other.
    plant: () => ({ store: withStart((start = 0) => start + 0.5) }),
  },
];
