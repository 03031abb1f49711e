/** A recorded request as a command for a POSIX shell. Each secret is a variable of its name. Pure. */
import type { RecordedRequest } from '@stormglass/contract';
import { quoted } from '../form/curl-line.ts';

export const SECRET_MARK = /\[secret ([\w-]+)\]/u;

const word = (text: string): string =>
  text
    .split(SECRET_MARK)
    .map((part, at) =>
      at % 2 === 1
        ? `"$${part.replaceAll('-', '_').replace(/^\d/u, '_$&')}"`
        : part && quoted(part),
    )
    .join('') || "''";

function headerOption([name, value]: readonly [string, string]): string {
  // The record has the pair in place of its base64.
  const pair = name === 'authorization' ? /^basic +(.*\[secret .*)$/iu.exec(value)?.[1] : undefined;
  if (pair !== undefined) return `-u ${word(pair)}`;
  return `-H ${word(value === '' ? `${name};` : `${name}: ${value}`)}`;
}

/** `undefined` if the record lacks a part of the request. */
export function curlCommandOf(request: RecordedRequest): string | undefined {
  const { method, url, headers, body, truncated, isBinary, isNotKept } = request;
  if (truncated !== undefined || isBinary === true || isNotKept === true) return undefined;
  const usual = body === undefined ? 'GET' : 'POST';
  const named = method === 'HEAD' ? ['--head'] : method === usual ? [] : [`-X ${word(method)}`];
  const hasType = headers.some(([name]) => name === 'content-type');
  return [
    ['curl', ...(/[[{]/u.test(url) ? ['--globoff'] : []), ...named, word(url)].join(' '),
    ...headers.map(headerOption),
    // Or curl would call the body a form.
    ...(body === undefined || hasType ? [] : ["-H 'content-type:'"]),
    ...(body === undefined ? [] : [`--data-raw ${word(body)}`]),
  ].join(' \\\n  ');
}
