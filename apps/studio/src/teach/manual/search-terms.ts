/** Turns the words of a page or a query into the terms that are compared. Pure. */
import { stemmer } from 'stemmer';

/** A word, or a name such as `cloud.put`, `DATA_DIR` or `too-many-runs`. */
export const WORD = /[\p{L}\d]+(?:[._-][\p{L}\d]+)*/gu;
const BETWEEN_PARTS = /[._-]|(?<=\p{Ll})(?=\p{Lu})/u;

/** The words that make a question of a topic. */
const FILLERS = new Set(
  (
    'a about after am an and any are as at be by can could did do does doesn don each everything exist ' +
    'for from get gets has have how i if in into is isn it its make many me mean much my need of on or ' +
    'other our possible s see should so some something t that the their them there these this to use using ' +
    'want was way we what when where which who why will with would you your'
  ).split(' '),
);

/** Words that readers bring from elsewhere, each followed by the manual's word. */
const SYNONYMS =
  'workflow:dag pipeline:dag job:run execution:run execute:run step:node email:mail remove:delete ' +
  'erase:delete revert:rollback undo:rollback reset:wipe abort:cancel config:setting ssl:tls tls:https ' +
  'configuration:setting auth:token authentication:token credential:secret tenant:space k8s:kubernetes ' +
  'namespace:space exception:error postgres:postgresql js:javascript ts:typescript library:package ' +
  'dependency:package ram:memory throttle:limit sleep:wait delay:wait sse:stream route:endpoint ' +
  'slow:latency crdt:lattice kv:key charge:payment';

export const isFiller = (word: string): boolean => FILLERS.has(word.toLowerCase());

export const wordsOf = (text: string): string[] => text.match(WORD) ?? [];

export const partsOf = (word: string): string[] => word.split(BETWEEN_PARTS);

/** The term of a whole word. A name has no signs, so `DATA_DIR`, `data-dir` and `dataDir` are one. */
export const termOf = (word: string): string =>
  // The stemmer makes "deploi" of "deploy", but "deploy" of "deployment".
  stemmer(word.replaceAll(/[._-]/gu, '')).replace(/y$/u, 'i');

const synonyms = new Map(
  SYNONYMS.split(' ').map((pair) => {
    const [theirs = '', ours] = pair.split(':').map(termOf);
    return [theirs, ours];
  }),
);

/** The manual's term for a term that readers use. */
export const synonymOf = (term: string): string | undefined => synonyms.get(term);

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
