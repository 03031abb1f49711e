/** A hot key's newest versions, grouped by their order and put into words. Pure. */
import type { TrafficKey, TrafficVersion } from '@stormglass/contract';
import { LWW_WRITER } from '@stormglass/core';
import { keyStateOf, timestampOf } from '../../base/caches-and-store/key-state.ts';

export interface OrderedGroup {
  readonly order: 'concurrent' | 'ordered' | 'timed';
  readonly versions: readonly TrafficVersion[];
}

const isTimestamp = ({ version }: TrafficVersion): boolean =>
  Object.keys(version).every((writer) => writer === LWW_WRITER);

export function groupsOf(versions: readonly TrafficVersion[]): readonly OrderedGroup[] {
  if (versions.every(isTimestamp))
    return [
      { order: 'timed', versions: versions.toSorted((a, b) => timestampOf(a) - timestampOf(b)) },
    ];
  const { groups: concurrent } = keyStateOf(
    versions.map((listed, at) => ({
      listed,
      version: listed.version,
      name: '',
      run: `${at}`,
      operation: 'put' as const,
    })),
  );
  const layers = concurrent.map((group) => group.map(({ listed }) => listed)).toReversed();
  const groups: { order: OrderedGroup['order']; versions: TrafficVersion[] }[] = [];
  for (const layer of layers) {
    const last = groups.at(-1);
    if (layer.length === 1 && last?.order === 'ordered') last.versions.push(...layer);
    else groups.push({ order: layer.length > 1 ? 'concurrent' : 'ordered', versions: [...layer] });
  }
  return groups;
}

/** The first part of the names, such as `shop:`, if several keys all have it. */
export function prefixOf(keys: readonly Pick<TrafficKey, 'key'>[]): string {
  const [prefix = ''] = /^[^:]+:/u.exec(keys[0]?.key ?? '') ?? [];
  return keys.length > 1 && keys.every(({ key }) => key.startsWith(prefix) && key !== prefix)
    ? prefix
    : '';
}

/** The store's state, if it has no value to show. */
export function storeText({ store, silentStore }: TrafficKey): string | undefined {
  if (store !== undefined) return undefined;
  return silentStore === true ? 'no answer' : 'no value';
}

/** The hottest key that runs update or count in, because a key that is only read has no versions to watch. */
export const defaultKeyOf = (keys: readonly TrafficKey[]): TrafficKey | undefined =>
  keys.find(({ updates, store }) => updates > 0 || store?.shares !== undefined) ?? keys[0];

/** The first of the wanted keys that is listed, or else the default. */
export const followedKeyOf = (
  keys: readonly TrafficKey[],
  wanted: readonly (string | undefined)[],
): TrafficKey | undefined =>
  wanted.flatMap((name) => keys.find(({ key }) => key === name) ?? [])[0] ?? defaultKeyOf(keys);
