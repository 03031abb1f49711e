/**
 * Replaces the values of secrets and credentials in text, and in the strings of JSON text.
 */
import type { Failure, ThrownError } from '../base/failure.ts';
import { toBase64Url } from './base64-url.ts';

/** A string to replace, and the mark that takes its place. */
export type Masked = readonly [text: string, mark: string];

const DISTINCT_LENGTH_MIN = 12;
const WORD_OR_NUMBER = /^(?:\p{L}{0,15}|[\d\s.,:/+-]{0,19})$/u;
/**
 * Truncated text may end with the beginning of a secret. That is masked if it has at least this many
 * characters.
 */
const HEAD_LENGTH = 8;
const LONG_RUN = /[\w+/=-]{24,}/gu;
/**
 * With this many search strings or more, one regular expression is faster than a separate search for each.
 */
const NEEDLES_FOR_PATTERN = 8;

export const isWordOrNumber = (value: string): boolean => WORD_OR_NUMBER.test(value.trim());

/** Whether the value is distinctive enough that other data is unlikely to contain it by chance. */
export const isDistinct = (value: string): boolean =>
  value.trim().length >= DISTINCT_LENGTH_MIN && !isWordOrNumber(value);

/**
 * Whether no letter or digit is adjacent to this part of the text. An escape such as `\n` or `%20` counts as
 * a boundary.
 */
export const isWholeWord = (text: string, start: number, end: number): boolean =>
  !/[A-Za-z\d]/u.test(text.charAt(end)) &&
  !/[A-Za-z\d]$/u.test(text.slice(Math.max(0, start - 3), start).replace(/\\.$|%..$/u, ''));

const escaped = (text: string): string => JSON.stringify(text).slice(1, -1);

/** The value as it is, and as JSON, a URL or a form writes it. */
export function spellingsOf(given: string): readonly string[] {
  const value = given.trim().toWellFormed();
  const inUrl = encodeURIComponent(value);
  const inJson = escaped(value);
  return [...new Set([value, inJson, escaped(inJson), inUrl, inUrl.replaceAll('%20', '+')])];
}

/**
 * The base64 characters that depend only on the value when it is part of a longer string, such as
 * `user:VALUE`. There is one variant for each offset within a group of three bytes.
 */
const withinBase64 = (value: string): readonly string[] =>
  [0, 1, 2].map((before) => {
    const text = toBase64Url(' '.repeat(before) + value);
    return text.slice(before && before + 1, text.length % 4 === 0 ? undefined : -1);
  });

/**
 * All strings that would reveal a value in a log: its escaped forms, its base64, and its long parts, such as
 * the lines of a private key or the token in a URL.
 */
export function tracesOf(value: string, mark: string): readonly Masked[] {
  const texts = [...spellingsOf(value)];
  if (isDistinct(value)) {
    const whole = value.trim().toWellFormed();
    for (const base64url of [toBase64Url(whole), ...withinBase64(whole)])
      texts.push(base64url, base64url.replaceAll('-', '+').replaceAll('_', '/'));
    texts.push(...(value.replaceAll(String.raw`\n`, '\n').match(LONG_RUN) ?? []));
  }
  return Array.from(new Set(texts), (text) => [text, mark]);
}

export const markOfSecret = (name: string): string => `[secret ${name}]`;

/** The longest run of letters and digits in the first `HEAD_LENGTH` characters. No escaping changes it. */
const needleOf = (text: string): string =>
  (text.slice(0, HEAD_LENGTH).match(/[A-Za-z\d]+/gu) ?? []).reduce(
    (longest, run) => (run.length > longest.length ? run : longest),
    '',
  );

/** JSON can escape these characters only as `\u00…`. */
const PLAIN_HEAD = /^[\w.,:;=+%~@-]+$/u;
const UNICODE_ESCAPE = String.raw`\u00`;

/**
 * The first `HEAD_LENGTH` characters, if only {@link UNICODE_ESCAPE} can change them. Unlike
 * {@link needleOf}, this distinguishes a cookie such as `player=ann.1f…` from a key such as `seat:ann`.
 */
function plainNeedleOf(text: string): string {
  const head = text.slice(0, HEAD_LENGTH);
  return PLAIN_HEAD.test(head) ? head : needleOf(text);
}

/** The index after the string that begins at `start`, or -1 if the text ends first. */
export function endOfString(json: string, start: number): number {
  for (let at = json.indexOf('"', start + 1); at !== -1; at = json.indexOf('"', at + 1)) {
    let backslashes = 0;
    while (json[at - 1 - backslashes] === '\\') backslashes += 1;
    if (backslashes % 2 === 0) return at + 1;
  }
  return -1;
}

interface Found {
  readonly start: number;
  readonly end: number;
  readonly mark: string;
}

/** Finds the beginning of the value at the end of truncated text. */
function cutPlace(text: string, [value, mark]: Masked): Found | undefined {
  const end = text.endsWith('…') ? text.length - 1 : text.length;
  const head = value.slice(0, HEAD_LENGTH);
  let start = text.indexOf(head, end - value.length);
  while (start !== -1 && !value.startsWith(text.slice(start, end)))
    start = text.indexOf(head, start + 1);
  return start === -1 ? undefined : { start, end, mark };
}

/** Masks a set of secret strings. A string that could occur by chance is replaced only as a whole word. */
export class Mask {
  readonly #masked: readonly Masked[];
  readonly #distinct: ReadonlySet<Masked>;
  readonly #needles: readonly string[];
  readonly #pattern: RegExp | undefined;
  #plainNeedles: readonly string[] | undefined;

  constructor(masked: readonly Masked[]) {
    this.#masked = masked.filter(([text]) => text !== '');
    this.#distinct = new Set(this.#masked.filter(([text]) => isDistinct(text)));
    this.#needles = [...new Set(this.#masked.map(([text]) => needleOf(text)))];
    if (this.#needles.length >= NEEDLES_FOR_PATTERN)
      this.#pattern = new RegExp(this.#needles.join('|'), 'u');
  }

  /** The number of strings to mask. */
  get size(): number {
    return this.#masked.length;
  }

  /** A fast check that rules out most text. It works however many times the text was escaped as JSON. */
  mayBeIn(text: string): boolean {
    const has = (needle: string): boolean => text.includes(needle);
    if (!(this.#pattern?.test(text) ?? this.#needles.some(has))) return false;
    this.#plainNeedles ??= [...new Set(this.#masked.map(([value]) => plainNeedleOf(value)))];
    return this.#plainNeedles.some(has) || has(UNICODE_ESCAPE);
  }

  /** @param mayBeCut whether the text may end in the middle of a value */
  inText(text: string, mayBeCut = false): string {
    if (!this.mayBeIn(text)) return text;
    // Find all matches before replacing any, because a value may be part of another value, or of a mark.
    const found: Found[] = [];
    for (const masked of this.#masked) {
      const [value, mark] = masked;
      const isAnywhere = this.#distinct.has(masked);
      for (let start = text.indexOf(value); start !== -1;) {
        const end = start + value.length;
        if (isAnywhere || isWholeWord(text, start, end)) found.push({ start, end, mark });
        start = text.indexOf(value, end);
      }
      const cut = mayBeCut && isAnywhere ? cutPlace(text, masked) : undefined;
      if (cut !== undefined) found.push(cut);
    }
    let result = '';
    let done = 0;
    for (const { start, end, mark } of found.toSorted(
      (a, b) => a.start - b.start || b.end - a.end,
    )) {
      if (start >= done) result += text.slice(done, start) + mark;
      done = Math.max(done, end);
    }
    return done === 0 ? text : result + text.slice(done);
  }

  /** Masks only inside strings, so valid JSON stays valid. The text may be truncated. */
  inJson(json: string): string {
    if (!this.mayBeIn(json)) return json;
    let result = '';
    let done = 0;
    for (let start = json.indexOf('"'); start !== -1;) {
      const end = endOfString(json, start);
      if (end === -1)
        return result + json.slice(done, start) + this.inText(json.slice(start), true);
      const masked = this.#inString(json.slice(start, end));
      if (masked !== undefined) {
        result += json.slice(done, start) + masked;
        done = end;
      }
      start = json.indexOf('"', end);
    }
    return done === 0 ? json : result + json.slice(done);
  }

  /** `undefined` if the string stays as it is. */
  #inString(literal: string): string | undefined {
    if (!this.mayBeIn(literal)) return undefined;
    let text = literal.slice(1, -1);
    try {
      text = String(JSON.parse(literal));
    } catch {
      // Use the raw text. The preview of a set or a map is not always valid JSON.
    }
    const masked = this.inText(text);
    return masked === text ? undefined : JSON.stringify(masked);
  }
}

function maskError(error: ThrownError, hide: (text: string) => string): ThrownError {
  const { name, message, stack, code, cause, errors } = error;
  return {
    ...error,
    name: hide(name),
    message: hide(message),
    stack: hide(stack),
    ...(code !== undefined && { code: hide(code) }),
    ...(cause && { cause: maskError(cause, hide) }),
    ...(errors && { errors: errors.map((inner) => maskError(inner, hide)) }),
  };
}

export function maskFailure(failure: Failure, hide: (text: string) => string): Failure {
  const { detail, error } = failure;
  return {
    ...failure,
    detail: hide(detail),
    ...(error && { error: maskError(error, hide) }),
  };
}
