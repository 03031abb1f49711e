/** The setting *Read all pages* of a request. */
import type { Pages } from '../../../document/forms.ts';
import { failUnlessStopping } from '../../code/limit.ts';
import { memberAt, shortText } from '../../code/read-as.ts';
import type { Scope } from '../../code/scope.ts';
import type { Sender } from '../../code/send.ts';

type SendPage = (url: string, scope: Scope) => Promise<unknown>;

// A service that ignores the cursor or the page number repeats itself. That fails, so no item counts twice.
export async function readPages(pages: Pages, firstUrl: string, scope: Scope, sendPage: SendPage) {
  const lists: unknown[][] = [];
  const [urls, contents] = [new Set<string>(), new Set<string>()];
  let url: string | undefined = firstUrl;
  while (url !== undefined) {
    const number = lists.length + 1;
    // Only the next page number shows whether there is more.
    if (number > pages.atMost && pages.by !== 'number') break;
    if (urls.has(url)) throw new Error(`Page ${number} has the URL of an earlier page.`);
    urls.add(url);
    const { body, linkHeader, finalUrl } = await fetchPage(url, number, scope, sendPage);
    const list = itemsOfPage(pages, body, number);
    if (pages.by === 'number' && list.length === 0) {
      url = undefined;
      break;
    }
    const content = JSON.stringify(list);
    if (list.length > 0 && contents.has(content))
      throw new Error(`Page ${number} has the same items as an earlier page.`);
    if (number > pages.atMost) break;
    contents.add(content);
    lists.push(list);
    url = nextUrlOf(pages, url, body, linkHeader, finalUrl);
  }
  const hasMore = url !== undefined;
  if (hasMore) failUnlessStopping(pages, 'pages');
  return { items: lists.flat(), pages: lists.length, ...(pages.thenStop && { hasMore }) };
}

// With one idempotency key for all pages, a service might answer each with the first.
async function fetchPage(url: string, number: number, scope: Scope, sendPage: SendPage) {
  const { cloud, sender: send = fetch } = scope;
  const invocation = { ...cloud.invocation, key: `${cloud.invocation.key}-page-${number}` };
  let [linkHeader, finalUrl] = ['', url];
  const sender: Sender = async (address, request) => {
    const response = await send(address, request);
    linkHeader = response.headers.get('link') ?? '';
    if (response.redirected) finalUrl = response.url;
    return response;
  };
  const body = await sendPage(url, { ...scope, sender, cloud: { ...cloud, invocation } });
  return { body, linkHeader, finalUrl };
}

export function itemsOfPage({ items }: Pages, body: unknown, number: number): unknown[] {
  const list = memberAt(body, items);
  if (Array.isArray(list)) return list;
  const place = items.length === 0 ? 'is no list' : `has no list in ${items.join('.')}`;
  throw new TypeError(`Page ${number} ${place}.`);
}

function nextUrlOf(
  pages: Pages,
  url: string,
  body: unknown,
  linkHeader: string,
  finalUrl: string,
): string | undefined {
  const { by, next: path = [], parameter = '' } = pages;
  if (by === 'number') {
    const current = new URL(url).searchParams.get(parameter) ?? '';
    if (!/^\d+$/u.test(current)) throw new Error(`The URL has no page number in ${parameter}.`);
    return withParameter(url, parameter, Number(current) + 1);
  }
  const next = path.length === 0 ? nextInHeader(linkHeader) : memberAt(body, path);
  if (next === undefined || next === null || next === '' || next === false) return undefined;
  if (by === 'cursor' && (typeof next === 'string' || typeof next === 'number'))
    return withParameter(url, parameter, next);
  if (typeof next !== 'string')
    throw new TypeError(`${path.join('.')} is ${shortText(next)}, which is no ${by}.`);
  // A relative link starts from the address that has answered, which a redirect changes.
  const link = new URL(next, finalUrl);
  // The request's headers may have a secret, which no other service must get.
  if (link.origin !== new URL(url).origin)
    throw new Error(`The next link leads to another origin, ${link.origin}.`);
  return link.href;
}

function nextInHeader(header: string): string | undefined {
  for (const [, link, parameters = ''] of header.matchAll(/<([^>]*)>([^<]*)/gu)) {
    const [, quoted, bare] = /;\s*rel\s*=\s*(?:"([^"]*)"|([^\s;,]+))/iu.exec(parameters) ?? [];
    if ((quoted ?? bare ?? '').toLowerCase().split(' ').includes('next')) return link;
  }
  return undefined;
}

// The rest of the URL keeps its spelling, since it may have the placeholder of a secret.
function withParameter(url: string, name: string, value: string | number): string {
  const [, address = '', query = ''] = /^([^?#]*)\??([^#]*)/u.exec(url) ?? [];
  const others = query
    .split('&')
    .filter((pair) => pair !== '' && !new URLSearchParams(pair).has(name));
  return `${address}?${[...others, `${encodeURIComponent(name)}=${encodeURIComponent(value)}`].join('&')}`;
}
