/**
 * Sums up the interleavings of a search.
 */
import type { BlindSpot, SearchResult } from '@stormglass/contract/lab';
import { compareTexts, type Key } from '@stormglass/core';
import type { PlayedInterleaving } from '../rules/played-interleaving.ts';
import type { InterleavingOutcome } from './experiment-walk.ts';

const KEYS_LISTED_MAX = 1_000;
const STORE_PATH = /^(?:keys|siblings)\b/u;

export class InterleavingCounts {
  tried = 0;
  unjudged = 0;
  retried = 0;
  unfinished = 0;
  unfinishedReason: string | undefined;
  readonly #blindSpots = new Set<BlindSpot>();

  add({ verdict, isRetried, unfinishedReason }: InterleavingOutcome): void {
    this.tried += 1;
    if (verdict.status === 'unjudged') this.unjudged += 1;
    if (isRetried) this.retried += 1;
    if (unfinishedReason !== undefined) this.unfinished += 1;
    this.unfinishedReason ??= unfinishedReason;
    for (const spot of verdict.blindSpots ?? []) this.#blindSpots.add(spot);
  }

  get summary() {
    const { tried, unjudged, retried, unfinished, unfinishedReason } = this;
    const blindSpots = this.#blindSpots.size === 0 ? undefined : [...this.#blindSpots];
    return { tried, unjudged, retried, unfinished, unfinishedReason, blindSpots };
  }
}

/** The names that a rule asked for in vain, over all interleavings. */
export class MissingNames {
  readonly #storedKeys = new Set<Key>();
  readonly #askedKeys = new Set<Key>();
  #paths: string[] | undefined;

  add(
    { states }: PlayedInterleaving,
    { verdict: { status, missing, missingKeys = [] } }: InterleavingOutcome,
  ): void {
    for (const keys of new Set(states.map((state) => state.keys)))
      for (const { key } of keys) this.#storedKeys.add(key);
    if (status === 'unjudged') return;
    for (const key of missingKeys) this.#askedKeys.add(key);
    this.#paths = (this.#paths ?? missing).filter(
      (path) => missing.includes(path) && !STORE_PATH.test(path),
    );
  }

  get summary(): Pick<SearchResult, 'missing' | 'missingKeys' | 'keys'> {
    return {
      missing: this.#paths ?? [],
      missingKeys: [...this.#askedKeys].filter((key) => !this.#storedKeys.has(key)),
      keys: [...this.#storedKeys].toSorted(compareTexts).slice(0, KEYS_LISTED_MAX),
    };
  }
}
