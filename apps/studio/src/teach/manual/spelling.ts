/** The words of the manual, to complete a word that is being typed and to correct a typo. Pure. */
import SearchableMap from 'minisearch/SearchableMap';

const sortedLetters = (word: string): string => word.split('').toSorted().join('');

export class Spelling {
  /** By word in lower case, how often it occurs. */
  readonly #counts = new SearchableMap<number>();

  constructor(counts: ReadonlyMap<string, number>) {
    for (const [word, count] of counts)
      this.#counts.update(word.toLowerCase(), (sum = 0) => sum + count);
  }

  /** The most frequent word with this beginning. */
  complete(beginning: string): string | undefined {
    return [...this.#counts.atPrefix(beginning)].toSorted(([, a], [, b]) => b - a)[0]?.[0];
  }

  /**
   * The nearest word. A short word may have one typo and a long one two; more would turn a word that the
   * manual lacks into an unrelated one. Swapped letters are one typo.
   */
  correct(typed: string): string | undefined {
    if (typed.length < 4 || /^\d+$/u.test(typed)) return undefined;
    const letters = sortedLetters(typed);
    const near = Array.from(this.#counts.fuzzyGet(typed, 2), ([word, [count, edits]]) => ({
      word,
      count,
      typos: sortedLetters(word) === letters ? 1 : edits,
    }));
    return near
      .filter(({ typos }) => typos <= (typed.length < 9 ? 1 : 2))
      .toSorted((a, b) => a.typos - b.typos || b.count - a.count)[0]?.word;
  }
}
