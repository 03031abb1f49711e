/**
 * Normalises text as editors save it and people type it.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import { type ConsistencyLevel, allLevels } from '@stormglass/core';

export interface Line {
  readonly text: string;
  readonly lineNumber: number;
}

/**
 * Records a problem of a lesson file at a line. A `flaw` refuses a new file, but a stored one still opens.
 * A `warning` refuses nothing.
 */
export type Report = (lineNumber: number, detail: string, severity?: 'flaw' | 'warning') => void;

/** The places after 30 combining marks in a row, the bound of Unicode's stream-safe text (UAX 15). */
const AFTER_MANY_MARKS = /(?=\p{M})(?<=\p{M}{30})/u;

/** Normalises to NFC in pieces, because `normalize` takes quadratic time to sort a run of marks. */
const normalized = (text: string): string =>
  text
    .split(AFTER_MANY_MARKS)
    .map((piece) => piece.normalize())
    .join('');

/** Splits at any line end, and drops byte order marks and zero-width spaces. */
export const untrimmedLinesOf = (text: string): readonly Line[] =>
  normalized(text)
    .replaceAll(/[\uFEFF\u200B]/gu, '')
    .split(/\r\r\n|\r\n|[\r\n\u2028\u2029]/u)
    .map((line, index) => ({ text: line, lineNumber: index + 1 }));

/** {@link untrimmedLinesOf} without trailing whitespace. */
export const linesOf = (file: string): readonly Line[] =>
  untrimmedLinesOf(file).map(({ text, lineNumber }) => ({ text: text.trimEnd(), lineNumber }));

export const singleSpaced = (text: string): string => text.replaceAll(/\s+/gu, ' ').trim();

/** The standard spelling of a line of notation or a claim, without its trailing comment. */
export const tidyNotation = (text: string): string =>
  singleSpaced(text)
    .replace(/ (?:#|\/\/ ).*$/u, '')
    .replaceAll(/[\u2010-\u2014\u2212]/gu, '-')
    .replaceAll(/ ?(?:--?>|=>|→) ?/gu, ' → ')
    .replaceAll('≠', '!=')
    .replaceAll(/ ?(!=|[=@|,>]) ?/gu, '$1')
    .replace(/(=[^\s=]+) ?\+ ?(?=\d)/u, '$1+')
    .replace(/\b((?:warm|evict) \S+:) /u, '$1')
    .trim();

/** Quotes a user's text in a message, shortened if it is long. */
export const quoted = (text: string): string =>
  `"${text.length > 80 ? `${text.slice(0, 80)}…` : text}"`;

/** Accepts a level's id or its name on screen, in any case. */
export function levelNamed(name: string): ConsistencyLevel | undefined {
  const id = singleSpaced(name).toLowerCase().replaceAll(/[ _]/gu, '-');
  return id === 'last-writer-wins' ? 'lww' : allLevels.find((level) => level === id);
}

export const unknownLevel = (name: string): string =>
  `There is no level ${quoted(name)}. Use one of ${allLevels.join(', ')}.`;

/** The first 16 hex digits of the SHA-256 of a file, or of a string in UTF-8. */
export const digestOf = (content: string | Uint8Array): string =>
  bytesToHex(sha256(typeof content === 'string' ? utf8ToBytes(content) : content)).slice(0, 16);

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
