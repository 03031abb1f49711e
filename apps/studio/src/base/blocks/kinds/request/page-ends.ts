/** Decides whether a page is the last one. A list ends only on evidence. */
import type { Pages } from '../../../document/forms.ts';
import { numberOf, shortText } from '../../code/read-as.ts';
import { flagOf, isNoPosition, LINK_HEADER, type Sign, wordsOfPath } from './page-signs.ts';

/** How far the list has been read, with the page that is judged. */
export interface Progress {
  /** With those before the first request's offset. `undefined` if the request begins at an unknown place. */
  readonly items: number | undefined;
  readonly pages: number | undefined;
  /** The number of items on this page. */
  readonly length: number;
}

// Services seldom put fewer items on a full page.
const FULL_PAGE_MIN = 10;

export const nameOfPath = (path: readonly string[]): string =>
  path.join('.').replace(/^header:/u, 'the header ');

const isFlagged = (signs: readonly Sign[], kind: Sign['kind'], flag: boolean): Sign | undefined =>
  signs.find((sign) => sign.kind === kind && flagOf(sign.value) === flag);

const flagOfMore = (signs: readonly Sign[]): Sign | undefined =>
  isFlagged(signs, 'hasMore', true) ??
  isFlagged(signs, 'isLast', false) ??
  isFlagged(signs, 'isCutShort', true) ??
  isFlagged(signs, 'isDone', false);

// Such a page is the last, even if it has a cursor.
export const saysNoMore = (signs: readonly Sign[]): boolean =>
  flagOfMore(signs) === undefined &&
  (isFlagged(signs, 'hasMore', false) ?? isFlagged(signs, 'isLast', true)) !== undefined;

function totalsOf(signs: readonly Sign[], { items, pages }: Progress) {
  return signs.flatMap((sign) => {
    const read = sign.kind === 'itemTotal' ? items : sign.kind === 'pageTotal' ? pages : undefined;
    return read === undefined ? [] : { sign, read, total: numberOf(sign.value) ?? 0 };
  });
}

// A count that equals the page's length may be that of the page, and so proves nothing.
export function hasCountedAll(signs: readonly Sign[], progress: Progress): boolean {
  if (signs.some(({ path, value }) => path[0] === LINK_HEADER && value === null)) return true;
  const totals = totalsOf(signs, progress);
  return (
    flagOfMore(signs) === undefined &&
    totals.every(({ read, total }) => read >= total) &&
    totals.some(
      ({ sign, read, total }) =>
        read === total &&
        (sign.kind === 'pageTotal' || total !== progress.length) &&
        /total|pages|last page/u.test(wordsOfPath(sign.path)),
    )
  );
}

export const mayHaveReachedTotal = (signs: readonly Sign[], progress: Progress): boolean =>
  totalsOf(signs, progress).some(({ read, total }) => read === total);

// The member by which a page still says that there is more. If the list grows while it is read, its
// total does too, so only what the first page has also promised counts as missing.
export function signOfMore(
  signs: readonly Sign[],
  firstSigns: readonly Sign[],
  progress: Progress,
  pointers: readonly Sign['kind'][],
): Sign | undefined {
  const isUnmet = ({ read, total }: { read: number; total: number }) => read < total;
  const unmet = totalsOf(firstSigns, progress)
    .filter(isUnmet)
    .find(({ sign }) =>
      totalsOf(signs, progress)
        .filter((now) => now.sign.path.join() === sign.path.join())
        .every(isUnmet),
    );
  const isPointer = ({ kind, value }: Sign) => pointers.includes(kind) && !isNoPosition(value);
  const pointer = saysNoMore(signs) ? undefined : signs.find(isPointer);
  return pointer ?? flagOfMore(signs) ?? unmet?.sign;
}

export function moreError(number: number, { path, value, kind }: Sign, read: number): Error {
  const count = kind.endsWith('Total') ? `, after ${read} items` : '';
  return new Error(
    `Page ${number} says that there is more: ${nameOfPath(path)} is ${shortText(value)}${count}. ` +
      'But the chosen way leads to no further page. Correct “Pages by”, ' +
      `or add ${path.join('.')} to “Not about pages”.`,
  );
}

export const isWayUnknown = ({ by, next = [] }: Pages): boolean =>
  by === 'link' && next.length === 0;

// Without a way to the next page, a page that says nothing is the last only if it is clearly not full.
export function checkSilentPage(
  signs: readonly Sign[],
  progress: Progress,
  askedSizes: readonly unknown[],
): void {
  const { length } = progress;
  const hasEnded =
    saysNoMore(signs) ||
    signs.some(({ kind, value }) => kind === 'next' && isNoPosition(value)) ||
    totalsOf(signs, progress).some(
      ({ sign, read, total }) => read === total && wordsOfPath(sign.path).includes('total'),
    );
  const mayBeFull = length >= FULL_PAGE_MIN || askedSizes.some((size) => numberOf(size) === length);
  if (!hasEnded && mayBeFull)
    throw new Error(
      `Page 1 has ${length} items, and does not say whether there are more. Choose the way under “Pages by”.`,
    );
}
