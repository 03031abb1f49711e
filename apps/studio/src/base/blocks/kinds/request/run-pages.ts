/** The setting *Read all pages* of a request. */
import type { Pages } from '../../../document/forms.ts';
import { failUnlessStopping } from '../../code/limit.ts';
import { memberAt, numberOf, shortText } from '../../code/read-as.ts';
import type { Answer, FilledRequest } from '../../code/send.ts';
import {
  checkSilentPage,
  hasCountedAll,
  isWayUnknown,
  mayHaveReachedTotal,
  moreError,
  nameOfPath,
  type Progress,
  saysNoMore,
  signOfMore,
} from './page-ends.ts';
import { askedSizesOf, parameterOf, withParameter } from './page-parameter.ts';
import { isNoPosition, LINK_HEADER, type Sign, signsOf, valueOnPage } from './page-signs.ts';

/** Changes the block's request so that it asks for another page. */
type Turn = (request: FilledRequest) => FilledRequest;

interface Exchange {
  readonly request: FilledRequest;
  readonly answer: Answer;
}

interface Page extends Exchange {
  readonly list: readonly unknown[];
  readonly signs: readonly Sign[];
  readonly progress: Progress;
}

// Some services refuse a page behind the last one.
const STATUSES_BEHIND_END = new Set<unknown>([400, 404, 416, 422]);

// One loop for all ways. It succeeds only if the last page gives no sign that there is more.
export async function readPages(
  pages: Pages,
  ask: (number: number, turn: Turn) => Promise<Exchange>,
) {
  const [read, lists]: [Page[], unknown[][]] = [[], []];
  const positions = new Set<string>();
  let turn: Turn = (request) => request;
  const result = (hasMore: boolean) => {
    if (hasMore) failUnlessStopping(pages, 'pages');
    return { items: lists.flat(), pages: lists.length, ...(pages.thenStop && { hasMore }) };
  };
  const end = (pointers: readonly Sign['kind'][]) => {
    checkEnd(pages, read, pointers);
    return result(false);
  };
  for (let asked = 1; ; asked += 1) {
    const [number, before] = [read.length + 1, read.at(-1)];
    const exchange = await ask(asked, turn).catch((error: unknown) => {
      if (!isBehindEnd(pages, before, error)) throw error;
    });
    if (exchange === undefined) return result(false);
    const page = pageOf(pages, exchange, number, before);
    // A request without a page number has got page 0 or page 1, depending on the service.
    const isFirstAgain = asked === 2 && isUnnumbered(pages, before) && repeats(page, before);
    if (!isFirstAgain) {
      const fresh = freshItemsOf(pages, page, read);
      const isAfterEnd = fresh.length === 0 && isCounting(pages);
      if (!isAfterEnd && lists.length === pages.atMost) return result(true);
      if (!isAfterEnd) lists.push(fresh);
      read.push(page);
      if (isAfterEnd) return end([]);
    }
    const position = nextPositionOf(
      pages,
      isFirstAgain && before ? { ...before, ...exchange } : page,
    );
    if (position === undefined) return end(pointersOf(pages, read));
    // The other ways learn only from the next page whether there is more.
    if (lists.length === pages.atMost && !isCounting(pages)) return result(true);
    positions.add(positionText(positionOf(pages, page.request)));
    if (positions.has(positionText(position)))
      throw new Error(`Page ${number} leads back to an earlier page.`);
    turn = (request) =>
      pages.by === 'link' && typeof position === 'string'
        ? { ...request, url: position }
        : withParameter(pages, request, position);
  }
}

// These ways work out the next page themselves, and end at an empty one.
const isCounting = ({ by }: Pages): boolean => by !== 'link' && by !== 'cursor';

const positionOf = (pages: Pages, request: FilledRequest): unknown =>
  pages.by === 'link' ? request.url : parameterOf(pages, request);

// A query gives a number back as text.
const positionText = (position: unknown): string =>
  typeof position === 'string' ? position : JSON.stringify(position ?? null);

const isUnnumbered = (pages: Pages, page: Page | undefined): boolean =>
  pages.by === 'number' && page !== undefined && parameterOf(pages, page.request) === undefined;

const isBehindEnd = (pages: Pages, before: Page | undefined, error: unknown): boolean =>
  isCounting(pages) &&
  before !== undefined &&
  STATUSES_BEHIND_END.has(memberAt(error, ['code'])) &&
  mayHaveReachedTotal(before.signs, before.progress) &&
  signOfMore(before.signs, before.signs, before.progress, ['next']) === undefined;

export function itemsOfPage(
  { items, mayLackList }: Pages,
  body: unknown,
  number: number,
): unknown[] {
  const list = memberAt(body, items);
  if (Array.isArray(list)) return list;
  // Text in place of JSON is a fault of the service, and no empty list.
  const isLeftOut = body === '' || (typeof body === 'object' && (list ?? null) === null);
  if (isLeftOut && mayLackList) return [];
  const place = items.length === 0 ? 'is no list' : `has no list in ${items.join('.')}`;
  const advice = isLeftOut
    ? ' If the service leaves out an empty list, tick “A missing list is empty”.'
    : '';
  throw new TypeError(`Page ${number} ${place}.${advice}`);
}

function pageOf(pages: Pages, exchange: Exchange, number: number, before: Page | undefined): Page {
  const list = itemsOfPage(pages, exchange.answer.body, number);
  const sent = parameterOf(pages, exchange.request);
  const signs = signsOf(exchange.answer, pages.items).filter(
    ({ path, kind, value }) =>
      !pages.ignored?.some((name) => `${path.join('.')}.`.startsWith(`${name}.`)) &&
      !(kind === 'cursor' && value === sent),
  );
  const { items, pages: count } = before?.progress ?? startOfList(pages, sent);
  const progress = {
    items: items === undefined ? undefined : items + list.length,
    pages: count === undefined ? undefined : count + 1,
    length: list.length,
  };
  return { ...exchange, list, signs, progress };
}

// A total says nothing about a list that its author reads from the middle.
function startOfList({ by }: Pages, sent: unknown): Pick<Progress, 'items' | 'pages'> {
  if (isNoPosition(sent) || (by === 'number' && numberOf(sent) === 1))
    return { items: 0, pages: 0 };
  return { items: by === 'offset' ? numberOf(sent) : undefined, pages: undefined };
}

const textsOf = ({ list }: Page) => list.map((item) => JSON.stringify(item));

function repeats(page: Page, earlier: Page | undefined): boolean {
  if (earlier === undefined || page.list.length === 0) return false;
  const [own, other] = [new Set(textsOf(page)), new Set(textsOf(earlier))];
  const shared = [...own].filter((text) => other.has(text)).length;
  return shared * 2 > Math.max(own.size, other.size);
}

// A service that ignores the parameter repeats itself. That fails, so that no item counts twice.
// A few items come again if the list grows while it is read. Those with an id are left out.
function freshItemsOf(pages: Pages, page: Page, read: readonly Page[]): unknown[] {
  const [first, before] = [read[0], read.at(-1)];
  if (repeats(page, before) || repeats(page, first)) {
    const advice =
      pages.by === 'link'
        ? 'Check “Next from”.'
        : `The service may not know the parameter “${pages.parameter}”. Check “Pages by” and “Send it as”.`;
    throw new Error(`Page ${read.length + 1} repeats the items of an earlier page. ${advice}`);
  }
  const known = new Set(before && textsOf(before));
  return page.list.filter(
    (item) => memberAt(item, ['id']) === undefined || !known.has(JSON.stringify(item)),
  );
}

// The link, or the value of the parameter. It is undefined if the way ends at this page.
function nextPositionOf(pages: Pages, page: Page): unknown {
  const { by, next: path = [], parameter = '' } = pages;
  const { request, answer, list, signs, progress } = page;
  if (saysNoMore(signs) || (isCounting(pages) && hasCountedAll(signs, progress))) return undefined;
  if (by === 'last-item') {
    const field = memberAt(list.at(-1), path) ?? undefined;
    if (field !== undefined) return field;
    throw new TypeError(`The last item of a page has no ${path.join('.')}.`);
  }
  if (by === 'number' || by === 'offset') {
    const sent = parameterOf(pages, request);
    const current = numberOf(sent ?? 0);
    if (current === undefined)
      throw new TypeError(`${parameter} is ${shortText(sent)}, which is no number.`);
    return current + (by === 'number' ? 1 : list.length);
  }
  const next = valueOnPage(answer, isWayUnknown(pages) ? [LINK_HEADER] : path);
  if (isNoPosition(next)) return undefined;
  if (by === 'cursor') return next;
  if (typeof next !== 'string')
    throw new TypeError(`${nameOfPath(path)} is ${shortText(next)}, which is no link.`);
  const link = new URL(next, answer.url);
  // The request's headers may have a secret, which no other service must get.
  if (link.origin !== new URL(request.url).origin)
    throw new Error(`The next link leads to another origin, ${link.origin}.`);
  return link.href;
}

// Once the way has led to a second page, a cursor that it does not use is no sign of more.
const pointersOf = ({ isTested }: Pages, read: readonly Page[]): Sign['kind'][] =>
  isTested === true || read.length > 1 ? ['next'] : ['next', 'cursor'];

function checkEnd(pages: Pages, read: readonly Page[], pointers: readonly Sign['kind'][]): void {
  const [first, last] = [read[0], read.at(-1)];
  if (first === undefined || last === undefined) return;
  const sign = signOfMore(last.signs, first.signs, last.progress, pointers);
  const count = read.reduce((sum, { list }) => sum + list.length, 0);
  if (sign !== undefined) throw moreError(read.length, sign, count);
  if (isWayUnknown(pages) && read.length === 1)
    checkSilentPage(last.signs, last.progress, askedSizesOf(last.request));
}
