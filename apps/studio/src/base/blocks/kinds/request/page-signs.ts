/** Finds what a page says about the pages after it. A run and the editor's proposal read the same signs. */
import { numberOf } from '../../code/read-as.ts';
import type { Answer } from '../../code/send.ts';

export interface Member {
  readonly path: readonly string[];
  readonly value: unknown;
}

export type SignKind = keyof typeof SIGN_NAMES;

export interface Sign extends Member {
  readonly kind: SignKind;
}

export const LINK_HEADER = 'header:link';
const MEMBER_DEPTH_MAX = 6;
const ABOUT_PAGES = /meta|pag|info|cursor|link|next|context/iu;

// Each pattern is tested on the words of a member's path, such as "meta has more". The first one decides.
const SIGN_NAMES = {
  unrelated: new RegExp(
    '^(?!.*\\bnext (?:start|page|since|before|from)\\b).*' +
      '(?:\\b(?:prev|previous|before|sync|delta|retry|rate|ratelimit)\\b| (?:at|date|time)$)',
    'u',
  ),
  hasMore:
    /\b(?:has more|has next|next page exists)\b|\bmore(?: (?:items|results|records|pages|available)\b.*)?$/u,
  isLast: /\b(?:is last|is last page|end of stream)$/u,
  // These two may be about something else, so they never end a list.
  isCutShort: /\b(?:truncated|incomplete results)$/u,
  isDone: /\b(?:done|last|complete)$/u,
  remaining: /^(?:meta |pag\w+ )?(?:items |records |results )?remaining(?: count| items)?$/u,
  isLowerBound: /\btotal (?:relation|is capped|capped)$/u,
  next: /\b(?:next|nextlink|continuation|continue|last evaluated)\b/u,
  pageTotal: /\b(?:total ?pages|pages|last page|page count|pages count)$/u,
  itemTotal: new RegExp(
    '\\b(?:total|nb hits|num found|num results)$' +
      '|\\btotal (?:items|results|size|entries|elements|records|rows|hits|value)$' +
      '|(?:^|\\b(?:total|meta|odata|pagination|paging|info) )count$',
    'u',
  ),
  // Many services send such a position on their last page too.
  cursor:
    /(?<!start |current )\b(?:cursor|after|marker|bookmark|page token|pagination token|scroll id|offset)$/u,
};

const isMap = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

// A list of links, such as [{"rel": "next", "href": "…"}], is read as an object by their relations.
function entriesOfMember(value: unknown): [string, unknown][] {
  if (isMap(value)) return value instanceof Uint8Array ? [] : Object.entries(value);
  return (Array.isArray(value) ? value : []).flatMap((link): [string, unknown][] => {
    const isLink = isMap(link) && (link['href'] ?? link['url']) !== undefined;
    const relation = isLink ? (link['rel'] ?? link['relation']) : undefined;
    return typeof relation === 'string' ? [[relation, link]] : [];
  });
}

// The members of a body outside its items, the outer ones first.
export function membersOf(body: unknown): Member[] {
  const members: Member[] = [{ path: [], value: body }];
  for (const { path, value } of members)
    if (path.length < MEMBER_DEPTH_MAX)
      for (const [name, inner] of entriesOfMember(value))
        members.push({ path: [...path, name], value: inner });
  return members;
}

export const isItemList = (value: unknown): value is unknown[] =>
  Array.isArray(value) && entriesOfMember(value).length === 0;

// The header Link counts as its next link. It is null if the header shows that there is none.
function linkInHeader(header: string): string | null | undefined {
  const links = new Map<string, string | undefined>();
  for (const [, link, parameters = ''] of header.matchAll(/<([^>]*)>([^<]*)/gu)) {
    const [, quoted, bare] = /;\s*rel\s*=\s*(?:"([^"]*)"|([^\s;,]+))/iu.exec(parameters) ?? [];
    const relations = (quoted ?? bare ?? '').toLowerCase().split(' ');
    if (relations.includes('next')) return /;\s*results="?false/iu.test(parameters) ? null : link;
    for (const relation of relations) links.set(relation, link);
  }
  const isOnlyPage = links.has('first') && links.get('first') === links.get('last');
  return links.has('prev') || links.has('previous') || isOnlyPage ? null : undefined;
}

export function valueOnPage(
  { body, headers }: Pick<Answer, 'body' | 'headers'>,
  path: readonly string[],
) {
  const [first = ''] = path;
  if (first === LINK_HEADER) return linkInHeader(headers.get('link') ?? '');
  if (first.startsWith('header:')) return headers.get(first.slice('header:'.length)) ?? undefined;
  return path.reduce((holder, name) => new Map(entriesOfMember(holder)).get(name), body);
}

export const isNoPosition = (value: unknown): boolean =>
  [undefined, null, '', false, 0, '0', -1].some((none) => none === value) ||
  (typeof value === 'object' && Object.keys(value ?? {}).length === 0);

export const flagOf = (value: unknown): boolean | undefined =>
  (typeof value === 'string' || typeof value === 'boolean') &&
  /^(?:true|false)$/iu.test(String(value))
    ? /^t/iu.test(String(value))
    : undefined;

function kindOfSign(words: string, value: unknown): SignKind | undefined {
  const isFlag = flagOf(value) !== undefined;
  const isCount = numberOf(value) !== undefined;
  const fits = {
    unrelated: true,
    hasMore: isFlag,
    isLast: isFlag,
    isCutShort: isFlag,
    isDone: isFlag,
    remaining: isCount,
    isLowerBound: value === 'gte' || value === true,
    next: true,
    pageTotal: isCount,
    itemTotal: isCount,
    // A number in offset says where this page begins.
    cursor: !isFlag && !(isCount && words.endsWith('offset')),
  };
  const kinds: SignKind[] = Object(Object.keys(SIGN_NAMES));
  return kinds.find((kind) => fits[kind] && SIGN_NAMES[kind].test(words));
}

export const wordsOfPath = (path: readonly string[]): string =>
  path
    .join(' ')
    .replaceAll(/([a-z])([A-Z])/gu, '$1 $2')
    .toLowerCase()
    .replaceAll(/[^a-z]+/gu, ' ')
    .trim();

const isWithin = (path: readonly string[], outer: readonly string[]): boolean =>
  outer.every((name, at) => path[at] === name);

// The signs around the list at the path items. Those beside another list of objects belong to that list.
export function signsOf(
  answer: Pick<Answer, 'body' | 'headers'>,
  items: readonly string[],
): Sign[] {
  const inBody = membersOf(answer.body);
  const otherHolders = inBody
    .filter(({ value }) => isItemList(value) && value.some(isMap))
    .map(({ path }) => path.slice(0, -1))
    .filter((holder) => !isWithin(items, holder));
  const inHeaders = [...answer.headers.keys()].map((name) => {
    const path = [`header:${name}`];
    return { path, value: valueOnPage(answer, path) };
  });
  return [...inBody, ...inHeaders].flatMap(({ path, value }): Sign[] => {
    if (value === undefined || otherHolders.some((holder) => isWithin(path, holder))) return [];
    // The names on the way to the list say what is listed, and nothing about pages.
    const shared = path.findIndex((name, at) => name !== items[at]);
    if (shared === -1) return [];
    const words = path[0] === LINK_HEADER ? 'next' : wordsOfPath(path.slice(shared));
    const kind = kindOfSign(words, value);
    if (kind === undefined || kind === 'unrelated') return [];
    // A flag inside another member, such as facets, may be about that one, and so does not end the list.
    const isAside = !path.slice(shared, -1).every((name) => ABOUT_PAGES.test(name));
    const isEnd = flagOf(value) === (kind === 'isLast') && /^(?:hasMore|isLast)$/u.test(kind);
    return isAside && isEnd ? [] : [{ path, value, kind }];
  });
}
