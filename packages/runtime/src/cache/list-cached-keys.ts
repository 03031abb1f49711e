/**
 * Lists a page of a cache's keys for display. It makes one pass over the key names and sorts only the
 * candidates for the page.
 */
import {
  type CachedKey,
  siblingCountOf,
  toVersionVector,
  valuePreviewOf,
} from '@stormglass/contract';
import {
  compareTexts,
  containing,
  etagOf,
  type Key,
  localName,
  qualify,
  spaceOf,
} from '@stormglass/core';
import type { MessageOf } from '../protocol/role-message.ts';
import type { CacheEntry, CachedVersions } from './cached-versions.ts';

function cachedKeyOf(key: Key, { latest, version }: CacheEntry): CachedKey {
  if (latest === 'absent') return { key, version: {}, siblings: 0 };
  return {
    key,
    version: toVersionVector(version),
    etag: etagOf(latest),
    siblings: siblingCountOf(latest),
    preview: valuePreviewOf(latest),
  };
}

export function listCachedKeys(
  versions: CachedVersions,
  { space, contains, after, limit }: Omit<MessageOf<'cache.list'>, 'type' | 'request' | 'from'>,
): Omit<MessageOf<'listed'>, 'type' | 'request'> {
  const matchesSearch = containing(contains);
  let first: Key[] = [];
  /** Keys that sort after this bound cannot be on the page. */
  let bound: Key | undefined;
  let total = 0;
  let remaining = 0;
  for (const qualified of versions.all()) {
    if (spaceOf(qualified) !== space) continue;
    const key = localName(qualified);
    if (!matchesSearch(key)) continue;
    total += 1;
    if (after !== undefined && compareTexts(key, after) <= 0) continue;
    remaining += 1;
    if (bound !== undefined && compareTexts(key, bound) > 0) continue;
    if (first.push(key) < 2 * limit) continue;
    first = first.toSorted(compareTexts).slice(0, limit);
    bound = first.at(-1);
  }
  const keys = first
    .toSorted(compareTexts)
    .slice(0, limit)
    .flatMap((key) => {
      const entry = versions.peek(qualify(space, key));
      return entry === undefined ? [] : [cachedKeyOf(key, entry)];
    });
  return { keys, total, hasMore: remaining > limit };
}
