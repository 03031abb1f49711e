/** A hot key's newest versions, grouped by their order, and the caches that may hold them. Pure. */
import {
  compareVersions,
  type DagTraffic,
  type TrafficKey,
  type TrafficVersion,
} from '@stormglass/contract';
import { LWW_WRITER } from '@stormglass/core';

export interface OrderedGroup {
  readonly title: string;
  readonly detail?: string;
  readonly order?: 'concurrent' | 'ordered';
  readonly versions: readonly TrafficVersion[];
}

const isBefore = (a: TrafficVersion, b: TrafficVersion): boolean =>
  compareVersions(a.version, b.version) === 'before';

/** Layers of versions, oldest first. No version of a layer comes after another one of it. */
function layersOf(versions: readonly TrafficVersion[]): readonly (readonly TrafficVersion[])[] {
  if (versions.length === 0) return [];
  const newest = versions.filter((one) => !versions.some((other) => isBefore(one, other)));
  return [...layersOf(versions.filter((one) => !newest.includes(one))), newest];
}

const isTimestamp = ({ version }: TrafficVersion): boolean =>
  Object.keys(version).every((writer) => writer === LWW_WRITER);

export function groupsOf(versions: readonly TrafficVersion[]): readonly OrderedGroup[] {
  const layers = layersOf(versions);
  if (versions.length < 2) return [{ title: 'Newest', versions }];
  if (versions.every(isTimestamp))
    return [{ title: 'By timestamp', detail: 'The latest wins', versions: layers.flat() }];
  const stretches: { isConcurrent: boolean; versions: TrafficVersion[] }[] = [];
  for (const layer of layers) {
    const last = stretches.at(-1);
    if (layer.length === 1 && last?.isConcurrent === false) last.versions.push(...layer);
    else stretches.push({ isConcurrent: layer.length > 1, versions: [...layer] });
  }
  return stretches.map(({ isConcurrent, versions: own }, at): OrderedGroup => {
    if (isConcurrent) {
      const detail = own.length === 2 ? 'Neither saw the other' : 'None saw the others';
      return { title: 'Concurrent', detail, order: 'concurrent', versions: own };
    }
    const next = stretches[at + 1]?.versions;
    if (own.length > 1 && next === undefined)
      return {
        title: 'In order',
        detail: 'Each saw the one above',
        order: 'ordered',
        versions: own,
      };
    if (next === undefined) return { title: 'After', versions: own };
    const isBeforeAll = own.every((one) => next.every((other) => isBefore(one, other)));
    return { title: isBeforeAll ? 'Before' : 'Older', versions: own };
  });
}

/** How to read the order off the columns. */
export function ruleOf(groups: readonly OrderedGroup[]): string | undefined {
  if (groups.some(({ order }) => order === 'concurrent'))
    return 'Concurrent rows are each ahead in some column, so none comes after another.';
  if (groups.some(({ order }) => order === 'ordered'))
    return 'No row is behind the one above in any column, so each comes after it.';
  return groups.some(({ detail }) => detail !== undefined)
    ? 'Timestamps order all writes, also those that did not see each other. The causal levels have vectors.'
    : undefined;
}

const byName = new Intl.Collator('en', { numeric: true }).compare;

/** The workers that cache any hot key, and those that did not say. */
export function cachesOf({ keys, silentWorkers = [] }: DagTraffic, { caches }: TrafficKey) {
  const holders = keys.flatMap((one) => one.caches.map(({ worker }) => worker));
  return [...new Set([...holders, ...silentWorkers])].toSorted(byName).map((worker) => ({
    worker,
    isSilent: silentWorkers.includes(worker),
    behind: caches.find((cache) => cache.worker === worker)?.behind ?? 0,
  }));
}

/** The store's state, if none of the versions tells it. */
export function storeText({ store, silentStore }: TrafficKey): string | undefined {
  if (store !== undefined) return undefined;
  return silentStore === true ? 'The store did not answer.' : 'The store has no value of this key.';
}
