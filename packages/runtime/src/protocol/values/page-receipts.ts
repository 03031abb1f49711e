/**
 * Receipts that detect when a run gets a full page from `cloud.list` and never reads the next page. They
 * travel in the session, because a different call on another worker may read that page.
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
