/** The setting *Read all pages* of a request. */
import type { Pages } from '../../../document/forms.ts';
import { failUnlessStopping } from '../../code/limit.ts';
import { memberAt, numberOf, shortText } from '../../code/read-as.ts';
import type { Answer, FilledRequest } from '../../code/send.ts';
import {
  checkNotShrunk,
  checkSilentPage,
  hasCountedAll,
  hasReachedTotal,
  isWayUnknown,
  moreError,
  nameOfPath,
  type Progress,
  saysNoMore,
  signOfMore,
} from './page-ends.ts';
import { askedSizesOf, parameterOf, withParameter } from './page-parameter.ts';
import {
  isNoPosition,
  LINK_HEADER,
  type Member,
  membersOf,
  type Sign,
  signsOf,
  valueOnPage,
} from './page-signs.ts';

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
const STATUSES_OF_NO_PAGE = new Set<unknown>([404, 416]);
const ID_NAME = /^_?(?:id|uuid|guid|gid|sid|sku|key)$/iu;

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
      if (!isRefusedBehindEnd(pages, read, error)) throw error;
    });
    if (exchange === undefined || isBehindEnd(pages, read, exchange)) return result(false);
    const page = pageOf(pages, exchange, number, before);
    // A request without a page number has got page 0 or page 1, depending on the service.
    const isFirstAgain = asked === 2 && isUnnumbered(pages, before) && repeats(page.list, before);
    if (!isFirstAgain) {
      if (before && isByPosition(pages)) checkNotShrunk(before.signs, before.progress, page.signs);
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
    if (position === undefined) return end(pointersOf(pages, read, page));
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

// These ways are thrown off by a list that changes while it is read.
const isByPosition = ({ by }: Pages): boolean => by === 'offset' || by === 'number';

const positionOf = (pages: Pages, request: FilledRequest): unknown =>
  pages.by === 'link' ? request.url : parameterOf(pages, request);

// A query gives a number back as text.
const positionText = (position: unknown): string =>
  typeof position === 'string' ? position : JSON.stringify(position ?? null);

const isUnnumbered = (pages: Pages, page: Page | undefined): boolean =>
  pages.by === 'number' && page !== undefined && parameterOf(pages, page.request) === undefined;

// A total never ends a way, since it may be capped or count from 1. It only explains what comes behind.
const mayBeLast = (pages: Pages, page: Page | undefined): page is Page =>
  isCounting(pages) &&
  page !== undefined &&
  signOfMore(page.signs, page.signs, page.progress, ['next']) === undefined;

function isRefusedBehindEnd(pages: Pages, read: readonly Page[], error: unknown): boolean {
  const [last, status] = [read.at(-1), memberAt(error, ['code'])];
  if (!mayBeLast(pages, last)) return false;
  const isShort = last.list.length < (read[0]?.list.length ?? 0);
  return (
    (STATUSES_BEHIND_END.has(status) && hasReachedTotal(last.signs, last.progress)) ||
    (STATUSES_OF_NO_PAGE.has(status) && isShort)
  );
}

// Behind the last page, some services leave out the list, and some give an earlier page again.
function isBehindEnd(pages: Pages, read: readonly Page[], { answer }: Exchange): boolean {
  const [last, list] = [read.at(-1), memberAt(answer.body, pages.items) ?? undefined];
  if (!mayBeLast(pages, last)) return false;
  if (list === undefined) return hasReachedTotal(last.signs, last.progress);
  const isAgain = Array.isArray(list) && (repeats(list, last) || repeats(list, read[0]));
  return isAgain && hasCountedAll(last.signs, last.progress);
}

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
    : items.length === 0 && typeof body === 'object'
      ? ' Name its list under “Items in”.'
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

// A total says nothing about a list that its author reads from the middle. Some services count from 1.
function startOfList(pages: Pages, sent: unknown): Pick<Progress, 'items' | 'pages'> {
  if (isNoPosition(sent) || (isByPosition(pages) && numberOf(sent) === 1))
    return { items: 0, pages: 0 };
  return { items: pages.by === 'offset' ? numberOf(sent) : undefined, pages: undefined };
}

const textsOf = (list: readonly unknown[]) => list.map((item) => JSON.stringify(item));

function repeats(list: readonly unknown[], earlier: Page | undefined): boolean {
  if (earlier === undefined || list.length === 0) return false;
  const [own, other] = [new Set(textsOf(list)), new Set(textsOf(earlier.list))];
  const shared = [...own].filter((text) => other.has(text)).length;
  return shared * 2 > Math.max(own.size, other.size);
}

// A service that ignores the parameter repeats itself. That fails, so that no item counts twice.
// A few items come again if the list grows while it is read. Those with an id are left out.
function freshItemsOf(pages: Pages, page: Page, read: readonly Page[]): unknown[] {
  const [first, before] = [read[0], read.at(-1)];
  if (repeats(page.list, before) || repeats(page.list, first)) {
    const advice =
      pages.by === 'link'
        ? 'Check “Next from”.'
        : `The service may not know the parameter “${pages.parameter}”. Check “Pages by” and “Send it as”.`;
    throw new Error(`Page ${read.length + 1} repeats the items of an earlier page. ${advice}`);
  }
  const [earlier, own] = [textsOf(before?.list ?? []), textsOf(page.list)];
  const known = new Set(earlier);
  const hasId = (item: unknown) => Object.keys(Object(item)).some((name) => ID_NAME.test(name));
  // Without an id, an item that comes again cannot be told from an equal one.
  const isSuspect =
    isByPosition(pages) &&
    !hasId(page.list[0]) &&
    known.size === earlier.length &&
    own.length > 0 &&
    earlier.some((_, from) => from > 0 && earlier.slice(from).every((one, at) => one === own[at]));
  if (isSuspect)
    throw new Error(
      `Page ${read.length + 1} begins as the page before ends, and its items have no id. ` +
        'The list may have changed while it was read. Run it again, or change the page size.',
    );
  return page.list.filter((item, at) => !hasId(item) || !known.has(own[at] ?? ''));
}

const pointerOn = ({ next = [LINK_HEADER] }: Pages, { answer }: Page): unknown =>
  valueOnPage(answer, next);

// The link, or the value of the parameter. It is undefined if the way ends at this page.
function nextPositionOf(pages: Pages, page: Page): unknown {
  const { by, next: path = [], parameter = '' } = pages;
  const { request, answer, list, signs } = page;
  if (saysNoMore(signs)) return undefined;
  if (by === 'last-item') {
    const field = memberAt(list.at(-1), path) ?? undefined;
    if (field !== undefined) return field;
    throw new TypeError(`The last item of a page has no ${path.join('.')}.`);
  }
  if (by === 'number' || by === 'offset') {
    // Only the response can tell whether a service counts its items from 0 or from 1.
    const isEcho = (member: Member) =>
      by === 'offset' &&
      member.path.at(-1) === parameter.split('.').at(-1) &&
      numberOf(member.value) === 1;
    const sent = parameterOf(pages, request) ?? (membersOf(answer.body).some(isEcho) ? 1 : 0);
    const current = numberOf(sent);
    if (current === undefined)
      throw new TypeError(`${parameter} is ${shortText(sent)}, which is no number.`);
    return current + (by === 'number' ? 1 : list.length);
  }
  const next = pointerOn(pages, page);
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

// Once the way has led to a second page, a cursor that it does not use is no sign of more. But if the
// chosen cursor is absent and another is there, the service may have moved it.
function pointersOf(pages: Pages, read: readonly Page[], last: Page): Sign['kind'][] {
  const mayHaveMoved = pages.by === 'cursor' && pointerOn(pages, last) === undefined;
  return read.length > 1 || (pages.isTested && !mayHaveMoved) ? ['next'] : ['next', 'cursor'];
}

function checkEnd(pages: Pages, read: readonly Page[], pointers: readonly Sign['kind'][]): void {
  const [first, last] = [read[0], read.at(-1)];
  if (first === undefined || last === undefined) return;
  const sign = signOfMore(last.signs, first.signs, last.progress, pointers);
  const count = read.reduce((sum, { list }) => sum + list.length, 0);
  if (sign !== undefined) throw moreError(read.length, sign, count);
  const isUnproven =
    !isCounting(pages) && read.length === 1 && (!pages.isTested || isWayUnknown(pages));
  if (isUnproven && pointerOn(pages, last) === undefined)
    checkSilentPage(pages, last.signs, last.progress, askedSizesOf(last.request));
}
