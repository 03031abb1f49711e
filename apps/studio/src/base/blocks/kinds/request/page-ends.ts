/** Decides whether a page is the last one. A list ends only on evidence. */
import type { Pages } from '../../../document/forms.ts';
import { numberOf, shortText } from '../../code/read-as.ts';
import { flagOf, isNoPosition, type Sign, wordsOfPath } from './page-signs.ts';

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
  isFlagged(signs, 'isDone', false) ??
  signs.find(({ kind, value }) => kind === 'remaining' && Number(value) > 0);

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

// The totals that what was read has reached. A bare count may be that of the page, and so is left out.
function reachedTotalsOf(signs: readonly Sign[], progress: Progress) {
  const totals = totalsOf(signs, progress);
  const isOpen =
    signs.some(({ kind }) => kind === 'isLowerBound') ||
    totals.some(({ read, total }) => read < total);
  return totals.filter(
    ({ sign, read, total }) =>
      !isOpen && read === total && /total|pages|last page|found/u.test(wordsOfPath(sign.path)),
  );
}

export const hasReachedTotal = (signs: readonly Sign[], progress: Progress): boolean =>
  reachedTotalsOf(signs, progress).length > 0;

// As hasReachedTotal, but not by a total that equals the page's length.
export const hasCountedAll = (signs: readonly Sign[], progress: Progress): boolean =>
  reachedTotalsOf(signs, progress).some(
    ({ sign, total }) => sign.kind === 'pageTotal' || total !== progress.length,
  );

// Deleting an item moves later ones onto pages that were read already, so a count would skip them.
export function checkNotShrunk(
  before: readonly Sign[],
  read: Progress,
  now: readonly Sign[],
): void {
  for (const { sign, total } of totalsOf(before, read)) {
    const left = numberOf(now.find(({ path }) => path.join() === sign.path.join())?.value) ?? 0;
    // Some services give the total 0 behind the last page.
    if (sign.kind === 'itemTotal' && total > (read.items ?? 0) && left > 0 && left < total)
      throw new Error(
        `The list changed while it was read: ${nameOfPath(sign.path)} fell from ${total} to ${left}, ` +
          'so items may have been skipped. Run it again.',
      );
  }
}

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

export const isWayUnknown = ({ by, next }: Pages): boolean => by === 'link' && next === undefined;

// Judges a first page that lacks the link or the cursor, on a way that has never led to a second page.
export function checkSilentPage(
  pages: Pages,
  signs: readonly Sign[],
  progress: Progress,
  askedSizes: readonly unknown[],
): void {
  const { length } = progress;
  const hasEnded =
    length === 0 ||
    saysNoMore(signs) ||
    signs.some(({ kind, value }) => kind === 'next' && isNoPosition(value)) ||
    hasReachedTotal(signs, progress);
  if (hasEnded) return;
  const page = `Page 1 has ${length === 1 ? '1 item' : `${length} items`}`;
  if (isWayUnknown(pages))
    throw new Error(
      `${page}, and does not say whether there are more. Choose the way under “Pages by”.`,
    );
  // The author has said how the service marks a next page, but may have mistaken the name.
  if (length >= FULL_PAGE_MIN || askedSizes.some((size) => numberOf(size) === length))
    throw new Error(
      `${page}, and lacks ${nameOfPath(pages.next ?? [])}, which has never led to a second page. ` +
        'Correct “Next from”, or press “Send it” with a page size that gives two pages.',
    );
}
