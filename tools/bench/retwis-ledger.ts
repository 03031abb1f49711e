/**
 * The tweets that the clients of Retwis have written, against which every timeline is checked.
 */
import type { Follows } from './functions/stateful.ts';

const TIMELINE_LENGTH = 10;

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
