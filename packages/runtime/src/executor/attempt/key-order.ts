/**
 * Keeps a call's accesses to each key in the order in which the function requested them, whether or not it
 * awaited them. A request carries the call's session as of the time it is sent. If it were sent before an
 * earlier write of the key was answered, it would neither see nor replace that write. Accesses to other keys
 * do not wait.
 */
import type { Key } from '@stormglass/core';
import type { Pieces } from '../../turns/pieces.ts';
import { StepQueue } from '../../turns/step-queue.ts';

interface Access {
  readonly keys: readonly Key[];
  /** Calls `end` when later accesses to the keys may begin. `reply` runs before the waiting accesses do. */
  readonly begin: (end: (reply?: () => void) => void) => void;
  /** How many of its keys are still in use by an earlier access. */
  keysAwaited: number;
  /** The next access of each key. */
  readonly followers: Access[];
}

export class KeyOrder {
  /** By key, the last access, until it has ended. */
  readonly #last = new Map<Key, Access>();
  readonly #ready: StepQueue;
  /**
   * Queues a flush or a list that is waiting for earlier accesses, and everything that the call has requested
   * since.
   */
  readonly #behindFlush: StepQueue;
  #onAllEnded: (() => void) | undefined;
  #isClosed = false;

  constructor(pieces: Pieces) {
    this.#ready = new StepQueue(pieces);
    this.#behindFlush = new StepQueue(pieces);
  }

  /** Begins a write, which calls `end` once the call's session has its outcome. */
  write(key: Key, begin: Access['begin']): void {
    this.#behindFlush.afterSteps(() => this.#add([key], begin));
  }

  /** Sends a read after the earlier writes of its keys. Later writes wait only until it is sent. */
  read(keys: readonly Key[], send: () => void): void {
    this.#behindFlush.afterSteps(() => {
      if (!keys.some((key) => this.#last.has(key))) send();
      else {
        this.#add([...new Set(keys)], (end) => {
          send();
          end();
        });
      }
    });
  }

  /** Sends a flush, or begins a list, when the session has all earlier writes, and none of the later ones. */
  flush(send: () => void): void {
    this.alone((end) => {
      send();
      end();
    });
  }

  /** Like {@link flush}, for a query. Later accesses wait until it calls `end`. */
  alone(begin: (end: () => void) => void): void {
    this.#behindFlush.add((next) => {
      const beginNow = (): void => {
        this.#onAllEnded = undefined;
        begin(next);
      };
      if (this.#last.size === 0) beginNow();
      else this.#onAllEnded = beginNow;
    });
  }

  /** Begins no further access: the call has ended. */
  close(): void {
    this.#isClosed = true;
    this.#ready.clear();
    this.#behindFlush.clear();
  }

  #add(keys: readonly Key[], begin: Access['begin']): void {
    const access: Access = { keys, begin, keysAwaited: 0, followers: [] };
    for (const key of keys) {
      const before = this.#last.get(key);
      this.#last.set(key, access);
      if (before === undefined) continue;
      before.followers.push(access);
      access.keysAwaited += 1;
    }
    if (access.keysAwaited === 0) this.#begin(access);
  }

  #begin(access: Access): void {
    access.begin((reply) => {
      // Free the keys first: the reply resumes the function, whose next access then need not wait.
      for (const key of access.keys) if (this.#last.get(key) === access) this.#last.delete(key);
      reply?.();
      if (this.#isClosed) return;
      for (const follower of access.followers) {
        follower.keysAwaited -= 1;
        if (follower.keysAwaited === 0) this.#ready.addAction(() => this.#begin(follower));
      }
      if (this.#last.size === 0) this.#onAllEnded?.();
    });
  }
}
