/**
 * Puts the values of secrets in place of their placeholders in a request. The function could not encode a
 * value that it does not have, so each is encoded here as its place requires.
 */
import { orUndefined, replacePlaceholders } from '@stormglass/core';
import type { HeaderList } from '@stormglass/runtime';
import { FetchError, tooLarge } from '../base/fetch-error.ts';

/** A body that is full of placeholders would otherwise grow two hundredfold. */
const INSERTED_LENGTH_MAX = 16 * 2 ** 20;

export interface Parts {
  readonly path: string;
  /** Empty, or with its `?`. */
  readonly query: string;
  readonly headers: HeaderList;
  readonly body: string | Uint8Array | undefined;
}

/** `undefined` leaves a string that only has the form of a placeholder. May throw a {@link FetchError}. */
export type ValueOf = (placeholder: string, name: string) => string | undefined;

type Encode = (value: string, name: string) => string;

/** Headers, and bodies of bytes, are handled as text with one character for each byte. */
export const asBytesText = (text: string): string => Buffer.from(text).toString('latin1');

/** A value such as `T0/B0/x` or `123:abc` is meant as it is written. */
const inPath: Encode = (value) => encodeURI(value).replaceAll(/[?#]/gu, encodeURIComponent);
const inQuery: Encode = (value) => encodeURIComponent(value);
const inJson: Encode = (value) => JSON.stringify(value).slice(1, -1);
const inXml: Encode = (value) =>
  value.replaceAll(/["&'<>]/gu, (sign) => `&#${sign.charCodeAt(0)};`);

const inHeader: Encode = (value, name) => {
  // A value that was read from a file often ends with a line break.
  const text = asBytesText(value.trim());
  if (!/[^\t -~\u0080-\u00FF]/u.test(text)) return text;
  const message = `The secret ${name} has a line break or a control character, which a header cannot carry.`;
  throw new FetchError('fetch-failed', message);
};

export const typeOf = (headers: HeaderList): string =>
  headers
    .find(([name]) => name === 'content-type')?.[1]
    .split(';', 1)[0]
    ?.trim()
    .toLowerCase() ?? '';

/** A header such as `Basic dXNlcjpwYXNz`. No placeholder fits into fewer signs. */
const BASE64_HEADER = /^(?<scheme>\S+ +)?(?<encoded>[A-Za-z\d+/]{56,}={0,2})$/u;
export const TEXT_TYPE = /^text\/|^multipart\/|json$|xml$|^application\/x-www-form-urlencoded$/u;

function encodingOf(type: string, body: string): Encode {
  if (type.endsWith('json')) return inJson;
  if (type.endsWith('xml')) return inXml;
  if (type === 'application/x-www-form-urlencoded') return inQuery;
  // Many send `JSON.stringify(…)` and forget its type.
  let isJson: boolean | undefined;
  return (value, name) => {
    const escaped = inJson(value, name);
    if (escaped === value) return value;
    isJson ??= orUndefined((): unknown => JSON.parse(body)) !== undefined;
    return isJson ? escaped : value;
  };
}

/**
 * @param parts with the names of headers in lower case
 * @param onEncoded hears of the base64 that is sent with a value in it, and of the one that the function gave
 */
export function substitute(
  { path, query, headers, body }: Parts,
  valueOf: ValueOf,
  onEncoded: (sent: string, given: string) => void,
): Parts {
  let insertedLength = 0;
  const replace = (text: string, encode: Encode): string =>
    replacePlaceholders(text, (placeholder, name) => {
      const value = valueOf(placeholder, name);
      if (value === undefined) return placeholder;
      insertedLength += value.length;
      if (insertedLength > INSERTED_LENGTH_MAX) throw tooLarge('The request', INSERTED_LENGTH_MAX);
      return encode(value, name);
    });
  const replaceInHeader = (value: string): string => {
    const { scheme = '', encoded } = BASE64_HEADER.exec(value)?.groups ?? {};
    if (encoded === undefined) return replace(value, inHeader);
    const decoded = Buffer.from(encoded, 'base64').toString('latin1');
    const replaced = replace(decoded, (one) => asBytesText(one.trim()));
    if (replaced === decoded) return value;
    const sent = Buffer.from(replaced, 'latin1').toString('base64');
    onEncoded(sent, encoded);
    return scheme + sent;
  };
  const type = typeOf(headers);
  const replaceInBody = (): Parts['body'] => {
    if (typeof body === 'string') return replace(body, encodingOf(type, body));
    if (body === undefined || !TEXT_TYPE.test(type)) return body;
    const text = Buffer.from(body.buffer, body.byteOffset, body.length).toString('latin1');
    const encode = encodingOf(type, text);
    return Buffer.from(
      replace(text, (value, name) => asBytesText(encode(value, name))),
      'latin1',
    );
  };
  return {
    path: replace(path, inPath),
    query: replace(query, inQuery),
    headers: headers.map(([name, value]) => [name, replaceInHeader(value)]),
    body: replaceInBody(),
  };
}
