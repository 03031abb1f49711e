/**
 * Defects of a cluster restart: storage recovers interrupted commits into values in the form of the
 * wrong start. Counters carry over between starts, so the error shows in their sums.
 */
import { readStart, Scheduler, startEntry, StorageNode, type Store } from '@stormglass/runtime';
import type { Planted } from '../cluster/planted.ts';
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

/** Neither the scheduler nor the storage nodes wait for the commits that are in progress. */
const withOpenCommits: Planted['server'] = (options, create) => {
  const roles = create(options);
  const nothing = async (): Promise<void> => undefined;
  for (const role of roles.all) {
    if (role instanceof Scheduler) Object.assign(role.pause, { whenCommitted: nothing });
    if (role instanceof StorageNode) Object.assign(role.term, { settle: nothing });
  }
  return roles;
};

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
    what: 'a compaction does not wait for the commits that are in progress',
    level: 'causal',
    hasCompactions: true,
    plant: () => ({ server: withOpenCommits }),
  },
];
