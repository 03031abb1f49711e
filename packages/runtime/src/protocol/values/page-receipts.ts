/**
 * The receipts by which a run notices a full page of `cloud.list` that it never continues. They travel in the
 * session, because another call, on another worker, may read the next page.
 */
import type { Session } from '@stormglass/core';

const FULL = 'full-page ';
const FINISHED = 'last-page ';

/** The run has received a full page of the default size. */
export const receiptOfFullPage = (prefix: string): string => FULL + prefix;

/** After such a page, the run has listed the prefix to its end, or with a limit of its own. */
export const receiptOfLastPage = (prefix: string): string => FINISHED + prefix;

export const isPageReceipt = (receipt: string): boolean =>
  receipt.startsWith(FULL) || receipt.startsWith(FINISHED);

/** The prefixes whose listing has stopped at a full page of the default size. */
export function unfinishedPrefixesOf({ receipts }: Session): readonly string[] {
  if (receipts === undefined) return [];
  return [...receipts.keys()]
    .filter((receipt) => receipt.startsWith(FULL))
    .map((receipt) => receipt.slice(FULL.length))
    .filter((prefix) => !receipts.has(receiptOfLastPage(prefix)));
}
