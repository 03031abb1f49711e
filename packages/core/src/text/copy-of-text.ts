/** V8 copies a shorter part of a text by itself. */
const SLICED_LENGTH_MIN = 13;
/** Beside a longer text the message around it hardly counts. */
const COPIED_LENGTH_MAX = 8_192;

/**
 * For a text that is kept for long. One that was decoded from a message is a slice of that message to V8, and
 * keeps kilobytes of it in memory.
 */
export function copyOfText(text: string): string {
  if (text.length < SLICED_LENGTH_MIN || text.length > COPIED_LENGTH_MAX) return text;
  // Joining writes the characters anew; `+` would only refer to both parts.
  return [text.slice(0, 1), text.slice(1)].join('');
}
