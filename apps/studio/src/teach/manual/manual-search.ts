/** Finds the sections of the manual that answer a query. Pure. */
import MiniSearch from 'minisearch';
import { type Excerpt, excerptOf } from './excerpt.ts';
import { folderOf } from './parse-page.ts';
import { isSignpost, type ReaderWords, readerWordsOf } from './reader-words.ts';
import {
  isFiller,
  partsOf,
  phraseOf,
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
const BOOST = { heading: 2, tasks: 2, linkTexts: 1, names: 0.7, pageTitle: 0.7, text: 1 };
/** By folder, the worth of its sections. Most readers build a service. */
const FOLDER_BOOST = new Map([
  ['guides', 1.1],
  ['results', 0.8],
]);
/** The share that a section gets of its page's score, since a question may have words of several sections. */
const PAGE_SHARE = 0.3;
/** Each further section of one page counts so much less, which leaves room for other pages. */
const SAME_PAGE = 0.85;
/** The higher this is, the more a term in a heading or a task counts than a passing mention. */
const SATURATION = 4;
/** A word in fewer sections than this counts no more for it: it is often only an example. */
const RARE_SECTIONS = 16;
const SYNONYM_BOOST = 0.7;
/** The numbers of words that a phrase with a synonym may have. */
const PHRASE_LENGTHS = [2, 3];
/** A name counts for more than the words that it is made of. */
const NAME_BOOST = 3;
/** The gain of a section whose task has the whole query. */
const TASK_GAIN = 1.2;
/** The gain of a section with the whole query in one passage. */
const PASSAGE_GAIN = 0.4;
/** The gain of a section whose heading is the query. */
const HEADING_GAIN = 2;
/** The gain of a section with a row that defines the query. */
const DEFINITION_GAIN = 1;
/** Only so many sections are read for those gains. */
const CANDIDATES = 80;

type Entry = Record<keyof typeof BOOST, string> & { readonly id: number };

/** A term of a query. With its synonyms it is as common as all of them together. */
interface LookUp {
  readonly term: string;
  readonly boost: number;
  readonly synonyms: readonly string[];
}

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

/** The same for `too-many-runs` and "what is too many runs". */
const topicOf = (words: readonly string[]): string =>
  termOf(
    words
      .flatMap(partsOf)
      .filter((word) => !isFiller(word))
      .join(''),
  );

const add = <Key>(sums: Map<Key, number>, key: Key, amount: number) =>
  sums.set(key, (sums.get(key) ?? 0) + amount);

type Scored = readonly [section: Section, score: number];

const bestFirst = (scored: readonly Scored[]): Scored[] => scored.toSorted(([, a], [, b]) => b - a);

export class ManualSearch {
  readonly #sections: readonly Section[];
  readonly #readerWords: ReaderWords;
  readonly #index: MiniSearch<Entry>;
  readonly #spelling: Spelling;

  /** @param pages their Markdown, by file */
  constructor(pages: ReadonlyMap<string, string>) {
    const all = [...pages].flatMap(([file, text]) => sectionsOf(file, text));
    this.#readerWords = readerWordsOf(all);
    this.#sections = all.filter((section) => !isSignpost(section));
    const { tasks, linkTexts } = this.#readerWords;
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
        tasks: tasks.get(address)?.join(' ') ?? '',
        linkTexts: linkTexts.get(address)?.join(' ') ?? '',
        names: passages.flatMap(({ names }) => names).join(' '),
        text: passages.map(({ text }) => text).join(' '),
      })),
    );
    this.#spelling = new Spelling(counts);
  }

  search(query: string): Found {
    const { words, corrections, missing } = this.#spell(query);
    const { scores, ...terms } = this.#match(words);
    const candidates = bestFirst(scores)
      .slice(0, CANDIDATES)
      .map(([section, score]) => [section, score * this.#boostOf(section, words, terms)] as const);
    const ranked = bestFirst(candidates).filter(
      ([, score], _at, [best]) => score >= WEAKEST * (best?.[1] ?? 0),
    );
    const hits = bestFirst(
      ranked.map(([section, score], at) => {
        const before = ranked.slice(0, at).filter(([{ page }]) => page === section.page);
        return [section, score * SAME_PAGE ** before.length] as const;
      }),
    )
      .slice(0, HITS_MAX)
      .map(([{ address, pageTitle, heading, passages }]) => {
        const excerpt = excerptOf(passages, terms.weights);
        return { address, pageTitle, heading, excerpt };
      });
    return { hits, corrections, missing };
  }

  /**
   * Scores the sections that have a term of the query. Each term is looked up alone, and counts by its
   * rarity in the whole manual. In one look-up, a question's common words would favour long sections, and
   * headings that happen to have one.
   */
  #match(words: readonly string[]) {
    const ofSections = new Map<Section, number>();
    const ofPages = new Map<string, number>();
    const weights = new Map<string, number>();
    let totalWeight = 0;
    for (const { term, boost, synonyms } of this.#lookUpsOf(words)) {
      const results = this.#sectionsWith(term, synonyms);
      if (results.length === 0) continue;
      const rarity = Math.log(1 + this.#sections.length / Math.max(results.length, RARE_SECTIONS));
      totalWeight += boost * rarity;
      for (const word of [...synonyms, term]) weights.set(word, boost * rarity);
      const pages = new Set<string>();
      for (const [section, score] of results) {
        const gain = (boost * rarity * score) / (score + SATURATION * rarity);
        add(ofSections, section, gain);
        // The results come best first, and a page counts with its best section.
        if (!pages.has(section.page)) add(ofPages, section.page, gain);
        pages.add(section.page);
      }
    }
    const scores = Array.from(ofSections, ([section, score]): Scored => [
      section,
      score + PAGE_SHARE * (ofPages.get(section.page) ?? 0),
    ]);
    return { scores, weights, totalWeight };
  }

  /** The sections with a term or one of its synonyms, the best first. Each counts with its best one. */
  #sectionsWith(term: string, synonyms: readonly string[]): Scored[] {
    const scores = new Map<Section, number>();
    for (const word of [term, ...synonyms]) {
      const boost = word === term ? 1 : SYNONYM_BOOST;
      for (const { id, score } of this.#index.search(word)) {
        const section = this.#sections[Number(id)];
        if (section) scores.set(section, Math.max(scores.get(section) ?? 0, boost * score));
      }
    }
    return bestFirst([...scores]);
  }

  #boostOf(
    { address, page, heading, passages }: Section,
    words: readonly string[],
    { weights, totalWeight }: { readonly weights: Weights; readonly totalWeight: number },
  ): number {
    const coverage = (texts: readonly string[]) =>
      Math.min(1, Math.max(0, ...texts.map((text) => weightOf(text, weights))) / totalWeight) ** 2;
    const topic = topicOf(words);
    const isTopic = (text: string) => topicOf(wordsOf(text)) === topic;
    const gains =
      (isTopic(heading) ? HEADING_GAIN : 0) +
      (passages.some(({ names }) => names.some(isTopic)) ? DEFINITION_GAIN : 0) +
      TASK_GAIN * coverage(this.#readerWords.tasks.get(address) ?? []) +
      PASSAGE_GAIN * coverage(passages.map(({ text }) => text));
    return (FOLDER_BOOST.get(folderOf(page)) ?? 1) * (1 + gains);
  }

  #has(word: string): boolean {
    const term = termOf(word);
    const phrases = [...this.#readerWords.synonyms.keys()];
    return (
      phrases.some((phrase) => phrase.split(' ').includes(term)) ||
      this.#index.search(term).length > 0
    );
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

  #lookUpsOf(words: readonly string[]): LookUp[] {
    const topics = words.every(isFiller) ? words : words.filter((word) => !isFiller(word));
    const boosts = new Map(topics.flatMap(termsOf).map((term) => [term, 1]));
    const { synonyms } = this.#readerWords;
    for (const [at, word] of words.entries()) {
      const endingHere = (length: number) => words.slice(Math.max(0, at + 1 - length), at + 1);
      for (const phrase of PHRASE_LENGTHS.map((length) => phraseOf(endingHere(length))))
        if (synonyms.has(phrase)) boosts.set(phrase, 1);
      if (partsOf(word).length > 1) boosts.set(termOf(word), NAME_BOOST);
      // The manual may write "roll back" as `rollback`, and "too many runs" as `too-many-runs`.
      if (at > 0 && !isFiller(words[at - 1] ?? '')) boosts.set(termOf(endingHere(2).join('')), 1);
    }
    if (words.length > 2) boosts.set(termOf(words.join('')), NAME_BOOST);
    return Array.from(boosts, ([phrase, boost]) => ({
      term: phrase.replaceAll(' ', ''),
      boost,
      synonyms: synonyms.get(phrase) ?? [],
    }));
  }
}
