/**
 * Reads the body of a `POST` to a wait's link as a value (docs/guides/waits.md#waits-without-answer).
 */
import { isRecord } from '@stormglass/control';
import {
  answerAt,
  type AskedValue,
  readResume,
  type Result,
  succeed,
  type WaitAnswers,
  withAnswerAt,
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
const NUMBER = /^-?(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/iu;
/** Digits alone may be a code, and so stay text. */
const LIKE_JSON = /^\s*(?:[[{"]|(?:true|false|null)\s*$)/u;
const LIKE_OBJECT = /^\s*\{/u;
const ENCODED_JSON = /^%(?:7B|5B)[^=]*=?$/iu;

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

function booleansOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(booleansOf);
  const word = typeof value === 'string' && value.length <= 5 ? value.toLowerCase() : '';
  return word === 'true' || word === 'false' ? word === 'true' : value;
}

/** The page leaves out what nobody has typed, and a note is text whatever it says. */
function valueOfForm(
  fields: object,
  { asked, declared }: WaitAnswers,
  isFromPage: boolean,
): unknown {
  const byField = new Map(asked.map((one) => [fieldOf(one.path), one]));
  const entries: [string, unknown][] = [];
  const nested: [AskedValue['path'], unknown][] = [];
  for (const [name, sent] of Object.entries(fields)) {
    if (isFromPage && sent === '') continue;
    const { kind, path = [name] } = byField.get(name) ?? {};
    const isKnown = isFromPage || declared !== undefined;
    const isText = kind === 'text' || (isKnown && name === NOTE_FIELD && kind !== 'boolean');
    const typed: unknown = isKnown && typeof sent === 'string' ? withLineFeeds(sent) : sent;
    const value = isText ? typed : booleansOf(typed);
    if (path.length > 1) nested.push([path, value]);
    else entries.push([name, value]);
  }
  const flat: unknown = Object.fromEntries(entries);
  return nested.reduce((whole, [path, value]) => withAnswerAt(whole, path, value), flat);
}

const withLineFeeds = (text: string): string => text.replaceAll('\r\n', '\n');

/** In a form, `$value` is the whole value. */
async function valueOf(
  codec: BodyCodec,
  sent: SentAnswer,
  answers: WaitAnswers,
): Promise<Result<unknown>> {
  const parsed = await parse(codec, sent);
  if (!parsed.ok) return parsed;
  const { value, as } = parsed.value;
  if (as !== 'form' || !isRecord(value)) return succeed(value);
  const whole = answerAt(value, [WHOLE_FIELD]);
  if (typeof whole !== 'string') return succeed(valueOfForm(value, answers, sent.isFromPage));
  if (whole === '') return succeed(null);
  if (answers.asked[0]?.kind === 'text') return succeed(whole);
  const inner = await parseText(codec, withLineFeeds(whole));
  return inner.ok ? succeed(inner.value.value) : inner;
}

/** Resolves with the JSON text of the value, if the wait takes it. */
export async function readAnswer(
  codec: BodyCodec,
  sent: SentAnswer,
  answers: WaitAnswers,
): Promise<Result<string>> {
  const value = await valueOf(codec, sent, answers);
  return value.ok ? readResume(answers, JSON.stringify(value.value)) : value;
}
