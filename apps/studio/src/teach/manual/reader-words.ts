/**
 * Collects what the manual says about its own sections, in the words that readers ask with: the tasks of the
 * contents, the texts of links, and the glossary's other words. Pure.
 */
import { CONTENTS_PAGE, FRONT_PAGE } from './parse-page.ts';
import { phraseOf, termOf, wordsOf } from './search-terms.ts';
import type { Passage, Section } from './sections.ts';

/** The glossary's table of the words that the manual does not use, each with its own. */
const OTHER_WORDS = 'reference/glossary#other-words';

type Lists = ReadonlyMap<string, readonly string[]>;

export interface ReaderWords {
  /** By address, the tasks of the contents that lead to a section. */
  readonly tasks: Lists;
  /** By address, the texts of the links from other pages. */
  readonly linkTexts: Lists;
  /** By a reader's word or phrase, the manual's terms for the same thing. */
  readonly synonyms: Lists;
}

/** Whether a section only leads to others, and so is no answer itself. */
export const isSignpost = ({ page, address }: Section): boolean =>
  page === FRONT_PAGE || page === CONTENTS_PAGE || address === OTHER_WORDS;

function listsOf(pairs: readonly (readonly [key: string, value: string])[]): Lists {
  const lists = new Map<string, string[]>();
  for (const [key, value] of pairs) {
    const list = lists.get(key) ?? [];
    if (!list.includes(value)) lists.set(key, [...list, value]);
  }
  return lists;
}

const rowsOf = (sections: readonly Section[]): Passage[] =>
  sections.flatMap(({ passages }) => passages).filter(({ kind }) => kind === 'row');

export function readerWordsOf(sections: readonly Section[]): ReaderWords {
  const tasks = rowsOf(sections.filter(({ page }) => page === CONTENTS_PAGE)).flatMap(
    ({ cells: [task = ''], links }) =>
      links.map(({ address, text }) => [address, `${task} · ${text}`] as const),
  );
  const linkTexts = sections
    .filter((section) => !isSignpost(section))
    .flatMap(({ page, passages }) =>
      passages
        .flatMap(({ links }) => links)
        .filter(({ address }) => address.split('#')[0] !== page)
        .map(({ address, text }) => [address, text.toLowerCase()] as const),
    );
  const synonyms = rowsOf(sections.filter(({ address }) => address === OTHER_WORDS)).flatMap(
    ({ cells: [theirs = '', ours = ''] }) =>
      theirs
        .split(',')
        .map((phrase) => phraseOf(wordsOf(phrase)))
        .flatMap((phrase) => wordsOf(ours).map((word) => [phrase, termOf(word)] as const)),
  );
  return { tasks: listsOf(tasks), linkTexts: listsOf(linkTexts), synonyms: listsOf(synonyms) };
}
