/** Proposes how to read all pages, from the first page of a response. Pure. */
import type { FormOf, Pages } from '../../../document/forms.ts';
import { isRecord } from '../../../document/stored-document.ts';
import { memberAt, numberOf } from '../../code/read-as.ts';
import { typedText } from '../../node-names.ts';
import { signOfMore } from './page-ends.ts';
import {
  isItemList,
  isNoPosition,
  type Member,
  membersOf,
  type Sign,
  signsOf,
} from './page-signs.ts';

export const PAGES_DEFAULT = 20;
export const PAGES_MAX = 1_000;

/** Without `next`, the way to the next page is not known. */
export const UNKNOWN_PAGES: Pages = { by: 'link', items: [], atMost: PAGES_DEFAULT };

export interface FirstPage {
  readonly body: unknown;
  /** Empty for an answer that was pasted. */
  readonly headers: Headers;
}

type Request = Pick<FormOf<'request'>, 'method' | 'url' | 'body'>;
type Parameter = Pick<Pages, 'parameter' | 'isInBody'>;

const PARAMETER_NAMES = {
  cursor: /cursor|after|token|marker|continu/iu,
  'last-item': /after|since.?id|max.?id/iu,
  offset: /^\$?(?:offset|skip|start(?:[_-]?(?:at|index|position))?)$/iu,
  number: /^(?:p|page(?:[_-]?(?:no|num|number))?|page\[number\])$/iu,
};

/** A parameter that the request already has, in its query or in its body. */
function parameterIn({ url, body }: Request, pattern: RegExp): Parameter | undefined {
  const query = new URLSearchParams(/\?([^#]*)/u.exec(typedText(url))?.[1]);
  // A credential's name may look like that of a cursor.
  const fits = (name = '') =>
    pattern.test(name) &&
    !/^(?:\w*(?:access|api|auth)[_-]?)?token$|date|created|updated|modified/iu.test(name);
  const parameter = [...query.keys()].find(fits);
  if (parameter !== undefined) return { parameter };
  const member = membersOf(body).find(({ path }) => fits(path.at(-1)));
  return member && { parameter: member.path.join('.'), isInBody: true };
}

/** A POST carries a new parameter in its body, and a GraphQL query among its variables. */
function newParameter({ method, body }: Request, name: string): Parameter {
  if (method === 'GET') return { parameter: name };
  const query = memberAt(body, ['query']);
  const variables = typeof query === 'string' ? [...query.matchAll(/\$(\w+)/gu)] : [];
  const variable = variables.find(([, one = '']) => PARAMETER_NAMES.cursor.test(one))?.[1];
  return { parameter: variable === undefined ? name : `variables.${variable}`, isInBody: true };
}

/** `nextPageToken` is sent as `pageToken`, and `next_cursor` as `cursor`. */
const cursorNameOf = (path: readonly string[]): string =>
  (path.at(-1) ?? '')
    .replace(/^header:(?:x-)?/u, '')
    .replace(/^next[_-]?(.?)/iu, (_, first: string) => first.toLowerCase()) || 'cursor';

const isLink = ({ value, path }: Sign): boolean =>
  /(?:link|ur[il]|href)$/iu.test(path.at(-1) ?? '') ||
  (isNoPosition(value)
    ? path.at(-1) === 'next'
    : /^(?:https?:\/\/|\/[\w.-]+[/?]|\?)/u.test(String(value)));

const SIDE_LIST = /error|warning|include|facet|^(?:fields|columns)$/iu;
const USUAL_LIST = /^(?:data|items|results?|records|values?|resources|rows|hits|nodes|entries)$/iu;

/** The list of the items. A length says nothing, so there is none if names and contents leave several. */
function listAmong(members: readonly Member[]) {
  let lists = members.flatMap(({ path, value }) => (isItemList(value) ? { path, value } : []));
  const preferences: readonly ((list: (typeof lists)[number]) => boolean)[] = [
    ({ path }) => !path.some((name) => SIDE_LIST.test(name)),
    ({ path }) => USUAL_LIST.test(path.at(-1) ?? ''),
    ({ value }) => value.every(isRecord),
  ];
  for (const isPreferred of preferences)
    if (lists.some(isPreferred)) lists = lists.filter(isPreferred);
  return lists.length === 1 ? lists[0] : undefined;
}

/** @param chosen the way that its author has chosen */
export function proposePages(request: Request, page?: FirstPage, chosen?: Pages['by']): Pages {
  const { body, headers = new Headers() } = page ?? {};
  const members = membersOf(body);
  const { path: items = [], value: found = [] } = listAmong(members) ?? {};
  const signs = signsOf({ body, headers }, items);
  // A pointer with a value comes first, and among those, one that is called next.
  const rankOf = ({ kind, value }: Sign) =>
    2 * Number(isNoPosition(value)) + Number(kind !== 'next');
  const pointers = signs
    .filter(({ kind, value }) => (kind === 'next' || kind === 'cursor') && !isRecord(value))
    .filter(
      ({ value, path }) => typeof value !== 'boolean' && !(path.at(-1) ?? '').startsWith('rel'),
    )
    .toSorted((a, b) => rankOf(a) - rankOf(b));
  const isFilled = pointers.some(({ value }) => !isNoPosition(value));
  const usable = pointers.filter(({ value }) => !isFilled || !isNoPosition(value));
  const [link, cursor] = [usable.find(isLink), usable.find((sign) => !isLink(sign))];
  // A response often repeats the parameter that chooses its page.
  const counterOf = (way: 'offset' | 'number'): Parameter | undefined => {
    const echo = members.find(
      ({ path, value }) =>
        PARAMETER_NAMES[way].test(path.at(-1) ?? '') && numberOf(value) !== undefined,
    );
    return (
      parameterIn(request, PARAMETER_NAMES[way]) ??
      (echo && newParameter(request, echo.path.at(-1) ?? ''))
    );
  };
  const progress = { items: found.length, pages: 1, length: found.length };
  const more = signOfMore(signs, signs, progress, []);
  const ways: readonly (readonly [Pages['by'], unknown])[] = [
    ['link', link],
    ['cursor', cursor],
    ['offset', counterOf('offset')],
    ['number', counterOf('number') ?? signs.find(({ kind }) => kind === 'pageTotal')],
    [
      'last-item',
      parameterIn(request, /^(?:starting_)?after(?:_id)?$|^since_id$/u) ??
        signs.find(({ kind }) => kind === 'hasMore'),
    ],
    ['offset', more],
  ];
  const by = chosen ?? ways.find(([, evidence]) => evidence !== undefined)?.[0] ?? 'link';
  const common = { by, items, atMost: PAGES_DEFAULT };
  if (by === 'link') {
    const next = link?.path ?? (chosen && []);
    return next === undefined ? common : { ...common, next };
  }
  if (by === 'offset' || by === 'number')
    return {
      ...common,
      ...(counterOf(by) ?? newParameter(request, by === 'number' ? 'page' : by)),
    };
  const next = by === 'cursor' ? (cursor?.path ?? []) : ['id'];
  const name = by === 'cursor' ? cursorNameOf(next) : 'starting_after';
  return {
    ...common,
    next,
    ...(parameterIn(request, PARAMETER_NAMES[by]) ?? newParameter(request, name)),
  };
}

/** Takes the way from the proposal, and keeps the other settings. */
export function withProposedWay(pages: Pages, proposed: Pages): Pages {
  const {
    by: _by,
    next: _next,
    parameter: _name,
    isInBody: _place,
    isTested: _tested,
    ...kept
  } = pages;
  return { ...proposed, ...kept, items: kept.items.length > 0 ? kept.items : proposed.items };
}
