/** The contents of the two lower floors of the picture. */
import type { Key, MachineId, WorkerId } from '@stormglass/core';
import type { ReactNode } from 'react';
import type { ShownCopy } from '../caches-and-store/Cards.tsx';

export interface HeldKey extends ShownCopy {
  readonly name: Key;
  readonly href?: string | undefined;
}

export interface CacheContents {
  readonly worker: WorkerId;
  /** Only on a cluster. */
  readonly machine?: MachineId | undefined;
  readonly href?: string | undefined;
  readonly summary?: ReactNode;
  /** The first one is the followed key. */
  readonly held?: readonly HeldKey[] | undefined;
}

const CARDS_MAX = 4;
const byName = new Intl.Collator('en', { numeric: true }).compare;

/**
 * The caches of each card, in the order of their workers. Beyond four caches, those of one machine share a
 * card. Neighbours share one while there are still too many.
 */
export function sharedCardsOf(
  caches: readonly CacheContents[],
  cardsMax = CARDS_MAX,
): CacheContents[][] {
  const sorted = caches.toSorted((a, b) => byName(a.worker, b.worker));
  if (sorted.length <= cardsMax) return sorted.map((cache) => [cache]);
  const groups = [...Map.groupBy(sorted, ({ machine, worker }) => machine ?? worker).values()];
  const cards = Math.min(cardsMax, groups.length);
  const shared = Map.groupBy(groups, (_, at) => Math.floor((at * cards) / groups.length));
  return [...shared.values()].map((some) => some.flat());
}

/** `Cache of w1`, `Caches of m2`, `Caches of w5 to w8`. */
export function cardTitleOf(caches: readonly CacheContents[]): string {
  if (caches.length === 1) return `Cache of ${caches[0]?.worker}`;
  const names = [...new Set(caches.map(({ machine, worker }) => machine ?? worker))];
  return `Caches of ${names.length > 2 ? `${names[0]} to ${names.at(-1)}` : names.join(' and ')}`;
}
