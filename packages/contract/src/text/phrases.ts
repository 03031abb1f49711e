/** Parts of sentences that the studio and the command line share. Pure. */

/** Keys are separate parts, so that they can be rendered as code. */
export type Sentence = readonly (string | { readonly key: string })[];

export const sentenceText = (sentence: Sentence): string =>
  sentence.map((part) => (typeof part === 'string' ? part : part.key)).join('');

export const countText = (count: number, singular: string, plural = `${singular}s`): string =>
  `${count.toLocaleString('en')} ${count === 1 ? singular : plural}`;

/** `a`, `a and b`, `a, b and c` */
export const listText = (names: readonly string[]): string =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;

const NAMES_MAX = 3;

/** `a and b`, `a, b and 12 more` */
export const namesText = (names: readonly string[]): string =>
  listText(names.length > NAMES_MAX ? [...names.slice(0, 2), `${names.length - 2} more`] : names);
