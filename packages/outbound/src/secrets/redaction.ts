/**
 * Puts placeholders in place of the values of secrets in a response.
 *
 * A host that repeats a request returns a value as it was sent, or as the host's own library writes it. So
 * each sign of a value may be plain, or escaped as in JSON, URLs, forms or XML, in any mix. Other encodings,
 * such as base64, are not found.
 */
import { isWholeWord } from '@stormglass/core';
import { FetchError, tooLarge } from '../base/fetch-error.ts';
import { asBytesText } from './substitution.ts';

/** JSON in a string of JSON doubles the backslashes. This allows for three levels. */
const BACKSLASHES_MAX = 8;
const BACKSLASH = String.raw`(?:\\|%5[Cc]|%255[Cc])`;
const PIECE_CHARACTERS = 24;
const LOOKAHEAD_CHARACTERS = 6;
const WASTED_LENGTH_MAX = 2 ** 20;
const JSON_LETTERS = new Map([
  ['\n', 'n'],
  ['\r', 'r'],
  ['\t', 't'],
  ['\b', 'b'],
  ['\f', 'f'],
]);
const XML_NAMES = new Map([
  ['&', 'amp'],
  ['<', 'lt'],
  ['>', 'gt'],
  ['"', 'quot'],
  ["'", 'apos'],
]);

const hexOf = (code: number, length: number): string => code.toString(16).padStart(length, '0');
const inAnyCase = (hex: string): string =>
  hex.replaceAll(/[a-f]/gu, (digit) => `[${digit}${digit.toUpperCase()}]`);
const eachByte = (text: string, spell: (hex: string) => string): string =>
  Array.from(Buffer.from(text), (byte) => spell(hexOf(byte, 2))).join('');
const plain = (text: string): string => eachByte(text, (hex) => String.raw`\x${hex}`);
const inJsonUnits = (text: string, escape: string): string =>
  text
    .split('')
    .map((unit) => `u${inAnyCase(hexOf(unit.charCodeAt(0), 4))}`)
    .join(escape);

/** The time of a search grows with the longest row of backslashes in the value. */
export const canBeFound = (value: string): boolean =>
  !value.includes('\\'.repeat(BACKSLASHES_MAX + 1));

/** The source of a pattern for one character, after this many backslashes of the value. */
function patternOfSign(character: string, backslashes: number): string {
  const escape = `${BACKSLASH}{1,${BACKSLASHES_MAX}}`;
  // One loop takes the value's backslashes and those of an escape. Two in a row could backtrack for ever.
  const before = `${BACKSLASH}{${backslashes},${(backslashes + 1) * BACKSLASHES_MAX}}`;
  if (/^[A-Za-z0-9]?$/u.test(character)) return backslashes === 0 ? character : before + character;
  const code = character.codePointAt(0) ?? 0;
  const isAscii = code < 0x80;
  // A header's bytes, which the host took for Latin-1.
  const misread = isAscii ? undefined : asBytesText(character);
  const name = XML_NAMES.get(character);
  const escaped = [
    JSON_LETTERS.get(character),
    inJsonUnits(character, escape),
    misread && inJsonUnits(misread, escape),
  ];
  const unescaped = [
    eachByte(character, (hex) => `%(?:25)?${inAnyCase(hex)}`),
    `&(?:#0{0,4}${code}|#[xX]0{0,4}${inAnyCase(hexOf(code, 1))}${name === undefined ? '' : `|${name}`});`,
    character === ' ' ? String.raw`\+` : undefined,
    misread && plain(misread),
    plain(character),
  ];
  const anyOf = (sources: readonly (string | undefined)[]): string =>
    `(?:${[...new Set(sources)].filter((source) => source !== undefined).join('|')})`;
  // No two alternatives take the same text, which would also make the search backtrack.
  if (backslashes > 0) return before + anyOf([...escaped, ...unescaped]);
  if (`"'/`.includes(character)) escaped.push(...unescaped);
  return anyOf([escape + anyOf(escaped), ...unescaped]);
}

/** More than the escapes of one sign can take, with the most backslashes before it. */
const CUT_ESCAPE = String.raw`(?:[\\%&\x80-\xff][\\%&#;\w\x80-\xff]{0,600})?`;

/** Like {@link patternOfSign}, but it also takes the end of the text, before the sign or inside it. */
function patternOrEnd(character: string, backslashes: number): string {
  const pattern = patternOfSign(character, backslashes);
  return `(?:${pattern === character ? '' : CUT_ESCAPE}$|${pattern})`;
}

/** Finds a value in text that has one character for each byte. */
export class ValueFinder {
  /** V8 cannot compile one pattern for a long value, so each piece of it has its own. */
  readonly #sources: string[] = [];
  readonly #patterns = new Map<string, readonly RegExp[]>();

  readonly #value: string;
  #ofBeginnings: ValueFinder | undefined;

  constructor(value: string, patternOf = patternOfSign) {
    this.#value = value;
    // A header has the value without the white space around it.
    const characters = Array.from(
      value.trim().matchAll(/(\\*)([^\\]?)/gu),
      ([, run = '', character = '']) => patternOf(character, run.length),
    );
    for (let at = 0; at < characters.length; at += PIECE_CHARACTERS) {
      const end = at + PIECE_CHARACTERS;
      // What follows decides whether `%25` is one sign or three.
      const next = characters.slice(end, end + LOOKAHEAD_CHARACTERS).join('');
      this.#sources.push(`${characters.slice(at, end).join('')}(?=${next})`);
    }
  }

  /** Throws a {@link FetchError} after so many near misses that the search would hold the server. */
  *find(text: string, ignoresCase: boolean): Generator<{ start: number; end: number }> {
    const [first, ...rest] = this.#patternsFor(ignoresCase ? 'i' : '');
    if (first === undefined) return;
    let wastedLength = 0;
    for (let from = 0; from < text.length;) {
      first.lastIndex = from;
      const start = first.exec(text)?.index;
      if (start === undefined) return;
      let end = first.lastIndex;
      const isWhole = rest.every((pattern) => {
        pattern.lastIndex = end;
        if (!pattern.test(text)) return false;
        end = pattern.lastIndex;
        return true;
      });
      if (isWhole) yield { start, end };
      else wastedLength += end - start;
      if (wastedLength > text.length + WASTED_LENGTH_MAX)
        throw new FetchError('fetch-failed', 'The response cannot be searched for secrets.');
      from = isWhole ? end : start + 1;
    }
  }

  /** Like {@link find}, and then a last place that ends with the text and may be the value's beginning. */
  findWithBeginning(text: string): Iterable<{ start: number; end: number }> {
    return (this.#ofBeginnings ??= new ValueFinder(this.#value, patternOrEnd)).find(text, false);
  }

  #patternsFor(flags: string): readonly RegExp[] {
    const patterns =
      this.#patterns.get(flags) ??
      this.#sources.map((source, index) => new RegExp(source, flags + (index === 0 ? 'g' : 'y')));
    this.#patterns.set(flags, patterns);
    return patterns;
  }
}

export interface HiddenValue {
  /** The secret's name. */
  readonly name?: string;
  /** The value counts only where no letter or digit touches it. */
  readonly isWord?: boolean;
  readonly finder: ValueFinder;
  /** Asked only if the value is found. */
  readonly placeholder: () => string;
}

export interface RedactOptions {
  /** The result may be larger than the text. Beyond this length a {@link FetchError} is thrown. */
  readonly lengthMax: number;
  /** For names of headers and of hosts, which reach the server in lower case. */
  readonly ignoresCase?: boolean;
  /** For a part of a stream: the text around it, which decides whether a value is a whole word. */
  readonly around?: readonly [before: string, after: string];
}

/** @param text has one character for each byte */
export function redact(
  text: string,
  hidden: Iterable<HiddenValue>,
  { lengthMax, ignoresCase = false, around: [before, after] = ['', ''] }: RedactOptions,
): string {
  const whole = before + text + after;
  // All are found first, because a short value may also be a part of another's placeholder.
  const found: { start: number; end: number; placeholder: string }[] = [];
  let insertedLength = 0;
  for (const { finder, placeholder: placeholderOf, isWord = false } of hidden) {
    for (const place of finder.find(text, ignoresCase)) {
      if (isWord && !isWholeWord(whole, before.length + place.start, before.length + place.end))
        continue;
      const placeholder = placeholderOf();
      found.push({ ...place, placeholder });
      insertedLength += placeholder.length;
      if (insertedLength > lengthMax) throw tooLarge('The response', lengthMax);
    }
  }
  if (found.length === 0) return text;
  let result = '';
  let done = 0;
  for (const match of found.toSorted((a, b) => a.start - b.start || b.end - a.end)) {
    if (match.end <= done) continue;
    result += text.slice(done, Math.max(done, match.start)) + match.placeholder;
    done = match.end;
  }
  result += text.slice(done);
  if (result.length > lengthMax) throw tooLarge('The response', lengthMax);
  return result;
}

/** More than `isWholeWord` looks back. */
const CONTEXT_LENGTH = 16;

/** Like {@link redact}, for a string that comes in parts. It holds back an end that may begin a value. */
export class StreamRedactor {
  readonly #hidden: readonly HiddenValue[];
  readonly #lengthMax: number;
  #before = '';
  #held = '';

  /** @param lengthMax of one part */
  constructor(hidden: readonly HiddenValue[], lengthMax: number) {
    this.#hidden = hidden;
    this.#lengthMax = lengthMax;
  }

  /** The text that can be passed on now. May throw a {@link FetchError}. */
  push(part: string): string {
    const text = this.#held + part;
    const places = this.#hidden.flatMap(({ finder }) => [...finder.findWithBeginning(text)]);
    let cut = text.length;
    // Values may overlap, and none may be cut.
    for (const { start, end } of places.toSorted((a, b) => b.end - a.end))
      if (end === text.length || end > cut) cut = Math.min(cut, start);
    if (text.length - cut > this.#lengthMax) throw tooLarge('The response', this.#lengthMax);
    this.#held = text.slice(cut);
    return this.#pass(text.slice(0, cut));
  }

  end(): string {
    const rest = this.#held;
    this.#held = '';
    return this.#pass(rest);
  }

  #pass(text: string): string {
    const around = [this.#before, this.#held] as const;
    this.#before = (this.#before + text).slice(-CONTEXT_LENGTH);
    return redact(text, this.#hidden, { lengthMax: this.#lengthMax, around });
  }
}
