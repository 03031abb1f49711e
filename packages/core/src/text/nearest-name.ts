/**
 * Finds the name that somebody meant to type.
 */

const lettersOf = (name: string): string => name.split('').toSorted().join('');

/**
 * The name closest to `typed`, if a typo could explain the difference. Ties go to the first name.
 * @param distance computes the edit distance. The caller supplies it, because core has no dependencies
 */
export function nearestName(
  typed: string,
  names: readonly string[],
  distance: (a: string, b: string) => number,
): string | undefined {
  const lower = typed.toLowerCase();
  let best: string | undefined;
  let bestSlips = Math.min(2, Math.floor(typed.length / 3)) + 1;
  for (const name of names) {
    const edits = distance(lower, name.toLowerCase());
    // Two swapped letters are two edits, but only one typo.
    const slips = edits === 2 && lettersOf(typed) === lettersOf(name) ? 1 : edits;
    if (slips < bestSlips) [best, bestSlips] = [name, slips];
  }
  return best;
}
