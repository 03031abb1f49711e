/** The table of the hottest keys: each key's version in the store, and how each cache compares. Pure. */
import type { DagTraffic, TrafficKey, VersionVector } from '@stormglass/contract';
import { type Figure, runsOf, tracedRateText } from './figures.ts';

export type HeldVersion = NonNullable<TrafficKey['store']>;

export type CacheCell = { readonly worker: string } & (
  | { readonly status: 'same' | 'absent' | 'unknown' }
  | { readonly status: 'differs'; readonly held: HeldVersion; readonly behind: number }
);

export interface KeyRow {
  readonly key: string;
  readonly reads: Figure;
  readonly hasLostUpdates: boolean;
  readonly store: HeldVersion | 'absent' | 'unknown';
  /** The versions in the store and in all caches, so that each shows the entries that differ. */
  readonly versions: readonly VersionVector[];
  /** In the order of the table's workers. */
  readonly caches: readonly CacheCell[];
}

const byName = new Intl.Collator('en', { numeric: true }).compare;

export function keyTableOf(traffic: DagTraffic) {
  const { keys, silentWorkers = [] } = traffic;
  const holders = keys.flatMap(({ caches }) => caches.map(({ worker }) => worker));
  const workers = [...new Set([...holders, ...silentWorkers])].toSorted(byName);
  const cellOf = ({ store, caches }: TrafficKey, worker: string): CacheCell => {
    const held = caches.find((cache) => cache.worker === worker);
    if (held === undefined)
      return { worker, status: silentWorkers.includes(worker) ? 'unknown' : 'absent' };
    return held.etag === store?.etag
      ? { worker, status: 'same' }
      : { worker, status: 'differs', held, behind: held.behind ?? 0 };
  };
  const rows = keys.map((one): KeyRow => ({
    key: one.key,
    reads: {
      text: `${tracedRateText(traffic, one.readsPerSecond)}/s`,
      href: runsOf(traffic, { read: one.key }),
    },
    hasLostUpdates: one.lostUpdates > 0,
    store: one.store ?? (one.silentStore === true ? 'unknown' : 'absent'),
    versions: [one.store, ...one.caches].flatMap((held) => (held ? [held.version] : [])),
    caches: workers.map((worker) => cellOf(one, worker)),
  }));
  return { workers, rows };
}
