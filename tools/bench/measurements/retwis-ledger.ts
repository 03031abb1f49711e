/**
 * The tweets that the clients of Retwis have written, against which every timeline is checked.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Follows } from '../contestants/functions/stateful.ts';

const TIMELINE_LENGTH = 10;
const READ_BACK_KEYS = 500;

export interface Tweet {
  readonly id: string;
  readonly user: number;
  readonly text: string;
  readonly replyTo: string | null;
  /** In a timeline: the text of the tweet that this one answers, or `null` if that could not be read. */
  readonly original?: string | null;
}

export class Ledger {
  readonly #followees: ReadonlyMap<number, readonly number[]>;
  readonly #tweets = new Map<string, Tweet>();
  readonly #acknowledged = new Set<string>();
  /** User → the id of their last acknowledged tweet. */
  readonly #newest = new Map<number, string>();

  constructor(follows: Follows) {
    this.#followees = new Map(follows);
  }

  /** Makes the next tweet, with the time from which `postTweet` derives its id. */
  draft(user: number, replyTo: string | null): Tweet & { readonly now: number } {
    const now = this.#tweets.size + 1;
    const id = `${String(now).padStart(7, '0')}-${user}`;
    const tweet = { id, user, text: `Post ${now}`, replyTo, now };
    this.#tweets.set(id, tweet);
    return tweet;
  }

  acknowledge({ id, user }: Tweet, answer: unknown): void {
    if (answer !== id) throw new Error(`The tweet ${id} was saved as ${String(answer)}.`);
    this.#newest.set(user, id);
    this.#acknowledged.add(id);
  }

  /**
   * Throws unless the store has every acknowledged tweet as it was written. Resolves with the number of
   * tweets.
   * @param read returns the values of keys, in their order
   */
  async readBack(read: (keys: readonly string[]) => Promise<readonly unknown[]>): Promise<number> {
    const tweets = [...this.#tweets.values()].filter(({ id }) => this.#acknowledged.has(id));
    for (let at = 0; at < tweets.length; at += READ_BACK_KEYS) {
      const page = tweets.slice(at, at + READ_BACK_KEYS);
      const values = await read(page.map(({ id }) => `tweet:${id}`));
      for (const [index, { id, user, text, replyTo }] of page.entries()) {
        if (isDeepStrictEqual(values[index], { id, user, text, replyTo })) continue;
        const found = JSON.stringify(values[index] ?? null);
        throw new Error(`The tweet ${id} was acknowledged, but the store has ${found}.`);
      }
    }
    return tweets.length;
  }

  /** The id of the newest acknowledged tweet that belongs in the user's timeline. */
  newestFor(user: number): string {
    let newest = '';
    for (const followee of this.#followees.get(user) ?? []) {
      const id = this.#newest.get(followee) ?? '';
      if (id > newest) newest = id;
    }
    return newest;
  }

  /**
   * Throws unless the timeline has ten tweets of followees as they were written, newest first.
   * @param mayBeFractured whether the level lets a reader find a tweet's id before the tweet itself
   */
  check(user: number, timeline: readonly Tweet[], mayBeFractured = false): 'whole' | 'fractured' {
    const followees = this.#followees.get(user) ?? [];
    const isRight = ({ id, text, replyTo, original }: Tweet, at: number): boolean => {
      const written = this.#tweets.get(id);
      if (written === undefined || written.text !== text || written.replyTo !== replyTo)
        return false;
      if (!followees.includes(written.user) || id <= (timeline[at + 1]?.id ?? '')) return false;
      return replyTo === null || original === null || original === this.#tweets.get(replyTo)?.text;
    };
    const isWhole = timeline.length >= Math.min(TIMELINE_LENGTH, followees.length);
    if (!(isWhole || (mayBeFractured && timeline.length > 0)) || !timeline.every(isRight))
      throw new Error(`The timeline of user ${user} is wrong: ${JSON.stringify(timeline)}`);
    return isWhole ? 'whole' : 'fractured';
  }
}
