/**
 * Reads the body of a request to an HTTP endpoint, of any content type. Only the parts that are asked for
 * come out, as JSON text. For large bodies this runs on a separate thread (body-codec-main.ts).
 */
import { isUtf8 } from 'node:buffer';
import {
  fail,
  type Failure,
  isJsonType,
  ownMemberOf,
  parseExactJson,
  parseJsonText,
  type Result,
  succeed,
  valueAtSteps,
} from '@stormglass/core';
import { ARGUMENTS_TOO_LARGE } from '@stormglass/control';
import { digestOf, VALUE_DEPTH_MAX } from './read-body.ts';
import { readMultipart, readUrlEncoded } from './read-form.ts';
import { transcoded } from './read-text.ts';

export interface ContentToRead {
  readonly bytes: Uint8Array;
  readonly contentType: string;
  /** False if nothing looks into the body, so that it need not be well-formed. */
  readonly isParsed: boolean;
  readonly fields: readonly string[];
  /** Asks for `body` and `text`. */
  readonly needsWhole: boolean;
  readonly needsRaw: boolean;
  /** The path of an idempotency key that begins with `body` or `text`. */
  readonly keyPath: readonly string[] | undefined;
  /** The bytes of JSON that `body` and `text` together may take, and so may `raw`. */
  readonly jsonBytesMax: number;
}

export interface Content {
  /** The wanted fields that a JSON object or a form has. */
  readonly fields: ReadonlyMap<string, string>;
  readonly body: string | undefined;
  /** Absent if the body is not UTF-8, or is binary and too large to be passed twice. */
  readonly text: string | undefined;
  /** The body as it came, if that is not `text` in UTF-8, and there is room for it. */
  readonly bytes?: string | undefined;
  /** The texts were read in another character set than UTF-8. */
  readonly isTranscoded?: true;
  /** The body as a string, in base64 unless it is text. Absent if it is empty. */
  readonly raw: { readonly text: string; readonly isBase64: boolean } | undefined;
  readonly key: string | undefined;
}

const FORM_TYPE = /^application\/x-www-form-urlencoded\s*(?:;|$)/iu;
const MULTIPART_TYPE = /^multipart\/form-data\s*(?:;|$)/iu;
const TEXT_TYPE =
  /^(?:$|text\/|application\/(?:[^\s;]*(?:json|xml|yaml|script|graphql)|x-www-form-urlencoded)\s*(?:;|$))/iu;

export function kindOfContent(contentType: string): 'json' | 'urlencoded' | 'multipart' | 'other' {
  if (isJsonType(contentType)) return 'json';
  if (FORM_TYPE.test(contentType)) return 'urlencoded';
  return MULTIPART_TYPE.test(contentType) ? 'multipart' : 'other';
}

/** `request` and `body` are two more levels. */
const DEPTH_MAX = VALUE_DEPTH_MAX - 1;

/** The objects and arrays of a JSON body. Each takes about a hundred bytes of memory. */
const CONTAINERS_MAX = 1_000_000;
/** The fields and items of a JSON body. 16 MB of usual records have fewer. */
const MEMBERS_MAX = 2_000_000;

const TOO_MANY_PARTS: Failure = {
  type: 'body-too-large',
  detail:
    `A JSON body may have at most ${CONTAINERS_MAX.toLocaleString('en')} objects and arrays, and ` +
    `${MEMBERS_MAX.toLocaleString('en')} fields and items. Send it in parts.`,
};

/** By its value, what a byte of UTF-8 takes in a JSON string. */
const ESCAPED_BYTES = Uint8Array.from({ length: 256 }, (_, byte) =>
  byte < 0x80 ? JSON.stringify(String.fromCodePoint(byte)).length - 2 : 1,
);
const ESCAPED_BYTES_MAX = Math.max(...ESCAPED_BYTES);

/** Whether UTF-8 would take at most `bytesMax` as a JSON string. That string is not made. */
function fitsAsText(bytes: Uint8Array, bytesMax: number): boolean {
  if (bytes.length * ESCAPED_BYTES_MAX <= bytesMax) return true;
  let escaped = 0;
  for (let at = 0; at < bytes.length && escaped <= bytesMax; at += 1)
    escaped += ESCAPED_BYTES[bytes[at] ?? 0] ?? 1;
  return escaped <= bytesMax;
}

/** A name that comes several times has the list of its values. */
export function groupFields(entries: Iterable<readonly [string, unknown]>): Map<string, unknown> {
  const fields = new Map<string, unknown>();
  for (const [name, value] of entries) {
    const before = fields.get(name);
    if (Array.isArray(before)) before.push(value);
    else fields.set(name, before === undefined ? value : [before, value]);
  }
  return fields;
}

/** The same digest for `7` and `"7"`; `undefined` for nothing, `null` and empty text. */
export function keyOf(value: unknown): string | undefined {
  if (value === undefined || value === null || value === '') return undefined;
  return digestOf(typeof value === 'number' ? String(value) : value);
}

function parseJson(text: string | undefined): Result<unknown> {
  if (text === undefined) return fail({ type: 'malformed-json', detail: 'The body is not UTF-8.' });
  const parsed = parseJsonText(text, DEPTH_MAX, {
    containersMax: CONTAINERS_MAX,
    membersMax: MEMBERS_MAX,
  });
  if (parsed.ok) return succeed(parsed.value);
  if (parsed.cause === 'size') return fail(TOO_MANY_PARTS);
  if (parsed.cause === 'number') return succeed(parseExactJson(text.replace(/^\uFEFF/u, '')));
  const type = parsed.cause === 'depth' ? 'invalid-request' : 'malformed-json';
  return fail({ type, detail: `The body ${parsed.reason}` });
}

const bufferOf = ({ buffer, byteOffset, byteLength }: Uint8Array): Buffer =>
  Buffer.from(buffer, byteOffset, byteLength);

const bytesValue = (bytes: Uint8Array) => ({ $bytes: bufferOf(bytes).toString('base64') });

/** `undefined` for a type without fields. */
function parseFields(toRead: ContentToRead, text: string | undefined): Result<unknown> | undefined {
  const { bytes, contentType } = toRead;
  if (!toRead.isParsed || bytes.length === 0) return undefined;
  if (isJsonType(contentType)) return parseJson(text);
  const isMultipart = MULTIPART_TYPE.test(contentType);
  if (!isMultipart && !FORM_TYPE.test(contentType)) return undefined;
  const form = (isMultipart ? readMultipart : readUrlEncoded)(bufferOf(bytes), contentType);
  if (!form.ok) return form;
  const entries = form.value.map(([name, value]): [string, unknown] => [
    name,
    typeof value === 'string' ? value : { ...value, bytes: bytesValue(value.bytes) },
  ]);
  return succeed(Object.fromEntries(groupFields(entries)));
}

/** Whether the body can be passed on as text in all the places that are asked for. */
function hasRoomForText({
  bytes,
  contentType,
  needsWhole,
  needsRaw,
  jsonBytesMax,
}: ContentToRead): boolean {
  const isText = TEXT_TYPE.test(contentType);
  if (!needsWhole) return !needsRaw || !isText || fitsAsText(bytes, jsonBytesMax);
  // What parsed JSON takes beside its text is known only later.
  if (isJsonType(contentType) || FORM_TYPE.test(contentType))
    return fitsAsText(bytes, jsonBytesMax);
  const base64Bytes = (bytes.length * 4) / 3;
  return fitsAsText(bytes, isText ? jsonBytesMax / 2 : jsonBytesMax - base64Bytes);
}

function contentOf(toRead: ContentToRead, text: string | undefined, parsed: unknown): Content {
  const { bytes, contentType, needsWhole, needsRaw, keyPath } = toRead;
  const plain = (): string | undefined => (TEXT_TYPE.test(contentType) ? text : undefined);
  const body = (): unknown => {
    if (parsed !== undefined) return parsed;
    return bytes.length === 0 ? null : (plain() ?? bytesValue(bytes));
  };
  const fields = new Map<string, string>();
  for (const name of Array.isArray(parsed) ? [] : toRead.fields) {
    const value = ownMemberOf(parsed, name);
    if (value !== undefined) fields.set(name, JSON.stringify(value));
  }
  return {
    fields,
    body: needsWhole ? JSON.stringify(body()) : undefined,
    text: needsWhole ? JSON.stringify(text) : undefined,
    raw:
      needsRaw && bytes.length > 0
        ? {
            text: JSON.stringify(plain() ?? bytesValue(bytes).$bytes),
            isBase64: plain() === undefined,
          }
        : undefined,
    key: keyPath && keyOf(valueAtSteps({ body: body(), text }, keyPath)),
  };
}

function readAsUtf8(toRead: ContentToRead): Result<Content> {
  const { bytes, contentType } = toRead;
  const isReadable = isUtf8(bytes);
  const hasText = isReadable && hasRoomForText(toRead);
  // Bytes such as zeros only happen to be UTF-8. Unless their sender calls them text, they do without it.
  if (isReadable && !hasText && contentType !== '' && TEXT_TYPE.test(contentType))
    return fail(ARGUMENTS_TOO_LARGE);
  // Unlike `TextDecoder`, this keeps a byte order mark, which a signature covers.
  const text = hasText ? bufferOf(bytes).toString() : undefined;
  const parsed = parseFields(toRead, text);
  return parsed?.ok === false ? parsed : succeed(contentOf(toRead, text, parsed?.value));
}

/** Adds the bytes that a signature covers, where `text` does not have them. */
function withBytes({ bytes, needsWhole, jsonBytesMax }: ContentToRead, content: Content): Content {
  const { body = '', text, isTranscoded = false } = content;
  const hasRoom =
    (bytes.length * 4) / 3 + Buffer.byteLength(body) + Buffer.byteLength(text ?? '') <=
    jsonBytesMax;
  return needsWhole && (isTranscoded || text === undefined) && hasRoom
    ? { ...content, bytes: JSON.stringify(bytesValue(bytes)) }
    : content;
}

export function readContent(toRead: ContentToRead): Result<Content> {
  const { bytes, contentType, isParsed, needsRaw } = toRead;
  // A form has the character set of its fields, and a handler decodes its body itself.
  const isText = isParsed && TEXT_TYPE.test(contentType) && !FORM_TYPE.test(contentType);
  const text = isText ? transcoded(bytes, contentType) : undefined;
  if (text?.ok === false) return text;
  const inUtf8 = text && Buffer.from(text.value);
  if (inUtf8 === undefined || inUtf8.equals(bytes)) {
    const read = readAsUtf8(toRead);
    return read.ok ? succeed(withBytes(toRead, read.value)) : read;
  }
  const read = readAsUtf8({ ...toRead, bytes: inUtf8, needsRaw: false });
  if (!read.ok) return read;
  const raw = needsRaw
    ? { text: JSON.stringify(bytesValue(bytes).$bytes), isBase64: true }
    : undefined;
  return succeed(withBytes(toRead, { ...read.value, raw, isTranscoded: true }));
}
