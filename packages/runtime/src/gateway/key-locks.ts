/**
 * A readers-writer lock for each key, first come first served.
 */
import type { Key } from '@stormglass/core';

interface Lock {
  /** How many callers hold the lock or wait for it. */
  users: number;
  lastExclusive: Promise<unknown> | undefined;
  /** The shared users that arrived after `lastExclusive`. */
  readonly shared: Set<Promise<unknown>>;
}

export class KeyLocks {
  readonly #locks = new Map<Key, Lock>();

  hold<T>(key: Key, mode: 'shared' | 'exclusive', work: () => Promise<T>): Promise<T> {
    const lock = this.#locks.get(key) ?? { users: 0, lastExclusive: undefined, shared: new Set() };
    this.#locks.set(key, lock);
    const before = mode === 'exclusive' ? [...lock.shared] : [];
    if (lock.lastExclusive !== undefined) before.push(lock.lastExclusive);
    const done = before.length === 0 ? work() : Promise.allSettled(before).then(work);
    if (mode === 'exclusive') {
      lock.lastExclusive = done;
      lock.shared.clear();
    } else lock.shared.add(done);
    const release = (): void => {
      lock.shared.delete(done);
      if (lock.lastExclusive === done) lock.lastExclusive = undefined;
      lock.users -= 1;
      if (lock.users === 0) this.#locks.delete(key);
    };
    lock.users += 1;
    done.then(release, release);
    return done;
  }
}
