/** How a field is inserted into the URL, headers and body of a request. */
import type { Encode } from './fill.ts';
import { fieldError } from './field-error.ts';

export function inUrl(text: string, name: string, before: string): string {
  if (!/^https?:\/\/[^/?#]+[/?#]/iu.test(before))
    throw fieldError(name, 'cannot be a part of the host');
  // These would lead to another path, however they are encoded.
  if (!before.includes('?') && /^\.{0,2}$/u.test(text))
    throw fieldError(name, `is "${text}", which cannot stand in a path`);
  return encodeURIComponent(text);
}

export function inHeader(text: string, name: string): string {
  if (/[^\t -~\u00A0-\u00FF]/u.test(text))
    throw fieldError(name, 'has a line end or another sign that a header cannot carry');
  return text;
}

export function inTextOfBody(headers: Headers): Encode | undefined {
  const type = headers.get('content-type')?.toLowerCase() ?? '';
  if (type.includes('urlencoded')) return encodeURIComponent;
  return /xml|html/u.test(type) ? inXml : undefined;
}

const inXml = (text: string): string =>
  text.replaceAll(/["&'<>]/gu, (sign) => `&#${sign.charCodeAt(0)};`);
