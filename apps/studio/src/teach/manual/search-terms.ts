/** Turns the words of a page or a query into the terms that are compared. Pure. */
import { stemmer } from 'stemmer';

/** A word, or a name such as `cloud.put`, `DATA_DIR` or `too-many-runs`. */
export const WORD = /[\p{L}\d]+(?:[._-][\p{L}\d]+)*/gu;
const BETWEEN_PARTS = /[._-]|(?<=\p{Ll})(?=\p{Lu})/u;

/** The words that make a question of a topic. */
const FILLERS = new Set(
  (
    'a about after also am an and any anything anyone are as at be been being best but by can could did didn ' +
    'do does doesn don each everything exist for from get gets getting got had happen happens has have here ' +
    'how i if in into is isn it its just know ll m make many me mean meaning means much my need of on or ' +
    'other our please possible re really s say says see should so some somebody someone something sure t ' +
    'than that the their them then there these they thing things this those to us use using ve want was way ' +
    'we were what when where whether which who why will with won would you your'
  ).split(' '),
);

/** English verbs whose past a stemmer cannot reduce, each with its forms. */
const IRREGULAR_VERBS =
  'begin began begun,break broke broken,build built,catch caught,choose chose chosen,die dies died dying,' +
  'find found,forget forgot forgotten,go goes went gone,hang hung,hide hid hidden,keep kept,lose lost,' +
  'overwrite overwrote overwritten,pay paid,run ran,send sent,take took taken,throw threw thrown,' +
  'undo undid undone,write wrote written';

const infinitives = new Map(
  IRREGULAR_VERBS.split(',').flatMap((verb) => {
    const [infinitive = '', ...forms] = verb.split(' ');
    return forms.map((form) => [form, infinitive] as const);
  }),
);

export const isFiller = (word: string): boolean => FILLERS.has(word.toLowerCase());

export const wordsOf = (text: string): string[] => text.match(WORD) ?? [];

export const partsOf = (word: string): string[] => word.split(BETWEEN_PARTS);

/** The term of a whole word. A name has no signs, so `DATA_DIR`, `data-dir` and `dataDir` are one. */
export const termOf = (word: string): string =>
  // The stemmer makes "deploi" of "deploy", but "deploy" of "deployment".
  stemmer(infinitives.get(word.toLowerCase()) ?? word.replaceAll(/[._-]/gu, '')).replace(
    /y$/u,
    'i',
  );

/** The same text for all forms of some words, such as "timed out" and "times out". */
export const phraseOf = (words: readonly string[]): string => words.map(termOf).join(' ');

/** By word. Stemming is slow, and most words recur. */
const knownTerms = new Map<string, string[]>();

/** The term of a whole word, and for a name also those of its parts. */
export function termsOf(word: string): string[] {
  const known = knownTerms.get(word);
  if (known !== undefined) return known;
  const parts = partsOf(word);
  const terms = (parts.length > 1 ? [word, ...parts] : parts).map(termOf);
  knownTerms.set(word, terms);
  return terms;
}

/** By term, how much a match of it tells. */
export type Weights = ReadonlyMap<string, number>;

/** The sum of the weights of the terms that a text has. */
export const weightOf = (text: string, weights: Weights): number =>
  [...new Set(wordsOf(text).flatMap(termsOf))].reduce(
    (sum, term) => sum + (weights.get(term) ?? 0),
    0,
  );
