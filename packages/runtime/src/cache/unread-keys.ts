/**
 * Tracks keys that a cache holds only because of a plain put. Even if nothing reads such a key here, every
 * commit of it would be pushed, reported and made stable. To save that work, the cache evicts the key, and
 * for a while does not fetch it again after a put.
 */
import type { Key } from '@stormglass/core';
import { RecentSet } from '../messaging/recent-set.ts';

/** An unread key is evicted once it has received this many pushes. */
const PUSHES_MAX = 2;
/** How many evicted keys are remembered. After a put, a key that is no longer remembered is fetched again. */
const DROPPED_MAX = 10_000;
/**
 * The longest time for which an evicted key is remembered. The key may have received a causal write since,
 * which a put supersedes only if the cache holds that write.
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
