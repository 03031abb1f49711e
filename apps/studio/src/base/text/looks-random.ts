/** Tells a text that a machine has drawn from one that a person has written. Pure. */

const WORD = /[A-Z]?(?=[a-z]*[aeiouy])[a-z]{3,}|(?<![A-Za-z\d])[A-Z]+(?![A-Za-z\d])/gu;

/** Such as an API key or a hash; not `created_at`, `getOrdersByIdV2` or a date. */
export function looksRandom(text: string): boolean {
  if (text.length < 16 || /\s/u.test(text) || !/[A-Za-z\d]{12}/u.test(text)) return false;
  if (/[a-z]{24}|[A-Z]{24}/u.test(text)) return true;
  const rest = text.replaceAll(WORD, '').replaceAll(/[^A-Za-z\d]/gu, '');
  return rest.length >= 10 && rest.replaceAll(/\d/gu, '').length >= 2;
}
