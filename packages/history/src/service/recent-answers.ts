/**
 * Remembers the answers to recent searches, since an open page of the studio repeats its search every few
 * seconds. An answer is used again only while the history cannot have changed it.
 */
import { hash } from 'node:crypto';
import { serialize } from 'node:v8';
import { LRUCache } from 'lru-cache';
import type { BlockStore } from '../store/block-store.ts';

const ANSWERS_MAX = 16;
/** An answer that nobody has asked for in this time is dropped. Counts are polled every 15 s. */
const UNUSED_MS = 20_000;

interface Remembered<Answer> {
  readonly answer: Answer;
  /** The state of the history in which the answer was last right. */
  readonly changes: number;
  readonly edition: object;
  readonly oldest: number;
  readonly newest: number;
}

/** The answers of one kind of search. */
export class RecentAnswers<Answer> {
  readonly #store: BlockStore;
  readonly #known = new LRUCache<string, Remembered<Answer>>({
    max: ANSWERS_MAX,
    ttl: UNUSED_MS,
    ttlAutopurge: true,
  });

  constructor(store: BlockStore) {
    this.#store = store;
  }

  /**
   * @param query everything but the history on which the answer depends
   * @param outlasts whether the answer holds although the blocks from `first` on have been added. By default
   * any change ends it.
   */
  get(
    query: unknown,
    search: () => Answer,
    outlasts?: (answer: Answer, first: number) => boolean,
  ): Answer {
    const { database, edition, oldest, newest, isRebuilding } = this.#store;
    const changes = database.number('SELECT total_changes()');
    const key = hash('sha256', serialize(query));
    const known = this.#known.get(key);
    const holds =
      known?.changes === changes ||
      (known?.edition === edition &&
        known.oldest === oldest &&
        outlasts?.(known.answer, known.newest + 1) === true);
    const answer = holds ? known.answer : search();
    if (!isRebuilding) this.#known.set(key, { answer, changes, edition, oldest, newest });
    return answer;
  }
}
