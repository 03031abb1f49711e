/** A hot key's newest versions, grouped by their order and put into words. Pure. */
import { compareVersions, type TrafficKey, type TrafficVersion } from '@stormglass/contract';
import { LWW_WRITER } from '@stormglass/core';
import { smallVectorsOf } from '../../base/clock-glyph/small-vectors.ts';
import { shortValue } from '../../base/text/short-value.ts';

export interface OrderedGroup {
  readonly order: 'concurrent' | 'ordered' | 'timed';
  readonly versions: readonly TrafficVersion[];
}

const isBefore = (a: TrafficVersion, b: TrafficVersion): boolean =>
  compareVersions(a.version, b.version) === 'before';

/** Layers of versions, oldest first. No version of a layer comes after another one of it. */
function layersOf(versions: readonly TrafficVersion[]): readonly (readonly TrafficVersion[])[] {
  if (versions.length === 0) return [];
  const newest = versions.filter((version) => !versions.some((other) => isBefore(version, other)));
  return [...layersOf(versions.filter((version) => !newest.includes(version))), newest];
}

const isTimestamp = ({ version }: TrafficVersion): boolean =>
  Object.keys(version).every((writer) => writer === LWW_WRITER);

export function groupsOf(versions: readonly TrafficVersion[]): readonly OrderedGroup[] {
  const layers = layersOf(versions);
  if (versions.every(isTimestamp)) return [{ order: 'timed', versions: layers.flat() }];
  const groups: { order: OrderedGroup['order']; versions: TrafficVersion[] }[] = [];
  for (const layer of layers) {
    const last = groups.at(-1);
    if (layer.length === 1 && last?.order === 'ordered') last.versions.push(...layer);
    else groups.push({ order: layer.length > 1 ? 'concurrent' : 'ordered', versions: [...layer] });
  }
  return groups;
}

/** The sibling that a get returns, and then the newest other one. A narrow card shows only the first. */
export function leadingSiblingsOf(
  siblings: readonly TrafficVersion[],
  returned: string | undefined,
): readonly TrafficVersion[] {
  const isReturned = ({ preview, write }: TrafficVersion) =>
    preview === returned && write?.lost !== true;
  const first =
    siblings.findLast(isReturned) ??
    siblings.findLast(({ write }) => write?.lost !== true) ??
    siblings.at(-1);
  return first === undefined
    ? []
    : [first, ...siblings.filter((sibling) => sibling !== first).slice(-1)];
}

export const storedOf = ({ versions = [] }: TrafficKey): readonly TrafficVersion[] =>
  versions.filter(({ stored }) => stored);

/** The small numbers of a key's versions, which the picture and the table share. */
export const vectorsOf = (key: TrafficKey) =>
  smallVectorsOf(
    (key.versions ?? []).map(({ version, write }) => ({ version, writer: write?.worker })),
    leadingSiblingsOf(storedOf(key), key.store?.preview).map(({ version }) => version),
  );

/** The first part of the names, such as `shop:`, if several keys all have it. */
export function prefixOf(keys: readonly Pick<TrafficKey, 'key'>[]): string {
  const [prefix = ''] = /^[^:]+:/u.exec(keys[0]?.key ?? '') ?? [];
  return keys.length > 1 && keys.every(({ key }) => key.startsWith(prefix) && key !== prefix)
    ? prefix
    : '';
}

const FIGURE_LENGTH_MAX = 8;

/** The sentence about the store's siblings, if it has any. */
export function siblingsText(stored: readonly TrafficVersion[]): string | undefined {
  if (stored.length < 2) return undefined;
  const shared = (previewOf: (one: TrafficVersion) => string | undefined) => {
    const [only, ...others] = new Set(stored.map(previewOf));
    return only !== undefined && others.length === 0 && only.length <= FIGURE_LENGTH_MAX
      ? shortValue(only)
      : undefined;
  };
  const [read, put] = [
    shared(({ write }) => write?.read?.preview),
    shared(({ preview }) => preview),
  ];
  if (read === undefined || put === undefined) return `${stored.length} concurrent values`;
  return stored.length === 2
    ? `Both read ${read}, and both put ${put}.`
    : `${stored.length} runs read ${read}, and put ${put}.`;
}

/** The store's state, if it has no value to show. */
export function storeText({ store, silentStore }: TrafficKey): string | undefined {
  if (store !== undefined) return undefined;
  return silentStore === true ? 'no answer' : 'no value';
}
