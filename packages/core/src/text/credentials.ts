/**
 * Replaces the credentials in a text by marks: a mask for people, or an encrypted value for a retry.
 */
import { hasCredentialName, isPasswordName } from './credential-names.ts';
import { findCredentials, partsOf, type Span, type TextPlace } from './find-credentials.ts';
import { type Masked, spellingsOf } from './mask.ts';

export const MASKED = '[masked]';

/** A quick test. If it is false, {@link maskCredentials} changes nothing in a text without a name. */
export const mayHaveCredential = (text: string): boolean =>
  hasCredentialName(text) || text.includes('[sealed ');

/** A value has this form while it is encrypted. See {@link sealedMarkOf}. */
const SEALED = /\[sealed ([\w-]{38,})\](\\*")?/gu;
const MARK = /\[(?:masked\]|secret [\w-]+|sealed [\w-]{38}|not kept\])/u;
/** Begins the encrypted text of a number, whose mark has quotes that the number must not get. */
const OF_NUMBER = '\0';

export const sealedMarkOf = (ciphertext: string): string => `[sealed ${ciphertext}]`;

export function replaceSealed(text: string, open: (ciphertext: string) => string): string {
  if (!text.includes('[sealed ')) return text;
  let [changed, end] = ['', 0];
  for (const { 0: mark, 1: ciphertext = '', 2: quote = '', index } of text.matchAll(SEALED)) {
    const value = open(ciphertext);
    changed += value.startsWith(OF_NUMBER)
      ? text.slice(end, index - quote.length) + value.slice(1)
      : text.slice(end, index) + value + quote;
    end = index + mark.length;
  }
  return changed + text.slice(end);
}

/** A value with quotes or backslashes has a mark for each piece between them. */
const PIECES = /\[masked\](?:(?:\\{1,64}[^\\]?|"){0,2}\[masked\])+/gu;

export const maskSealed = (text: string): string =>
  text.includes('[sealed ') ? replaceSealed(text, () => MASKED).replaceAll(PIECES, MASKED) : text;

/** Spells JSON from outside so that none of its strings is taken for an encrypted value. */
export const withoutSealedMarks = (json: string): string =>
  json.replaceAll('[sealed ', String.raw`\u005bsealed `);

/** Whether a recorded text has a mark in place of a value. Code must never get such a text. */
export const hasMask = (text: string): boolean => MARK.test(text);

export const textBeforeMask = (text: string): string => text.split(MARK, 1)[0] ?? '';

type MarkOf = (spelled: string) => string;

function replaced(text: string, spans: readonly Span[], markOf: MarkOf): string {
  let [changed, end] = ['', 0];
  for (const { from, to, quote } of spans) {
    const given = (quote === undefined ? '' : OF_NUMBER) + text.slice(from, to);
    const mark = markOf(given);
    if (mark === given) continue;
    changed += `${text.slice(end, from)}${quote ?? ''}${mark}${quote ?? ''}`;
    end = to;
  }
  return end === 0 ? text : changed + text.slice(end);
}

/** A shorter value may occur by chance, so it is masked only under its name. */
const DISTINCT_LENGTH_MIN = 6;
const DISTINCT_LENGTH_MAX = 4_096;
/** As a value to mask, such a password would hide the names by which other credentials are found. */
const OWN_NAME = /^(?:password|passwd|passphrase|secret|cookie)$/iu;
/** Each of them costs a search of every record of its run. */
export const CREDENTIALS_PER_RUN_MAX = 32;

/** The values of a text's credentials that are to be masked under other names too. */
export function credentialsIn(text: string, place?: TextPlace): readonly string[] {
  const spans = findCredentials(text, place);
  if (spans.length === 0) return [];
  return spans
    .filter(({ name, value }) => !/^[a-z]{0,11}$/u.test(value) || isPasswordName(name))
    .flatMap(({ value }) => [value, /^[\w-]+=([^;]+)/u.exec(value)?.[1] ?? ''])
    .filter(({ length }) => length >= DISTINCT_LENGTH_MIN && length <= DISTINCT_LENGTH_MAX)
    .filter((value) => !/\p{Cc}/u.test(value) && !OWN_NAME.test(value));
}

/** The spellings of credentials, for a `Mask`. */
export const spelledCredentials = (
  values: readonly string[],
  markOf: MarkOf = () => MASKED,
): readonly Masked[] => values.flatMap(spellingsOf).map((text) => [text, markOf(text)]);

/** Changes nothing else, so JSON stays JSON. A number becomes a string. */
export const replaceCredentials = (text: string, markOf: MarkOf, place?: TextPlace): string =>
  replaced(text, findCredentials(text, place), markOf);

/** A text as people may see it. */
export const maskCredentials = (text: string, place?: TextPlace): string =>
  replaceCredentials(maskSealed(text), () => MASKED, place);

/** The value of a header or of a parameter that `isCredentialName` names. */
export const replaceCredential = (value: string, markOf: MarkOf): string =>
  replaced(value, partsOf(value, 0, ''), markOf);
