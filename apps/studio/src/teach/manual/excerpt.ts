/** Picks the lines of a section that a search result shows. Pure. */
import { termOf, weightOf, type Weights, WORD } from './search-terms.ts';
import type { Passage } from './sections.ts';

const LENGTH = 220;
/** A match further into its sentence than this is shown without the sentence's beginning. */
const LEAD = 100;

export interface Excerpt {
  readonly text: string;
  /** The words to highlight, each from its first character to behind its last. */
  readonly matches: readonly (readonly [start: number, end: number])[];
}

const matchesIn = (text: string, weights: Weights): Excerpt['matches'] =>
  [...text.matchAll(WORD)]
    .filter(([word]) => weightOf(word, weights) > 0)
    .map(({ 0: word, index }) => [index, index + word.length]);

/** The first of the items with the highest score. */
const bestOf = <T>(items: readonly T[], scoreOf: (item: T) => number): T | undefined =>
  items.map((item) => ({ item, score: scoreOf(item) })).toSorted((a, b) => b.score - a.score)[0]
    ?.item;

export function excerptOf(passages: readonly Passage[], weights: Weights): Excerpt {
  // A listing without its lines is hard to read, so it is the last choice.
  const scoreOf = ({ kind, text, names }: Passage) =>
    (weightOf(text, weights) + Number(names.some((name) => weights.has(termOf(name)))) + 1) /
    (kind === 'code' ? 10 : 1);
  const whole = bestOf(passages, scoreOf)?.text ?? '';
  const sentence = bestOf(whole.split(/(?<=[.?!] )/u), (one) => weightOf(one, weights)) ?? '';
  const first = matchesIn(sentence, weights)[0]?.[0] ?? 0;
  const skipped = first > LEAD ? sentence.lastIndexOf(' ', first - LEAD / 2) + 1 : 0;
  const start = whole.length > LENGTH ? whole.indexOf(sentence) + skipped : 0;
  const rest = (start > 0 && skipped > 0 ? '… ' : '') + whole.slice(start);
  const text = rest.length > LENGTH ? `${rest.slice(0, LENGTH).replace(/ \S*$/u, '')} …` : rest;
  return { text, matches: matchesIn(text, weights) };
}
