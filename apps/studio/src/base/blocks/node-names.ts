/** The words from which a block makes the name of its node and of its result. Pure. */
import {
  chipsOf,
  type FormValue,
  isFieldChip,
  originOf,
  shapeOf,
} from '../document/form-values.ts';

/** With its verb and a number, the name still fits its node. */
const SUBJECT_LENGTH_MAX = 14;

export const wordsIn = (text: string): string[] =>
  text
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .match(/[A-Za-z\d_]+/gu) ?? [];

/** The last words that fit, since keys and paths differ at their end. */
export function lastWordsOf(words: readonly string[]): string {
  const fitting = words.filter((_, at) => words.slice(at).join('-').length <= SUBJECT_LENGTH_MAX);
  return fitting.join('-') || (words.at(-1) ?? '').slice(0, SUBJECT_LENGTH_MAX);
}

export function typedText(value: FormValue): string {
  const shape = shapeOf(value);
  if (shape.kind === 'text') return shape.parts.filter((part) => typeof part === 'string').join('');
  return shape.kind === 'plain' ? String(shape.value) : '';
}

export function fieldName(value: FormValue = null): string {
  const { node = '', names = [] } = chipsOf(value).filter(isFieldChip).map(originOf)[0] ?? {};
  return names.at(-1) ?? node.replace(/^[a-z]+-/u, '');
}

/** Such as `put-order`; `undefined` if the subject has no word. */
export function nameAfter(verb: string, subject: string): string | undefined {
  const words = lastWordsOf(wordsIn(subject).filter((word, at) => at > 0 || word !== verb));
  return words === '' ? undefined : `${verb}-${words}`;
}

export const nameAfterKey = (verb: string, key: FormValue): string | undefined =>
  nameAfter(verb, typedText(key) || fieldName(key));

/** The first typed word of a key, such as `customer` of `customer:‹id›`. */
export function keyWordOf(key: FormValue): string | undefined {
  const shape = shapeOf(key);
  if (shape.kind === 'plain') return String(shape.value) || undefined;
  const typed = shape.kind === 'text' ? shape.parts.filter((part) => typeof part === 'string') : [];
  return /[\p{L}\d_-]+/u.exec(typed.join(' '))?.[0];
}
