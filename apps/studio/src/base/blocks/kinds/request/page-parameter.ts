/** Reads and sets the parameter by which a request asks for a page. */
import type { Pages } from '../../../document/forms.ts';
import { memberAt } from '../../code/read-as.ts';
import type { FilledRequest } from '../../code/send.ts';

type Asking = Pick<FilledRequest, 'url' | 'body'>;

const queryIn = (url: string) => new URLSearchParams(/\?([^#]*)/u.exec(url)?.[1]);

export const parameterOf = ({ parameter = '', isInBody }: Pages, { url, body }: Asking): unknown =>
  (isInBody ? memberAt(body, parameter.split('.')) : queryIn(url).get(parameter)) ?? undefined;

// The values of parameters such as limit and per_page.
export const askedSizesOf = ({ url, body }: Asking): unknown[] =>
  [...queryIn(url), ...Object.entries(typeof body === 'object' ? (body ?? {}) : {})]
    .filter(([name]) => /limit|size|count|per|max|top|take|first|rows/iu.test(name))
    .map(([, value]): unknown => value);

export function withParameter(pages: Pages, request: FilledRequest, value: unknown): FilledRequest {
  const { parameter = '', isInBody } = pages;
  if (isInBody) return { ...request, body: withMember(request.body, parameter.split('.'), value) };
  if (typeof value !== 'string' && typeof value !== 'number')
    throw new TypeError(`A query cannot carry ${JSON.stringify(value)} as ${parameter}.`);
  // The rest of the URL keeps its spelling, since it may have the placeholder of a secret.
  const [, address = '', query = ''] = /^([^?#]*)\??([^#]*)/u.exec(request.url) ?? [];
  const others = query
    .split('&')
    .filter((pair) => pair !== '' && !new URLSearchParams(pair).has(parameter));
  const own = `${encodeURIComponent(parameter)}=${encodeURIComponent(value)}`;
  return { ...request, url: `${address}?${[...others, own].join('&')}` };
}

function withMember(holder: unknown, [name, ...rest]: readonly string[], value: unknown): unknown {
  if (name === undefined) return value;
  if (holder !== undefined && (typeof holder !== 'object' || Array.isArray(holder)))
    throw new TypeError(`The request’s body needs rows, so that it can carry ${name}.`);
  return { ...holder, [name]: withMember(memberAt(holder, [name]), rest, value) };
}
