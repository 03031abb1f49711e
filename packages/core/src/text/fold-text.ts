/** The form in which searches compare texts. */

const BEYOND_ASCII = /\P{ASCII}/u;

/**
 * Normalises a text (NFKC) and folds its case, so that a part of a string is still a part of it afterwards.
 * `ß` becomes `ss`, the final `ς` becomes `σ`, and the Turkish `İ` and `ı` become `i`.
 * Curly quotes become straight ones, because phones and word processors put them in unasked.
 */
export function foldText(text: string): string {
  if (!BEYOND_ASCII.test(text)) return text.toLowerCase();
  return text
    .normalize('NFKD')
    .toLowerCase()
    .toUpperCase()
    .toLowerCase()
    .replaceAll('ς', 'σ')
    .replaceAll(/i\u0307+/gu, 'i')
    .replaceAll(/[“”„]/gu, '"')
    .replaceAll(/[‘’‚]/gu, "'")
    .normalize('NFC');
}

/** The test of a search box. Spaces around the typed text do not count. */
export function containing(typed: string): (text: string) => boolean {
  const part = foldText(typed.trim());
  return (text) => part === '' || foldText(text).includes(part);
}
