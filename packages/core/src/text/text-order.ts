/**
 * The standard order of strings: by UTF-16 code unit, which is the same on every machine and in every locale.
 */

/** A comparator for `toSorted`. */
export function compareTexts(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}
