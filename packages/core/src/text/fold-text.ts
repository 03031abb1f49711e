/**
 * Normalizes strings for case-insensitive search.
 */

const BEYOND_ASCII = /\P{ASCII}/u;

/**
 * Normalizes a string (NFKC) and folds its case, in a way that keeps substrings matching. `ß` becomes `ss`,
 * the final `ς` becomes `σ`, and the Turkish `İ` and `ı` become `i`. Curly quotes become straight quotes,
 * because phones and word processors insert them automatically.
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

/** Returns the filter for a search box. Whitespace around the typed text is ignored. */
export function containing(typed: string): (text: string) => boolean {
  const part = foldText(typed.trim());
  return (text) => part === '' || foldText(text).includes(part);
}
