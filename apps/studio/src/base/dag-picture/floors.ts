/** The contents of the two lower floors of the picture. */
import type { Key, MachineId, WorkerId } from '@stormglass/core';
import type { ReactNode } from 'react';
import type { CopyVersion } from '../clock-glyph/Copy.tsx';
import type { MarkKind } from '../ui/mark-shapes.ts';

/** One key in a cache. */
export interface HeldKey {
  readonly key: Key;
  /** The key's name without the prefix that the store's floor names. */
  readonly name?: string | undefined;
  /** Replaces the key's name. */
  readonly label?: ReactNode;
  readonly mark?: MarkKind | undefined;
  readonly value?: ReactNode;
  readonly version?: CopyVersion | undefined;
  /** Stands below the version. */
  readonly note?: ReactNode;
}

export interface CacheCard {
  readonly worker: WorkerId;
  /** Only on a cluster. */
  readonly machine?: MachineId | undefined;
  readonly href?: string | undefined;
  readonly summary?: ReactNode;
  readonly isCurrent?: boolean | undefined;
  /** The first one is the followed key. */
  readonly held?: readonly HeldKey[] | undefined;
}

export interface StoreTile extends HeldKey {
  readonly isBad?: boolean | undefined;
  readonly href?: string | undefined;
}

const CARDS_MAX = 4;
const byName = new Intl.Collator('en', { numeric: true }).compare;

/**
 * The caches of each card, in the order of their workers. Beyond four caches, those of one machine share a
 * card. Neighbours share one while there are still too many.
 */
export function sharedCardsOf(caches: readonly CacheCard[], cardsMax = CARDS_MAX): CacheCard[][] {
  const sorted = caches.toSorted((a, b) => byName(a.worker, b.worker));
  if (sorted.length <= cardsMax) return sorted.map((cache) => [cache]);
  const groups = [...Map.groupBy(sorted, ({ machine, worker }) => machine ?? worker).values()];
  const cards = Math.min(cardsMax, groups.length);
  const shared = Map.groupBy(groups, (_, at) => Math.floor((at * cards) / groups.length));
  return [...shared.values()].map((some) => some.flat());
}

/** `Cache of w1`, `Caches of m2`, `Caches of w5 to w8`. */
export function cardTitleOf(caches: readonly CacheCard[]): string {
  if (caches.length === 1) return `Cache of ${caches[0]?.worker}`;
  const names = [...new Set(caches.map(({ machine, worker }) => machine ?? worker))];
  return `Caches of ${names.length > 2 ? `${names[0]} to ${names.at(-1)}` : names.join(' and ')}`;
}
