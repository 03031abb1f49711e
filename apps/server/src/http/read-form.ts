/**
 * Reads the fields of a form, URL-encoded or multipart, in the character set that its sender states.
 */
import { isUtf8 } from 'node:buffer';
import {
  getMultipartBoundary,
  MaxPartsExceededError,
  type MultipartPart,
  parseMultipart,
} from '@remix-run/multipart-parser';
import { charsetIn, fail, type Result, succeed } from '@stormglass/core';

interface FormFile {
  readonly name: string;
  readonly type: string;
  readonly bytes: Uint8Array;
}

export type FormEntry = readonly [name: string, value: string | FormFile];

/** The types of a part that is a field unless it has a file name. */
const FIELD_TYPE = /^(?:$|text\/|application\/(?:[^\s;]*(?:json|xml)|x-www-form-urlencoded)\b)/iu;

const FIELDS_MAX = 100_000;
/** A part of a multipart form has headers, and takes far longer to read than a field. */
const PARTS_MAX = 10_000;

class UnreadableForm extends Error {}

const tooMany = (kind: string, limit: number): Result<never> =>
  fail({
    type: 'body-too-large',
    detail: `A ${kind} form may have at most ${limit.toLocaleString('en')} fields. Send it in parts.`,
  });

function decode(bytes: Uint8Array, charset = 'utf-8'): string {
  try {
    return new TextDecoder(charset, { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch (error) {
    const name = charset.slice(0, 40);
    throw new UnreadableForm(
      error instanceof RangeError
        ? `The form has the unknown charset ${name}.`
        : `The form has bytes that are not valid in ${name}. State their charset in the Content-Type.`,
    );
  }
}

function orRefusal(read: () => FormEntry[]): Result<FormEntry[]> {
  try {
    return succeed(read());
  } catch (error) {
    if (error instanceof MaxPartsExceededError) return tooMany('multipart', PARTS_MAX);
    const isNamed = error instanceof UnreadableForm;
    const detail = isNamed ? error.message : 'The body is not a valid multipart form.';
    return fail({ type: 'invalid-request', detail });
  }
}

/** @param text one character for each byte */
const unescaped = (text: string): Buffer =>
  Buffer.from(
    text
      .replaceAll('+', ' ')
      .replaceAll(/%([\da-f]{2})/giu, (_all, hex: string) =>
        String.fromCodePoint(Number(`0x${hex}`)),
      ),
    'latin1',
  );

export function readUrlEncoded(bytes: Buffer, contentType: string): Result<FormEntry[]> {
  const text = bytes.toString('latin1');
  if (text.split('&', FIELDS_MAX + 1).length > FIELDS_MAX)
    return tooMany('URL-encoded', FIELDS_MAX);
  const isPlain = isUtf8(bytes) && isUtf8(unescaped(text));
  // HTML's own field, or PayPal's. The second may also be a field like any other.
  const inField = /(?:^|&)_?charset_?=([\w-]+)/u.exec(isPlain ? '' : text)?.[1];
  const charset = charsetIn(contentType) ?? inField;
  if (isPlain && /^(?:utf-?8)?$/iu.test(charset ?? ''))
    return succeed([...new URLSearchParams(bytes.toString())]);
  return orRefusal(() =>
    text
      .split('&')
      .filter((pair) => pair !== '')
      .map((pair) => {
        const [name = '', ...value] = pair.split('=');
        return [decode(unescaped(name), charset), decode(unescaped(value.join('=')), charset)];
      }),
  );
}

/** Browsers write a quote as `%22` and leave backslashes alone, while other senders write `\"`. */
const PARAMETER = /;\s*([\w*]+)=(?:"((?:\\"(?!\s*(?:;|$))|[^"])*)"|([^\s;]*))/gu;

function dispositionOf(part: MultipartPart): Map<string, string> {
  const found = (part.headers['content-disposition'] ?? '').matchAll(PARAMETER);
  return new Map(
    Array.from(found, ([, name = '', quoted, bare = '']) => [
      name.toLowerCase(),
      (quoted ?? bare).replaceAll('\\"', '"').replaceAll(/%(?:22|0a|0d)/giu, decodeURIComponent),
    ]),
  );
}

function entryOf(part: MultipartPart, charset: string | undefined): FormEntry {
  const disposition = dispositionOf(part);
  const field = disposition.get('name');
  if (field === undefined) throw new UnreadableForm('A part of the form has no name.');
  const { 'content-type': type = '', 'content-transfer-encoding': transfer } = part.headers;
  const isBase64 = transfer?.toLowerCase() === 'base64';
  const bytes = isBase64 ? Buffer.from(part.text, 'base64') : part.bytes;
  const name = disposition.has('filename*') ? part.filename : disposition.get('filename');
  const stated = charsetIn(type);
  const isText = FIELD_TYPE.test(type) || stated !== undefined;
  if (name === undefined && isText) return [field, decode(bytes, stated ?? charset)];
  return [field, { name: name ?? '', type: type.toLowerCase() || 'text/plain', bytes }];
}

export function readMultipart(bytes: Buffer, contentType: string): Result<FormEntry[]> {
  return orRefusal(() => {
    const boundary = getMultipartBoundary(contentType);
    if (boundary === null) throw new UnreadableForm('The multipart form has no boundary.');
    // The whole body has a limit on its bytes.
    const limits = { maxFileSize: Infinity, maxTotalSize: Infinity, maxParts: PARTS_MAX };
    const charset = charsetIn(contentType);
    return Array.from(parseMultipart(bytes, { boundary, ...limits }), (part) =>
      entryOf(part, charset),
    );
  });
}
