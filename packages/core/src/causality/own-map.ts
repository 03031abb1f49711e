/**
 * Where a step that returns a grown map puts what it adds: into a copy, or into the map itself where
 * whoever asks has made it and nobody else has seen it.
 */
import { copyOfMap } from '../copy-of-map.ts';
import { GrownMap } from './grown-map.ts';

/** Copying less takes no more time than sharing. */
const SHARED_SIZE_MIN = 64;

export const writableMap = <K, V>(map: ReadonlyMap<K, V>, inPlace: boolean): Map<K, V> => {
  if (inPlace && map instanceof Map) return map;
  return map.size < SHARED_SIZE_MIN ? copyOfMap(map) : new GrownMap(map);
};

/**
 * What has to be looked at of `added` when it is joined into `map`: where one has grown from the other, or
 * both from a third, only what is not common.
 */
export const entriesToJoin = <K, V>(
  map: ReadonlyMap<K, V>,
  added: ReadonlyMap<K, V>,
): Iterable<readonly [K, V]> => {
  if (added === map) return [];
  return added instanceof GrownMap ? added.entriesBeyond(map) : added;
};

/** At most `count`, those that came last. The others take no time where a session has grown them. */
export function lastEntries<K, V>(map: ReadonlyMap<K, V>, count: number): ReadonlyMap<K, V> {
  if (map.size <= count) return map;
  const last = map instanceof GrownMap ? map.lastSet(count) : undefined;
  return last?.size === count ? last : new Map(map.entries().drop(map.size - count));
}
