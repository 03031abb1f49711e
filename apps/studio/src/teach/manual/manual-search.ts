/** Finds the sections of the manual that answer a query. Pure. */
import MiniSearch from 'minisearch';
import { type Excerpt, excerptOf } from './excerpt.ts';
import { CONTENTS_PAGE } from './parse-page.ts';
import {
  isFiller,
  partsOf,
  synonymOf,
  termOf,
  termsOf,
  weightOf,
  type Weights,
  wordsOf,
} from './search-terms.ts';
import { type Section, sectionsOf } from './sections.ts';
import { Spelling } from './spelling.ts';

const HITS_MAX = 20;
/** A section with less than this share of the best score is left out. */
const WEAKEST = 0.2;
/** Pasted text is cut here, so that a search stays quick. */
const WORDS_MAX = 24;
const BOOST = { heading: 2, tasks: 2, names: 0.7, pageTitle: 0.7, text: 1 };
/** Pages on errors and on the inner workings. Those that say how to do something come first. */
const SECOND_CHOICE = /^(?:reference\/errors$|internals\/)/u;
const SECOND_CHOICE_BOOST = 0.7;
/** The higher this is, the more a term in a heading or a task counts than a passing mention. */
const SATURATION = 4;
/** A word in fewer sections than this counts no more for it: it is often only an example. */
const RARE_SECTIONS = 8;
const SYNONYM_BOOST = 0.7;
/** A name counts for more than the words that it is made of. */
const NAME_BOOST = 3;
/** The gain of a section whose task has the whole query. */
const TASK_GAIN = 1.2;
/** The gain of a section with the whole query in one passage. */
const PASSAGE_GAIN = 0.4;
/** The gain of a section whose heading is the query. */
const HEADING_GAIN = 2;
/** Only so many sections are read for those gains. */
const CANDIDATES = 80;

type Entry = Record<keyof typeof BOOST, string> & { readonly id: number };

interface Hit extends Pick<Section, 'address' | 'pageTitle' | 'heading'> {
  readonly excerpt: Excerpt;
}

export interface Found {
  /** The best first. */
  readonly hits: readonly Hit[];
  /** The words that were searched in place of typos. */
  readonly corrections: readonly { readonly typed: string; readonly meant: string }[];
  /** The typed words that no section has. */
  readonly missing: readonly string[];
}

/** By address, the rows of the contents that link to a section. They have the words that readers ask with. */
function tasksOf(contents: readonly Section[]): ReadonlyMap<string, readonly string[]> {
  const tasks = new Map<string, string[]>();
  const rows = contents.flatMap(({ passages }) => passages).filter(({ kind }) => kind === 'row');
  for (const { text, links } of rows)
    for (const { address } of links) tasks.set(address, [...(tasks.get(address) ?? []), text]);
  return tasks;
}

/** The same for `too-many-runs` and "what is too many runs". */
const topicOf = (words: readonly string[]): string =>
  termOf(
    words
      .flatMap(partsOf)
      .filter((word) => !isFiller(word))
      .join(''),
  );

const sum = (numbers: Iterable<number>): number => [...numbers].reduce((a, b) => a + b, 0);

export class ManualSearch {
  readonly #sections: readonly Section[];
  readonly #tasks: ReadonlyMap<string, readonly string[]>;
  readonly #index: MiniSearch<Entry>;
  readonly #spelling: Spelling;

  /** @param pages their Markdown, by file */
  constructor(pages: ReadonlyMap<string, string>) {
    const all = [...pages].flatMap(([file, text]) => sectionsOf(file, text));
    this.#tasks = tasksOf(all.filter(({ page }) => page === CONTENTS_PAGE).slice(1));
    this.#sections = all.filter(({ page }) => page !== CONTENTS_PAGE);
    const counts = new Map<string, number>();
    this.#index = new MiniSearch<Entry>({
      fields: Object.keys(BOOST),
      tokenize: wordsOf,
      processTerm: (word) => {
        counts.set(word, (counts.get(word) ?? 0) + 1);
        return termsOf(word);
      },
      searchOptions: { boost: BOOST, processTerm: (term) => term },
    });
    this.#index.addAll(
      this.#sections.map(({ address, heading, pageTitle, passages }, id) => ({
        id,
        heading,
        pageTitle,
        tasks: this.#tasks.get(address)?.join(' ') ?? '',
        names: passages.flatMap(({ names }) => names).join(' '),
        text: passages.map(({ text }) => text).join(' '),
      })),
    );
    this.#spelling = new Spelling(counts);
  }

  search(query: string): Found {
    const { words, corrections, missing } = this.#spell(query);
    const scores = new Map<Section, number>();
    const weights = new Map<string, number>();
    // Each term is looked up alone, and counts by its rarity in the whole manual. In one look-up, a
    // question's common words would favour long sections, and headings that happen to have one.
    for (const [term, boost] of this.#termsOf(words)) {
      const results = this.#index.search(term);
      if (results.length === 0) continue;
      const rarity = Math.log(1 + this.#sections.length / Math.max(results.length, RARE_SECTIONS));
      const weight = boost * rarity;
      weights.set(term, weight);
      for (const { id, score } of results) {
        const section = this.#sections[Number(id)];
        const share = score / (score + SATURATION * rarity);
        if (section) scores.set(section, (scores.get(section) ?? 0) + weight * share);
      }
    }
    const hits = [...scores]
      .toSorted(([, a], [, b]) => b - a)
      .slice(0, CANDIDATES)
      .map(([section, score]) => ({
        section,
        score: score * this.#boostOf(section, words, weights),
      }))
      .toSorted((a, b) => b.score - a.score)
      .filter(({ score }, at, [best]) => at < HITS_MAX && score >= WEAKEST * (best?.score ?? 0))
      .map(({ section: { address, pageTitle, heading, passages } }) => {
        const excerpt = excerptOf(passages, weights);
        return { address, pageTitle, heading, excerpt };
      });
    return { hits, corrections, missing };
  }

  #boostOf(
    { address, page, heading, passages }: Section,
    words: readonly string[],
    weights: Weights,
  ): number {
    const coverage = (texts: readonly string[]) =>
      (Math.max(0, ...texts.map((text) => weightOf(text, weights))) / sum(weights.values())) ** 2;
    return (
      (SECOND_CHOICE.test(page) ? SECOND_CHOICE_BOOST : 1) +
      (topicOf(wordsOf(heading)) === topicOf(words) ? HEADING_GAIN : 0) +
      TASK_GAIN * coverage(this.#tasks.get(address) ?? []) +
      PASSAGE_GAIN * coverage(passages.map(({ text }) => text))
    );
  }

  #has(word: string): boolean {
    const term = termOf(word);
    return this.#index.search(`${term} ${synonymOf(term) ?? ''}`).length > 0;
  }

  /** The words of a query, as the manual spells them. */
  #spell(query: string) {
    const typedWords = wordsOf(query).slice(0, WORDS_MAX);
    const corrections: { typed: string; meant: string }[] = [];
    const missing: string[] = [];
    const spell = (typed: string, isUnfinished: boolean): string[] => {
      if (isFiller(typed) || this.#has(typed)) return [typed];
      const lower = typed.toLowerCase();
      const completed = isUnfinished ? this.#spelling.complete(lower) : undefined;
      if (completed !== undefined) return [completed];
      const meant = this.#spelling.correct(lower);
      if (meant !== undefined) {
        corrections.push({ typed, meant });
        return [meant];
      }
      missing.push(typed);
      return partsOf(typed).filter((part) => this.#has(part));
    };
    const words = typedWords.flatMap((typed, at) =>
      spell(typed, at === typedWords.length - 1 && query.endsWith(typed)),
    );
    // Fillers alone are searched only if nothing else was typed.
    const isTopicMissing = missing.length > 0 && words.every(isFiller);
    return { words: isTopicMissing ? [] : words, corrections, missing };
  }

  /** The terms to look up, each with its boost. */
  #termsOf(words: readonly string[]): ReadonlyMap<string, number> {
    const topics = words.every(isFiller) ? words : words.filter((word) => !isFiller(word));
    const boosts = new Map(topics.flatMap(termsOf).map((term) => [term, 1]));
    for (const [at, word] of words.entries()) {
      const synonym = synonymOf(termOf(word));
      if (synonym !== undefined && !boosts.has(synonym)) boosts.set(synonym, SYNONYM_BOOST);
      if (partsOf(word).length > 1) boosts.set(termOf(word), NAME_BOOST);
      // The manual may write "roll back" as `rollback`, and "too many runs" as `too-many-runs`.
      if (at > 0 && !isFiller(words[at - 1] ?? ''))
        boosts.set(termOf(words.slice(at - 1, at + 1).join('')), 1);
    }
    if (words.length > 2) boosts.set(termOf(words.join('')), NAME_BOOST);
    return boosts;
  }
}
