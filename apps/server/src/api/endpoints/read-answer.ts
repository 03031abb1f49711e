/**
 * Reads the body of a `POST` to a wait's link as the value that its sender has meant (docs/guides/waits.md).
 * A wait takes one value only, so a body whose meaning is in doubt is refused.
 */
import { isRecord } from '@stormglass/control';
import {
  type AskedValue,
  fail,
  type Failure,
  checkDeclaredAnswer,
  type Result,
  succeed,
  type DeclaredAnswer,
  type WaitAnswers,
} from '@stormglass/core';
import type { BodyCodec } from '../../http/body-codec.ts';
import { kindOfContent } from '../../http/read-content.ts';
import { BODY_BYTES_MAX } from '../plugins/problems.ts';

/** The field of a form that stands for the whole value. */
const WHOLE_FIELD = '$value';
export const NOTE_FIELD = 'note';

export const fieldOf = (path: readonly string[]): string => path.join('.') || WHOLE_FIELD;

export interface SentAnswer {
  readonly bytes: Buffer;
  readonly contentType: string;
  /** The link's own page has sent it. */
  readonly isFromPage: boolean;
}

interface Parsed {
  readonly value: unknown;
  readonly as: 'json' | 'form' | 'text';
}

const JSON_TYPE = 'application/json';
const YES = /^(?:true|yes|on|1)$/iu;
const NO = /^(?:false|no|off|0|)$/iu;
const PLAIN_YES = /^(?:y|ok|okay|approved?|accept(?:ed)?|confirm(?:ed)?|paid|success)$/iu;
const LIKE_NO =
  /^(?:(?:n|not?|nope|never|none?|null|nein|false)\b|deny|denied|reject|declin|refus|cancel|fail)/iu;
/** These two are tried on each word of a member's name. */
const DECISION =
  /^(?:(?:is|ok|okay|go|answer|decision|paid|valid)$|approv|accept|confirm|allow|agree|grant|succe)/iu;
const COMPLAINT = /^(?:err|errors?|failure|fault|problem|reason|warning)$/iu;
const WORD = /^\p{L}+$/u;
const NUMBER = /^-?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/iu;
/** Digits alone may be a code, and so stay text. */
const LIKE_JSON = /^\s*(?:[[{"]|(?:true|false|null)\s*$)/u;
const LIKE_OBJECT = /^\s*\{/u;
const ENCODED_JSON = /^%(?:7B|5B)[^=]*=?$/iu;

const unreadable = (detail: string): Failure => ({ type: 'invalid-request', detail });

async function decoded(codec: BodyCodec, bytes: Uint8Array, contentType: string) {
  const content = await codec.readContent({
    // The codec's thread takes the bytes away.
    ...{ bytes: Uint8Array.from(bytes), contentType, jsonBytesMax: 2 * BODY_BYTES_MAX },
    ...{ isParsed: true, fields: [], needsWhole: true, needsRaw: false, keyPath: undefined },
  });
  return content.ok ? succeed(JSON.parse(content.value.body ?? 'null') as unknown) : content;
}

/** A string that begins like an object has to be one. */
async function parseText(codec: BodyCodec, text: string): Promise<Result<Parsed>> {
  const json = LIKE_JSON.test(text)
    ? await decoded(codec, Buffer.from(text), JSON_TYPE)
    : undefined;
  if (json?.ok === true) return succeed({ value: json.value, as: 'json' });
  return json !== undefined && LIKE_OBJECT.test(text) ? json : succeed({ value: text, as: 'text' });
}

/** `curl -d` calls every body a form, and `fetch` every string plain text. */
async function parse(
  codec: BodyCodec,
  { bytes, contentType }: SentAnswer,
): Promise<Result<Parsed>> {
  if (bytes.length === 0) return succeed({ value: null, as: 'text' });
  const kind = kindOfContent(contentType);
  const text = kind === 'urlencoded' ? bytes.toString().replace(/^\uFEFF/u, '') : '';
  if (ENCODED_JSON.test(text))
    return parseText(codec, [...new URLSearchParams(text).keys()].join());
  if (kind === 'urlencoded' && NUMBER.test(text) && `${Number(text)}` === text)
    return succeed({ value: Number(text), as: 'json' });
  if (kind === 'urlencoded' && (LIKE_JSON.test(text) || !text.includes('=')))
    return parseText(codec, text);
  const read = await decoded(codec, bytes, contentType);
  if (!read.ok) return read;
  const { value } = read;
  if (kind === 'other' && typeof value === 'string') return parseText(codec, value);
  return succeed({ value, as: kind === 'json' ? 'json' : kind === 'other' ? 'text' : 'form' });
}

const memberOf = (holder: unknown, name: string): unknown =>
  isRecord(holder) && Object.hasOwn(holder, name) ? holder[name] : undefined;

export const valueAt = (whole: unknown, path: readonly string[]): unknown =>
  path.reduce(memberOf, whole);

function withValueAt(whole: unknown, [name, ...rest]: readonly string[], value: unknown): unknown {
  if (name === undefined) return value;
  return { ...(isRecord(whole) && whole), [name]: withValueAt(memberOf(whole, name), rest, value) };
}

function booleansOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(booleansOf);
  const word = typeof value === 'string' && value.length <= 5 ? value.toLowerCase() : '';
  return word === 'true' || word === 'false' ? word === 'true' : value;
}

/** The page leaves out what nobody has typed, and a note is text whatever it says. */
function valueOfForm(fields: object, { asked }: WaitAnswers, isFromPage: boolean): unknown {
  const byField = new Map(asked.map((one) => [fieldOf(one.path), one]));
  const entries: [string, unknown][] = [];
  const nested: [AskedValue['path'], unknown][] = [];
  for (const [name, sent] of Object.entries(fields)) {
    if (isFromPage && sent === '') continue;
    const { kind, path = [name] } = byField.get(name) ?? {};
    const isText = kind === 'text' || (isFromPage && name === NOTE_FIELD && kind !== 'boolean');
    const typed: unknown = isFromPage && typeof sent === 'string' ? withLineFeeds(sent) : sent;
    const value = isText ? typed : booleansOf(typed);
    if (path.length > 1) nested.push([path, value]);
    else entries.push([name, value]);
  }
  const flat: unknown = Object.fromEntries(entries);
  return nested.reduce((whole, [path, value]) => withValueAt(whole, path, value), flat);
}

const withLineFeeds = (text: string): string => text.replaceAll('\r\n', '\n');

/** A part that is tested and also travels may be a decision or a comment, and as a text "no" would hold. */
function withoutHiddenNo(value: unknown, name: string): Result<unknown> {
  const text = typeof value === 'string' ? value.trim() : '';
  if (text === '' || !NO.test(text)) return succeed(value);
  return text.toLowerCase() === 'false'
    ? succeed(false)
    : fail(unreadable(`${name} is "${text}", which would count as yes. To say no, answer false.`));
}

const isNamedLike = (words: RegExp, path: readonly string[]): boolean =>
  path
    .at(-1)
    ?.split(/[\W_]+|(?<=[a-z])(?=[A-Z])/u)
    .some((word) => words.test(word)) === true;

/**
 * Whether a string in a part that is only tested stays as it is, and so holds. Such texts have always held,
 * and the functions behind the wait may expect them. Only one that may mean no must not.
 */
function holdsAsText(text: string, path: readonly string[]): boolean {
  if (NO.test(text)) return false;
  if (YES.test(text) || PLAIN_YES.test(text) || isNamedLike(COMPLAINT, path)) return true;
  if (path.length === 0) return !WORD.test(text);
  return !isNamedLike(DECISION, path) && !LIKE_NO.test(text);
}

/** The value as the wait's conditions need it. JSON that is no text says its own type. */
function converted(
  value: unknown,
  { path, kind, isTruth, isTested }: AskedValue,
  as: Parsed['as'],
): Result<unknown> {
  const name = path.length === 0 ? 'The answer' : fieldOf(path);
  if (kind === 'any' && isTested === true) return withoutHiddenNo(value, name);
  if (kind !== 'boolean' && kind !== 'number') return succeed(value);
  if (as === 'form' && Array.isArray(value)) return fail(unreadable(`${name} is given twice.`));
  if (typeof value !== 'string') return succeed(value);
  const text = value.trim();
  if (kind === 'number') {
    // A box that was left empty holds for no comparison.
    if (text === '') return succeed(value);
    const isNumber = NUMBER.test(text) && Number.isFinite(Number(text));
    return isNumber ? succeed(Number(text)) : fail(unreadable(`${name} has to be a number.`));
  }
  if (isTruth === true && holdsAsText(text, path)) return succeed(value);
  if (YES.test(text) || NO.test(text)) return succeed(YES.test(text));
  return as === 'json' ? succeed(value) : fail(unreadable(`${name} has to be true or false.`));
}

/** Whether a body without fields means what the conditions make of it, for which each field is missing. */
function meansNoField(value: unknown, tested: readonly AskedValue[]): boolean {
  const word = typeof value === 'string' ? value.trim() : JSON.stringify(value);
  if (value === null || NO.test(word)) return true;
  // A service leaves out its error when all is well.
  const asksForError = tested.every(({ path }) => isNamedLike(COMPLAINT, path));
  return asksForError && (YES.test(word) || PLAIN_YES.test(word));
}

/** A browser leaves out a box that is not ticked, so only a yes under nearly that name shows a slip. */
const hasMisspelledYes = (form: object, field: string): boolean =>
  Object.entries(form).some(([name, sent]) => {
    const [given, known] = [name.toLowerCase(), field.toLowerCase()];
    const isNear = given.startsWith(known) || known.startsWith(given);
    return isNear && Math.abs(given.length - known.length) <= 2 && YES.test(String(sent));
  });

/** The refusal of a value that has no place for what the wait's conditions ask. */
function schemaErrorOf({ value, as }: Parsed, { asked, yesNo }: WaitAnswers): Failure | undefined {
  if (as === 'json' && isRecord(value)) return undefined;
  const tested = asked.filter(({ kind, path }) => kind !== 'any' && path.length > 0);
  const missed = tested.find(({ path }) =>
    isRecord(value)
      ? valueAt(value, path) === undefined &&
        yesNo !== undefined &&
        hasMisspelledYes(value, fieldOf(path))
      : !meansNoField(value, tested),
  );
  if (missed !== undefined)
    return unreadable(
      `The answer needs the field ${fieldOf(missed.path)}, in a form or a JSON object.`,
    );
  // Any object counts as a yes here.
  const [only, second] = as === 'form' && isRecord(value) ? Object.values(value) : [];
  const isNo = only === false || (typeof only === 'string' && NO.test(only));
  return yesNo?.path.length === 0 && isNo && second === undefined
    ? unreadable('The answer must be just true or false, without a field.')
    : undefined;
}

/** A form has only texts, so there `true` and `false` stand for the booleans. Nothing else is converted. */
function declaredValueOf({ value: sent, as }: Parsed, answer: DeclaredAnswer): Result<unknown> {
  const fromForm = ([name, text]: [string, unknown]) => {
    if (name === 'ok' && (text === 'true' || text === 'false')) return [name, text === 'true'];
    return [name, typeof text === 'string' ? withLineFeeds(text) : text];
  };
  const value: unknown =
    as === 'form' && isRecord(sent) ? Object.fromEntries(Object.entries(sent).map(fromForm)) : sent;
  const refusal = checkDeclaredAnswer(answer, JSON.stringify(value));
  return refusal === undefined ? succeed(value) : fail(refusal);
}

export async function readAnswer(
  codec: BodyCodec,
  sent: SentAnswer,
  answers: WaitAnswers,
): Promise<Result<unknown>> {
  let parsed = await parse(codec, sent);
  if (answers.declared !== undefined)
    return parsed.ok ? declaredValueOf(parsed.value, answers.declared) : parsed;
  if (parsed.ok && parsed.value.as === 'form' && isRecord(parsed.value.value)) {
    const whole = memberOf(parsed.value.value, WHOLE_FIELD);
    if (whole === '') parsed = succeed({ value: null, as: 'text' });
    else if (typeof whole !== 'string')
      parsed = succeed({
        value: valueOfForm(parsed.value.value, answers, sent.isFromPage),
        as: 'form',
      });
    else if (answers.asked[0]?.kind === 'text') parsed = succeed({ value: whole, as: 'text' });
    else parsed = await parseText(codec, withLineFeeds(whole));
  }
  if (!parsed.ok) return parsed;
  const schemaError = schemaErrorOf(parsed.value, answers);
  if (schemaError !== undefined) return fail(schemaError);
  let { value } = parsed.value;
  for (const asked of answers.asked) {
    const before = valueAt(value, asked.path);
    const after = converted(before, asked, parsed.value.as);
    if (!after.ok) return after;
    if (after.value !== before) value = withValueAt(value, asked.path, after.value);
  }
  return succeed(value);
}
