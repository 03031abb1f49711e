/**
 * Finds the name that somebody meant to type.
 */

const lettersOf = (name: string): string => name.split('').toSorted().join('');

/**
 * The nearest of the names that a slip of the fingers explains; the first among equals.
 * @param distance counts the edits between two texts. Its library is the caller's, since core has none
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
    // Two swapped letters are two edits, but one slip.
    const slips = edits === 2 && lettersOf(typed) === lettersOf(name) ? 1 : edits;
    if (slips < bestSlips) [best, bestSlips] = [name, slips];
  }
  return best;
}
