/**
 * The memory that V8 takes for the characters of a string.
 */

/** V8 evaluates this pattern in constant time for a one-byte string. */
const beyondLatin1 = /[\u0100-\uffff]/;

/** One character beyond Latin-1 makes every character take two bytes. */
export const stringBytesOf = (text: string): number =>
  text.length * (beyondLatin1.test(text) ? 2 : 1);
