/**
 * `node:querystring` in an artifact: the library, with `escape` and `unescape` added.
 */
import library from 'querystring-es3';

function unescape(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** The library throws at a stray `%`, which Node keeps. */
const parse = (text: unknown, ...rest: readonly unknown[]): object =>
  library.parse(
    typeof text === 'string' ? text.replaceAll(/%(?![\da-f]{2})/giu, '%25') : text,
    ...rest,
  );

/** @public The build of an artifact requires this by its path. */
export const standIn = { ...library, parse, decode: parse, escape: encodeURIComponent, unescape };
