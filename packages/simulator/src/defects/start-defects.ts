/**
 * Defects of a cluster restart: storage recovers interrupted commits into values in the form of the
 * wrong start. Counters carry over between starts, so the error shows in their sums.
 */
import type { ServerCompaction, Store } from '@stormglass/runtime';
import { readStart, startEntry } from '@stormglass/runtime';
import type { Defect } from './defect.ts';

/** Wraps a store so that the number of the last start is read through `distort`. */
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

/** Neither the scheduler nor the storage nodes wait for the commits that are under way. */
function withOpenCommits(parts: ServerCompaction): ServerCompaction {
  Object.assign(parts.scheduler.pause, { whenCommitted: async () => undefined });
  const storages = parts.storages.map((storage) => ({ ...storage, settle: async () => undefined }));
  return { ...parts, storages };
}

export const startDefects: readonly Defect[] = [
  {
    name: 'forgotten-start',
    source: 'ADR 12',
    what: 'interrupted commits are recovered into values in the form of an earlier start',
    level: 'causal',
    isRare: true,
    // During the first start no value has an earlier form.
    plant: () => ({ store: withStart((start) => (start === 1 ? start : undefined)) }),
  },
  {
    name: 'early-start',
    source: 'ADR 12',
    what: 'interrupted commits are recovered into values in the form of the next start',
    level: 'causal',
    // A number between the last start and the next.
    plant: () => ({ store: withStart((start = 0) => start + 0.5) }),
  },
  {
    name: 'compaction-with-a-commit-open',
    source: 'ADR 12',
    what: 'a compaction does not wait for the commits that are under way',
    level: 'causal',
    hasCompactions: true,
    plant: () => ({ compaction: withOpenCommits }),
  },
];
