/**
 * Keys that a cache holds only because of a plain put. If nobody reads such a key here, each commit of it
 * would still be pushed, reported and made stable. So the cache drops the key, and for a while its puts
 * leave it out.
 */
import type { Key } from '@stormglass/core';
import { RecentSet } from '../messaging/recent-set.ts';

/** An unread key is dropped at this push. */
const PUSHES_MAX = 2;
/** Dropped keys that are remembered. A put fetches an older one again. */
const DROPPED_MAX = 10_000;
/**
 * Dropped keys are forgotten after at most this time. Such a key may have received a causal write, which a
 * put replaces only if the cache holds it.
 */
const DROPPED_US_MAX = 60_000_000;

export class UnreadKeys {
  /** The number of pushes of each cached key that has not been read since a put fetched it. */
  readonly pushes = new Map<Key, number>();
  #dropped = new RecentSet(DROPPED_MAX);
  #forgetAtUs = -Infinity;

  /** Counts a push, and returns whether the key has had too many without a read. */
  countPush(key: Key): boolean {
    const before = this.pushes.get(key);
    if (before === undefined) return false;
    this.pushes.set(key, before + 1);
    return before + 1 >= PUSHES_MAX;
  }

  noteDropped(key: Key, nowUs: number): void {
    if (nowUs >= this.#forgetAtUs) {
      this.#dropped = new RecentSet(DROPPED_MAX);
      this.#forgetAtUs = nowUs + DROPPED_US_MAX;
    }
    this.#dropped.add(key);
  }

  wasDropped(key: Key, nowUs: number): boolean {
    return nowUs < this.#forgetAtUs && this.#dropped.has(key);
  }
}
