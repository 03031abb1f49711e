/**
 * Finds the large leaves of a value in its JSON text: bytes, strings and arrays of numbers. The text is
 * scanned, not parsed, because its objects could take far more memory here than any function may use.
 */
import { DECODED_LENGTH_MIN } from '@stormglass/runtime';

/** The characters from `start` up to `end` are one JSON value. */
export interface LeafSpan {
  readonly kind: 'bytes' | 'string' | 'numbers';
  readonly start: number;
  readonly end: number;
}

export const BYTES_START = '{"$bytes":"';
export const BYTES_END = '"}';

const NUMBERS = /[-+\d.eE,]*/y;
const COLON = /\s*:/y;

function isEscaped(text: string, at: number): boolean {
  let first = at;
  while (text[first - 1] === '\\') first -= 1;
  return (at - first) % 2 === 1;
}

function endOfString(text: string, start: number): number {
  let quote = text.indexOf('"', start + 1);
  while (isEscaped(text, quote)) quote = text.indexOf('"', quote + 1);
  return quote === -1 ? text.length : quote + 1;
}

/** `undefined` for the name of a field. */
function stringLeaf(text: string, start: number, end: number): LeafSpan | undefined {
  COLON.lastIndex = end;
  if (COLON.test(text)) return undefined;
  const brace = start + 1 - BYTES_START.length;
  return text.startsWith(BYTES_START, brace) && text.startsWith(BYTES_END, end - 1)
    ? { kind: 'bytes', start: brace, end: end + 1 }
    : { kind: 'string', start, end };
}

/** In the order of the text. */
export function findLeaves(text: string): LeafSpan[] {
  const spans: LeafSpan[] = [];
  for (let at = 0; at < text.length;) {
    const start = at;
    at += 1;
    if (text[start] === '"') {
      at = endOfString(text, start);
      const span = at - start < DECODED_LENGTH_MIN ? undefined : stringLeaf(text, start, at);
      if (span !== undefined) spans.push(span);
    } else if (text[start] === '[') {
      NUMBERS.lastIndex = at;
      if (NUMBERS.test(text)) at = NUMBERS.lastIndex;
      if (text[at] === ']' && at - start >= DECODED_LENGTH_MIN)
        spans.push({ kind: 'numbers', start, end: at + 1 });
    }
  }
  return spans;
}
