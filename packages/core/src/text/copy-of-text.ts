/**
 * V8 copies shorter substrings instead of slicing them.
 */
const SLICED_LENGTH_MIN = 13;
/** For a longer string, the rest of its message adds too little memory to be worth a copy. */
const COPIED_LENGTH_MAX = 8_192;

/**
 * Copies a string that will be retained for long. V8 represents a string decoded from a message as a slice
 * of that message, which keeps the whole message in memory.
 */
export function copyOfText(text: string): string {
  if (text.length < SLICED_LENGTH_MIN || text.length > COPIED_LENGTH_MAX) return text;
  // `join` allocates a flat string; `+` would only reference both parts.
  return [text.slice(0, 1), text.slice(1)].join('');
}
